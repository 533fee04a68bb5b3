/**
 * Derives the baseline of an incident. A search starts every run from one saved state, but an incident strikes a program that has run for a
 * while, on an instance that may have no reset. The clean runs are therefore the last runs or requests before the fault, and for a command
 * the first run after it. Each of them has replaced an older version of what the next one replaces, so their resources are matched by name.
 */

import type { ResourceState } from '@hsmlab/audit'
import { type Changes, changesOf, groupedBy, nameKey, type Stretch } from '../compare/changes.ts'

export type SteadyState = Readonly<{
  /** The changes of the clean runs, as if each had started from the state before the fault. */
  once: ReadonlyArray<Changes>
  /** Whether every run replaces the same resources, so that the work of the next run is known. */
  isPredictable: boolean
}>

/** An incident itself replaces HSMs. */
export const withoutHsms = (state: ResourceState): ResourceState => ({
  ...state,
  present: state.present.filter(({ kind }) => kind !== 'HSM'),
})

/** `start`: the state before the fault. `restart`: the changes that every clean run may make besides its own. */
export const steadyStateOf = (
  clean: ReadonlyArray<Stretch>,
  start: ResourceState,
  restart: ReadonlyArray<Stretch> = [],
): SteadyState => {
  const current = groupedBy(start.present, nameKey)
  const rebased = (resources: Changes['removed']): Changes['removed'] =>
    resources.flatMap((each) => current.get(nameKey(each)) ?? each)
  const all = clean.map((stretch) => changesOf([stretch, ...restart]))
  const removedNames = all.map(({ removed }) => removed.map(nameKey).toSorted())
  return {
    once: all.map((changes) => ({
      ...changes,
      removed: rebased(changes.removed),
      rewritten: rebased(changes.rewritten),
    })),
    isPredictable:
      new Set(removedNames.map((names) => names.join('\n'))).size === 1 &&
      removedNames.flat().every((name) => current.get(name)?.length === 1),
  }
}
