import { mkdtemp, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { NOT_RUNNING, readInstanceFile } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { LocalError } from '@hsmlab/protocol/local'
import type { Composition } from '@hsmlab/scenario'
import { byDocker } from './containers.ts'
import type { RunningFigures } from './figures.ts'
import { loadGenerator } from './load.ts'
import { watchMachine } from './machine.ts'
import { byChaos, type Loss, measureZoneLoss } from './measure-instance.ts'
import { BenchFailure } from './run-tool.ts'

export type BenchRunningOptions = Readonly<{
  dataDirectory: string
  /** If set, zones are stopped with Docker instead of with injected faults. */
  composition?: Composition
  /** Measure each zone only once. */
  quick: boolean
}>

const LOSSES = 6
const LOSSES_QUICK = 3
/** docker needs time to kill two containers. */
const LOOP_MILLIS = 6000

const measure = async (
  { dataDirectory, composition, quick }: BenchRunningOptions,
  pkcs11Socket: string,
  folder: string,
  say: (text: string) => void,
): Promise<E.Either<LocalError, RunningFigures>> => {
  const machine = watchMachine()
  const data = await realpath(dataDirectory)
  const { username, password } = READY_MADE.cryptoUser
  const target = { socket: pkcs11Socket, pin: `${username}:${password}`, data }
  const load = await loadGenerator(folder)
  await load.makeKeys(target)
  const lost = (loss: Loss) => {
    const breaker = composition === undefined ? byChaos(loss) : byDocker(loss, composition)
    return measureZoneLoss(load, target, breaker, quick ? LOSSES_QUICK : LOSSES, LOOP_MILLIS)
  }
  say('zones die …\n')
  const zoneLoss = await lost('kill-az')
  say('zones are cut off …\n')
  const zoneCut = await lost('cut')
  const figures = { machine: machine(), zoneLoss, zoneCut }
  return E.right(figures)
}

/** Measures the loss of a zone on a running instance. It leaves two key pairs in the cluster. */
export const benchRunning = async (
  options: BenchRunningOptions,
  say: (text: string) => void,
): Promise<E.Either<LocalError, RunningFigures>> => {
  const instance = await readInstanceFile(options.dataDirectory)
  if (instance === undefined) {
    return E.left({ code: NOT_RUNNING, message: `Nothing runs on ${options.dataDirectory}.` })
  }
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-bench-'))
  try {
    return await measure(options, instance.pkcs11Socket, folder, say)
  } catch (error) {
    if (error instanceof BenchFailure) return E.left({ code: 'BenchFailed', message: error.message })
    throw error
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
