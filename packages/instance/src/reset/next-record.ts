import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { readResetRecord, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { inTime } from '@hsmlab/ports'
import type { Problem, ResetRecord } from '@hsmlab/protocol/local'

/** A fault or a long history must not hold up a reset. This limit is part of the bound in docs/reference/test-instances.md. */
const EVALUATION_MILLIS_MAX = 4000

const unevaluated = (message: string): E.Either<Problem, never> => E.left({ code: 'NotEvaluated', message })

const LATE = unevaluated(`The logs could not be read within ${EVALUATION_MILLIS_MAX / 1000} seconds.`)
const IN_SEARCH = unevaluated('hsmlab chaos explore does not evaluate findings.')

/** The history to discard. It began at `fromMicros`. `other` is its data folder, if it belongs to another instance. */
type Discard = Readonly<{ fromMicros: number; test?: string | undefined; isSearch?: boolean; other?: string }>

/** The record of resets in `root` with one more discarded period. Fails only if the present record is unreadable. */
export const nextRecord = async (
  root: string,
  { fromMicros, test, isSearch = false, other }: Discard,
): Promise<E.Either<Problem, ResetRecord>> => {
  const read = await readResetRecord(root)
  if (E.isLeft(read)) return read
  const { addInstance, addPeriod, evaluateNow } = await import('./evaluate-period.ts')
  const evaluate = () => evaluateNow(other ?? root).catch((cause: unknown) => unevaluated(systemErrorMessage(cause)))
  const evaluation = isSearch ? IN_SEARCH : ((await inTime(systemClock, EVALUATION_MILLIS_MAX, evaluate())) ?? LATE)
  const toMicros = systemClock.wallMicros()
  const known = read.right ?? { resets: { count: 0, fromMicros, toMicros }, findings: [], uses: {}, signedSizes: {} }
  const { count, furtherInstances = 0 } = known.resets
  const resets = {
    ...known.resets,
    ...(other === undefined ? { count: count + 1 } : { furtherInstances: furtherInstances + 1 }),
    fromMicros: Math.min(fromMicros, known.resets.fromMicros),
    toMicros,
  }
  const add = other === undefined ? addPeriod : addInstance
  return E.right(add({ ...known, resets }, { fromMicros, test, evaluation }))
}
