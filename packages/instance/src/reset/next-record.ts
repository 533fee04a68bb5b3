import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { readResetRecord, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { ReadHistory } from '@hsmlab/audit'
import type { Problem, ResetRecord } from '@hsmlab/operator-api'
import { unlessStalled } from './unless-stalled.ts'

const unevaluated = (message: string): E.Either<Problem, never> => E.left({ code: 'NotEvaluated', message })

const STALLED = unevaluated('A service stopped responding while its log was read. For the cause, see: hsmlab logs')
const IN_SEARCH = unevaluated('hsmlab chaos explore does not evaluate findings.')

/** The history to discard. It began at `fromMicros`. `other` is its data folder, if it belongs to another instance. */
export type Discard = Readonly<{
  fromMicros: number
  test?: string | undefined
  isSearch?: boolean
  /** The record already has the findings of this state. */
  isEvaluated?: boolean
  other?: string
  history?: ReadHistory
  /** Ends the waits that faults cause. A slow disk, for example, holds back the newest records. */
  unblock: () => void
  stopping: AbortSignal
}>

/** The record of resets in `root` with one more discarded period. Fails only if the present record is unreadable. */
export const nextRecord = async (
  root: string,
  { fromMicros, test, isSearch = false, isEvaluated = false, other, history, ...waiting }: Discard,
): Promise<E.Either<Problem, ResetRecord>> => {
  const read = await readResetRecord(root)
  if (E.isLeft(read)) return read
  const { addInstance, addPeriod, evaluateNow } = await import('./evaluate-period.ts')
  const evaluate = (progress: () => void) =>
    evaluateNow(other ?? root, progress, history).catch((cause: unknown) => unevaluated(systemErrorMessage(cause)))
  const evaluateInTime = async () =>
    isSearch ? IN_SEARCH : ((await unlessStalled(systemClock, waiting, evaluate)) ?? STALLED)
  const evaluation = isEvaluated ? undefined : await evaluateInTime()
  const toMicros = systemClock.wallMicros()
  const known = read.right ?? { resets: { count: 0, fromMicros, toMicros }, findings: [], uses: {}, signedSizes: {} }
  const { count, furtherInstances = 0 } = known.resets
  const resets = {
    ...known.resets,
    ...(other === undefined ? { count: count + 1 } : { furtherInstances: furtherInstances + 1 }),
    fromMicros: Math.min(fromMicros, known.resets.fromMicros),
    toMicros,
  }
  if (evaluation === undefined) return E.right({ ...known, resets })
  const add = other === undefined ? addPeriod : addInstance
  return E.right(add({ ...known, resets }, { fromMicros, test, evaluation }))
}
