/**
 * Derives the baseline of an incident. A search starts every run from one saved state, but an incident strikes a program that has run for a
 * while, on an instance that may have no reset. The clean runs are therefore the last runs or requests before the fault, and for a command
 * the first run after it. Each of them has replaced an older version of what the next one replaces, so their resources are matched by name.
 */

import type { Resource, ResourceState } from '@hsmlab/audit'
import { type Changes, changesOf, identityKey, nameKey, patternOf, type Stretch } from '../compare/changes.ts'

export type SteadyState = Readonly<{
  /** The changes of the clean runs, as if each had started from the state before the fault. */
  once: ReadonlyArray<Changes>
  /** The same for clean runs after the fault. */
  later: ReadonlyArray<Changes>
  /** Whether every run replaces the same resources, so that the work of the next run is known. */
  isPredictable: boolean
}>

/** An incident itself replaces HSMs. */
export const withoutHsms = (state: ResourceState): ResourceState => ({
  ...state,
  present: state.present.filter(({ kind }) => kind !== 'HSM'),
})

type Modification = Changes['modified'][number]

const fieldOf = ({ fields }: Resource, name: string): string | undefined => JSON.stringify(fields[name])

const changedFields = ({ before, after }: Modification): ReadonlyArray<string> =>
  Object.keys({ ...before.fields, ...after.fields }).filter((name) => fieldOf(before, name) !== fieldOf(after, name))

const kindOf = (modification: Modification): string =>
  [patternOf(modification.before), ...changedFields(modification)].join('\n')

/**
 * Moves the modifications of a clean run to the resources whose turn it is now. A job may change the same resource in each run, or one that
 * an earlier run created, as when it disables the previous key. `actual`: those of the run under test. `newest`: what the last run created.
 */
const rebasedModifications = (
  modified: Changes['modified'],
  actual: Changes['modified'],
  newest: ReadonlyArray<Resource>,
): Changes['modified'] => {
  const [alike, successors] = [Map.groupBy(actual, kindOf), Map.groupBy(newest, patternOf)]
  return modified.map((modification) => {
    const candidates = alike.get(kindOf(modification)) ?? []
    const same = candidates.findIndex(({ before }) => identityKey(before) === identityKey(modification.before))
    const before =
      candidates.splice(Math.max(0, same), 1)[0]?.before ?? successors.get(patternOf(modification.before))?.shift()
    if (before === undefined) return modification
    const fields = Object.entries(modification.after.fields).filter(([name]) =>
      changedFields(modification).includes(name),
    )
    const kept = Object.entries(before.fields).filter(([name]) => !changedFields(modification).includes(name))
    return { before, after: { ...before, fields: Object.fromEntries([...kept, ...fields]) } }
  })
}

/** `next`: the run under test, from the state before the fault. `otherWork`: the changes that every clean run may make besides its own. */
export const steadyStateOf = (
  clean: ReadonlyArray<Stretch>,
  next: Stretch,
  otherWork: ReadonlyArray<Stretch>,
  later: ReadonlyArray<Stretch>,
): SteadyState => {
  const { start } = next
  const actual = changesOf([next]).modified
  const current = Map.groupBy(start.present, nameKey)
  const rebased = (resources: Changes['removed']): Changes['removed'] =>
    resources.flatMap((each) => current.get(nameKey(each)) ?? each)
  const all = clean.map((stretch) => changesOf([stretch, ...otherWork]))
  const removedNames = all.map(({ removed }) => removed.map(nameKey).toSorted())
  const fromStart = (changes: Changes): Changes => ({
    ...changes,
    removed: rebased(changes.removed),
    modified: rebasedModifications(changes.modified, actual, all.at(-1)?.created ?? []),
    rewritten: rebased(changes.rewritten),
  })
  return {
    once: all.map(fromStart),
    later: later.map((stretch) => fromStart(changesOf([stretch]))),
    isPredictable:
      new Set(removedNames.map((names) => names.join('\n'))).size === 1 &&
      removedNames.flat().every((name) => current.get(name)?.length === 1),
  }
}
