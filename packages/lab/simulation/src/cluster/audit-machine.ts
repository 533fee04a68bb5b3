import * as E from 'fp-ts/lib/Either.js'
import { type AuditSink, describeAuditSinkFailure, openAuditSink } from '@hsmlab/audit-sink'
import { sleep } from '@hsmlab/ports'
import { type SeededDisk, seededDisk } from '../disk/seeded-disk.ts'
import { rngFrom, numbersFrom } from '../random/rng.ts'
import { mortalDisk, type Process, startProcess } from './process.ts'
import type { World } from './world.ts'

/** The location of the audit sink, outside the Availability Zones. */
const AUDIT_ZONE = 'audit'

/** The same period as in the embedded cluster. */
const PERIOD_MILLIS = 500
export const AUDIT_MAC_KEY = new Uint8Array(32).fill(5)

/** The machine of the audit sink, which follows the logs of all HSMs. */
export interface AuditMachine {
  readonly disk: SeededDisk
  readonly sink: () => AuditSink | undefined
  /** The reason why the sink's log could not be opened. */
  readonly failure: () => string | undefined
  readonly start: () => void
  readonly losePower: () => void
}

export const newAuditMachine = (world: World, controllerKey: Uint8Array): AuditMachine => {
  const rng = rngFrom(`${world.seed}/disk/audit/time`)
  const disk: SeededDisk = seededDisk({
    random: numbersFrom(`${world.seed}/disk/audit`),
    wait: () => sleep(world.clock, rng.between(0.1, 1)),
  })
  let incarnation = 0
  let process: Process | undefined
  let sink: AuditSink | undefined
  let failure: string | undefined

  const boot = async (running: Process): Promise<void> => {
    const opened = await openAuditSink(
      { ...running, disk: mortalDisk(disk, running) },
      { create: true, logMacKey: AUDIT_MAC_KEY, controllerKey, periodMillis: PERIOD_MILLIS },
    )
    if (E.isLeft(opened)) failure = describeAuditSinkFailure(opened.left)
    else if (running.isAlive()) sink = opened.right
  }

  return {
    disk,
    sink: () => sink,
    failure: () => failure,
    start: () => {
      if (process !== undefined) return
      incarnation += 1
      process = startProcess(world, 'audit sink', AUDIT_ZONE, { incarnation, wallShiftMicros: () => 0 })
      void boot(process)
    },
    losePower: () => {
      process?.kill()
      process = undefined
      sink = undefined
      disk.losePower()
    },
  }
}
