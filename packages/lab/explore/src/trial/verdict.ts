import * as E from 'fp-ts/lib/Either.js'
import type { ProgramCall } from '@hsmlab/operator-api'
import { OK } from '@hsmlab/scenario/engine'
import type { Outcome } from './evaluate.ts'
import type { Symptom } from './symptom.ts'

type NonEmpty<A> = readonly [A, ...A[]]

/** The calls that a fault has reached. */
export type Hits = NonEmpty<Pick<ProgramCall, 'name' | 'nth'>>

/** Why a run says nothing about its fault. `isGap`: the fault could reach this program, so a bug may hide behind it. */
export type Miss = Readonly<{ reason: string; isGap: boolean }>

/**
 * What was examined after a fault: the keys, objects and files (some, if others could not be read), the user's check, and whether the program
 * works again.
 */
export type Check = 'resources' | 'some resources' | 'check' | 'recovery'

/** The result of a run, in a search or an incident. A run cannot count as survived without a call that was hit and a check that was made. */
export type Verdict =
  | Readonly<{ _tag: 'finding'; symptom: Symptom; isReached: boolean }>
  | Readonly<{ _tag: 'survived'; symptom?: undefined; hits: Hits; checks: NonEmpty<Check> }>
  | (Readonly<{ _tag: 'not-hit'; symptom?: undefined }> & Miss)

export const hitsOr = ([first, ...others]: ReadonlyArray<Hits[number]>, miss: Miss): E.Either<Miss, Hits> =>
  first === undefined ? E.left(miss) : E.right([first, ...others])

/** The outcome is the last one of the run. `hasRecovered`: the program has worked again after the fault. */
export const verdictOf = (
  symptom: Symptom | undefined,
  hits: E.Either<Miss, Hits>,
  { changes: { stretches }, check }: Pick<Outcome, 'changes' | 'check'>,
  hasRecovered: boolean,
): Verdict => {
  if (symptom !== undefined) return { _tag: 'finding', symptom, isReached: E.isRight(hits) }
  if (E.isLeft(hits)) return { _tag: 'not-hit', ...hits.left }
  const checks: Check[] = []
  if (stretches.length > 0)
    checks.push(stretches.some(({ end }) => end.unread !== undefined) ? 'some resources' : 'resources')
  if (check?.code === OK) checks.push('check')
  if (hasRecovered) checks.push('recovery')
  const [first, ...others] = checks
  return first === undefined
    ? { _tag: 'not-hit', reason: 'hsmlab could not examine the result', isGap: true }
    : { _tag: 'survived', hits: hits.right, checks: [first, ...others] }
}

export const isReached = (verdict: Verdict): boolean =>
  verdict._tag === 'finding' ? verdict.isReached : verdict._tag === 'survived'
