import { randomBytes } from 'node:crypto'
import { mkdtempDisposable, realpath } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { NOT_RUNNING, readInstanceFile, withControl } from '@hsmlab/adapter-node/local'
import { clusterOfTool, type InstanceStatus, type LocalError, publishedLoginProblem } from '@hsmlab/operator-api'
import type { Composition } from '@hsmlab/scenario'
import { byDocker } from './containers.ts'
import type { RunningFigures } from './figures.ts'
import { got } from './heal.ts'
import { loadGenerator } from './load.ts'
import { watchMachine } from './machine.ts'
import { byChaos, type Loss, measureZoneLoss } from './measure-instance.ts'
import { BenchFailure } from './run-tool.ts'
import { readyMadePin } from './targets.ts'

export type BenchRunningOptions = Readonly<{
  dataDirectory: string
  /** If set, zones are stopped with Docker instead of with injected faults. */
  composition?: Composition
  /** Measure each zone only once. */
  quick: boolean
  /** Ends the benchmark early, after its clean-up. */
  signal: AbortSignal
}>

const LOSSES = 6
const LOSSES_QUICK = 3
/** docker needs time to kill two containers. */
const LOOP_MILLIS = 6000

const zonesProblem = (status: InstanceStatus): string | undefined => {
  const zones = new Set(clusterOfTool(status, 'pkcs11')?.hsms.map(({ availabilityZone }) => availabilityZone))
  if (zones.size < 2) return 'The benchmark needs a cluster with HSMs in at least two zones.'
  const isAway = status.clusters.some(({ hsms }) => hsms.some(({ digest }) => digest === undefined))
  return isAway || status.faults.some(({ fault }) => fault.fault === 'cut')
    ? 'The benchmark needs all HSMs, but one is down or cut off.'
    : undefined
}

/** Reads the instance's state without changing it. `loginProblem`: why the load must not log in. */
const inspect = (data: string) =>
  withControl(data, async (control) => {
    const status = got('status', await control.call('status', {}))
    const { clusters } = got('logins', await control.call('readyMadeLogins', {}))
    const clusterId = clusterOfTool(status, 'pkcs11')?.clusterId ?? 'a cluster'
    return E.right({ status, loginProblem: publishedLoginProblem(clusters, clusterId, 'cryptoUser', 'The benchmark') })
  }).then((seen) => got('status', seen))

const measure = async (
  { dataDirectory, composition, quick, signal }: BenchRunningOptions,
  pkcs11Socket: string,
  folder: string,
  say: (text: string) => void,
): Promise<RunningFigures> => {
  const machine = watchMachine()
  const data = await realpath(dataDirectory)
  const { status, loginProblem } = await inspect(data)
  const problem = loginProblem ?? zonesProblem(status)
  if (problem !== undefined)
    throw new BenchFailure(`${problem} Nothing was changed. To measure a new instance: hsmlab bench --only zones`)
  const load = await loadGenerator(folder)
  const label = `hsmlab-bench-${randomBytes(4).toString('hex')}`
  const target = { socket: pkcs11Socket, pin: readyMadePin(), data, env: { P11_BENCH_LABEL: label } }
  const lost = (loss: Loss) => {
    const breaker = composition === undefined ? byChaos(loss) : byDocker(loss, composition)
    return measureZoneLoss(load, { ...target, signal }, breaker, quick ? LOSSES_QUICK : LOSSES, LOOP_MILLIS)
  }
  const removeKeys = async (): Promise<void> => {
    const { loginProblem: refusal } = await inspect(data)
    if (refusal !== undefined) throw new BenchFailure(refusal)
    await load.removeKeys(target)
  }
  signal.throwIfAborted()
  say(`The benchmark stops each zone of the instance on ${status.dataDirectory} in turn.\n`)
  try {
    await load.makePair(target)
    say('zones die …\n')
    const zoneLoss = await lost('kill-az')
    say('zones are cut off …\n')
    const zoneCut = await lost('cut')
    return { machine: machine(), zoneLoss, zoneCut }
  } finally {
    await removeKeys().catch(({ message }: Error) => say(`The key pair "${label}" may be left: ${message}\n`))
  }
}

/** Measures the loss of a zone on a running instance. However it ends, it heals its own faults and removes its keys. */
export const benchRunning = async (
  options: BenchRunningOptions,
  say: (text: string) => void,
): Promise<E.Either<LocalError, RunningFigures>> => {
  const instance = await readInstanceFile(options.dataDirectory)
  if (instance === undefined) {
    return E.left({ code: NOT_RUNNING, message: `Nothing runs on ${options.dataDirectory}.` })
  }
  await using folder = await mkdtempDisposable(join(tmpdir(), 'hsmlab-bench-'))
  try {
    return E.right(await measure(options, instance.pkcs11Socket, folder.path, say))
  } catch (error) {
    if (options.signal.aborted) return E.left({ code: 'Interrupted', message: 'The benchmark was interrupted.' })
    if (error instanceof BenchFailure) return E.left({ code: 'BenchFailed', message: error.message })
    throw error
  }
}
