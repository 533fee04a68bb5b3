import * as E from 'fp-ts/lib/Either.js'
import type { Recovery } from '../evaluate/evidence.ts'
import { OK, WRONG_RESULT } from '../load/samples.ts'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Load } from './start-load.ts'

/** Repeats a check until it finds nothing, and resolves to its last findings. */
const untilNone = async <A>(
  withinMillis: number,
  signal: AbortSignal,
  check: () => Promise<ReadonlyArray<A>>,
  isFinal: (finding: A) => boolean = () => false,
): Promise<ReadonlyArray<A>> => {
  let found: ReadonlyArray<A> = []
  await poll(withinMillis, signal, async () => {
    found = await check()
    return found.length === 0 || found.some(isFinal) || undefined
  })
  return found
}

/** The causes that a new diagnosis names, and the services that do not work for another reason. */
const causesNow = async (instance: Pick<RunningInstance, 'diagnose'>): Promise<ReadonlyArray<string>> => {
  const status = await instance.diagnose()
  if (E.isLeft(status)) return [`the operator does not answer: ${status.left.message}`]
  const { diagnosis } = status.right
  if (diagnosis === undefined) return ['the operator gave no diagnosis']
  const { causes, services, natsServers, hsms } = diagnosis
  if (causes.length > 0) return causes.map(({ summary }) => summary)
  const all = [...services, ...natsServers, ...hsms.map(({ hsmId: name, state }) => ({ name, state }))]
  return all.filter(({ state }) => state !== 'ok').map(({ name, state }) => `${name} is ${state}`)
}

/** Waits until the diagnosis finds nothing. Resolves to the causes that remain. */
export const untilServicesWork = (
  instance: Pick<RunningInstance, 'diagnose'>,
  withinMillis: number,
  signal: AbortSignal,
): Promise<ReadonlyArray<string>> => untilNone(withinMillis, signal, () => causesNow(instance))

/** Tests whether every client and service works again. `undefined`: the run was interrupted. */
export const testRecovery = async (
  instance: Pick<RunningInstance, 'diagnose'>,
  probes: Load['probes'],
  withinMillis: number,
  signal: AbortSignal,
): Promise<Recovery | undefined> => {
  const begin = performance.now()
  const ofClient = ({ name, probe }: Load['probes'][number]): Promise<Recovery['clients']> =>
    untilNone(
      withinMillis,
      signal,
      async () => {
        const { code } = await probe()
        return code === OK ? [] : [{ name, code }]
      },
      ({ code }) => code === WRONG_RESULT,
    )
  if (signal.aborted) return undefined
  const [causes, ...clients] = await Promise.all([
    untilServicesWork(instance, withinMillis, signal),
    ...probes.map(ofClient),
  ])
  return signal.aborted ? undefined : { millis: performance.now() - begin, clients: clients.flat(), causes }
}
