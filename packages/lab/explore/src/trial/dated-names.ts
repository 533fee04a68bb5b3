/**
 * Clean runs follow each other at once, so a quick job that names its objects by the second gives them all the same name. Runs with faults
 * are further apart. They create more objects, and a job that keeps only its newest ones then removes an object that the clean runs keep.
 * Such a difference counts only if clean runs that are as far apart do not have it.
 */

import { type Changes, countsBy, nameKey, patternOf } from '../compare/changes.ts'
import { attempt, type AttemptOptions } from './attempt.ts'
import type { Baseline } from './baseline.ts'
import type { Lab } from './lab.ts'

const SECOND_MILLIS = 1000
/** A run in a debugger can take any time. */
const PAUSE_SECONDS_MAX = 60

const writtenBy = ({ created, rewritten, temporary }: Changes) => [
  ...new Map([...created, ...rewritten, ...temporary].map((each) => [nameKey(each), each])).values(),
]

/** Whether clean runs have shared a name, and the run has written a new one that differs from it only in its numbers. */
export const hasDatedNames = (run: Changes, { once, twice }: Pick<Baseline, 'once' | 'twice'>): boolean => {
  const clean = [...once, twice?.rerun.changes ?? []].flat().flatMap(writtenBy)
  const runsWith = countsBy(clean, nameKey)
  const shared = new Set(clean.filter((each) => runsWith(nameKey(each)) > 1).map(patternOf))
  return writtenBy(run).some((each) => runsWith(nameKey(each)) === 0 && shared.has(patternOf(each)))
}

/** The pause between two clean runs, in milliseconds. Even the quickest runs may have begun in different seconds, so it is rounded up. */
export const pauseFor = (spanMillis: number): number =>
  Math.min(PAUSE_SECONDS_MAX, Math.floor(spanMillis / SECOND_MILLIS) + 1) * SECOND_MILLIS

/** Resolves to the changes after one clean run, and after a second one that follows a pause. Rejects with `LabFailure`. */
export const runApart = async (
  lab: Lab,
  { twice }: Pick<Baseline, 'twice'>,
  options: AttemptOptions,
  pauseMillis: number,
): Promise<Pick<Baseline, 'once' | 'twiceApart'>> => {
  await lab.reset()
  const first = await attempt(lab, options)
  // A run that fails is no reference, so the finding stays.
  if (first.ending._tag !== 'succeeded') return { once: [], twiceApart: [] }
  if (twice === undefined) return { once: [first.changes], twiceApart: [] }
  await lab.pause(pauseMillis, options.signal)
  return { once: [first.changes], twiceApart: [(await attempt(lab, options)).changes] }
}
