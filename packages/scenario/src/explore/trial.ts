import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type Environment, withControl } from '@hsmlab/adapter-node/local'
import type { Host, PrivateOptions } from '@hsmlab/product'
import { READY_MADE } from '@hsmlab/product/facts'
import { type ProductStatus, type ProgramCall, readFault, wholeRecording } from '@hsmlab/protocol/local'
import { commands, type Commands } from '../command/commands.ts'
import type { Command } from '../file/own-programs.ts'
import type { Inventory } from '../file/resources.ts'
import type { Answer } from '../run/product.ts'
import { secretsIn } from '../run/run-scenario.ts'
import { inventoryOf } from '../runner/inventory.ts'
import { faultMembers, OUTAGE_MILLIS, type Plan } from './plan.ts'
import { type Symptom, symptomOfCheck, symptomOfInventory, symptomOfProgram } from './symptom.ts'

/** One run of the program under a plan. */
export type Trial = Readonly<{
  plan: Plan
  /** `undefined`: the program survived. */
  symptom: Symptom | undefined
  /** False: the program did not make a call that the plan names. */
  isReached: boolean
  calls: ReadonlyArray<ProgramCall>
  /** The first and the last lines that the program and the check printed. */
  output: ReadonlyArray<string>
}>

/** A trial with what only the clean run is asked for. `millis`: how long the program took. */
export type FullTrial = Trial &
  Readonly<{ millis: number; unrecorded: number; inventory: Inventory; status: ProductStatus }>

/** What all runs of a search have in common. */
export type Subject = Readonly<{
  command: Command
  check: Command | undefined
  /** With the saved state to start from. */
  product: PrivateOptions
  /** Milliseconds for the program. */
  timeout: number
  /** What the clean run left. `undefined` in that run. */
  clean: Inventory | undefined
  signal: AbortSignal
}>

/** Milliseconds for the setup, the check, and the program in the clean run. */
export const PLAIN_TIMEOUT_MILLIS = 600_000

/** Starts commands as a scenario does. */
export const commandsOn = (variables: Environment, signal: AbortSignal): Commands => {
  const secrets = [READY_MADE.admin.password, READY_MADE.cryptoUser.password, ...secretsIn(variables)]
  return commands({ variables, signal, now: () => performance.now(), secrets: () => secrets })
}

const inject = async (control: ControlClient, plan: Plan): Answer<unknown> => {
  for (const planned of plan) {
    const fault = readFault(faultMembers(planned, false))
    if (E.isLeft(fault)) return E.left({ code: 'InvalidArgument', message: fault.left })
    const lasts = planned._tag === 'outage' ? { forMillis: OUTAGE_MILLIS } : {}
    const injected = await control.call('chaosInject', { fault: fault.right, ...lasts })
    if (E.isLeft(injected)) return injected
  }
  return E.right(undefined)
}

const isReached = (plan: Plan, calls: ReadonlyArray<ProgramCall>): boolean =>
  plan.every(
    (fault) =>
      fault._tag === 'outage' || calls.some(({ name, nth }) => name === fault.call.name && nth === fault.call.nth),
  )

/** Runs the program once, on a new product in the saved state. Left: hsmlab failed, not the program. */
export const runTrial = async (host: Host, subject: Subject, plan: Plan): Answer<FullTrial> => {
  const { command, check, timeout, clean, signal } = subject
  const variables = await host.start(subject.product)
  if (E.isLeft(variables)) return variables
  const own = commandsOn(variables.right, signal)
  return withControl(host.dataDirectory, async (control): Answer<FullTrial> => {
    const status = await control.call('status', {})
    if (E.isLeft(status)) return status
    const injected = await inject(control, plan)
    if (E.isLeft(injected)) return injected
    await control.call('startRecording', {})
    const begin = performance.now()
    const result = await own.run('program', command, timeout)
    const millis = performance.now() - begin
    await control.call('stopRecording', {})
    const recording = await wholeRecording((page) => control.call('recordedCalls', page))
    if (E.isLeft(recording)) return recording
    // The check runs without faults, and a product does not stop while a call waits.
    await control.call('chaosHeal', {})

    const checked = async (): Promise<Symptom | undefined> => {
      if (check === undefined || signal.aborted) return undefined
      return symptomOfCheck(await own.run('check', check, PLAIN_TIMEOUT_MILLIS))
    }
    const seen = symptomOfProgram(result, timeout) ?? (await checked())
    const staleZones = plan.flatMap((fault) => (fault._tag === 'outage' ? [fault.zone] : []))
    const inventory = await inventoryOf(host.dataDirectory, staleZones)
    if (E.isLeft(inventory)) return inventory
    const { calls, dropped } = recording.right
    return E.right({
      plan,
      symptom: seen ?? (clean && symptomOfInventory(inventory.right, clean)),
      isReached: isReached(plan, calls),
      calls,
      output: own.output().lines.map(({ text }) => text),
      millis,
      unrecorded: dropped,
      inventory: inventory.right,
      status: status.right,
    })
  })
}
