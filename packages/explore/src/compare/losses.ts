import type { EncryptedResource, Resource } from '@hsmlab/audit'
import { type Changes, countsBy, groupedBy, identityKey, nameKey } from './changes.ts'
import { type Clean, createdByName, difference, type Difference, growthOf } from './differences.ts'

/**
 * Decides what counts as data loss. Correct programs destroy things too: they replace, roll back and retry. So each rule compares the run
 * with clean runs, and accuses only what those do not explain.
 */

const replaced = (resource: Resource, text: string): Difference => ({
  ...difference('replaced', resource, text),
  isKeptByCleanRun: true,
})

/** Resources of the starting state that the run destroyed without reason, or before their successor existed. */
export const lossesOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> => {
  // Several tests of a suite may each remove the same resource.
  const [removals, ...cleanRemovals] = [run, ...clean].map(({ removed }) => countsBy(removed, identityKey))
  const [successors, cleanSuccessors] = [createdByName(run), clean.map(createdByName)]
  const moved = new Set(run.created.map(({ kind, identity }) => `${kind} ${identity}`))
  const [growth, cleanGrowths] = [growthOf(run), clean.map(growthOf)]
  return [...new Map(run.removed.map((each) => [identityKey(each), each]))].flatMap(([key, resource]) => {
    const { kind, identity } = resource
    const [successor] = successors.get(nameKey(resource)) ?? []
    // A renamed resource still has its data.
    if (moved.has(`${kind} ${identity}`) && resource.fields['size'] !== 0) return []
    if (cleanRemovals.every((count) => count(key) < (removals?.(key) ?? 0))) {
      return successor === undefined
        ? { ...difference('lost', resource, 'is gone'), isKeptByCleanRun: true as const }
        : replaced(resource, 'is replaced')
    }
    const expected = cleanSuccessors.map((byName) => byName.get(nameKey(resource))?.[0])
    if (successor !== undefined) {
      const isEmptied = successor.fields['size'] === 0 && expected.every((each) => Number(each?.fields['size']) > 0)
      return isEmptied ? difference('lost', resource, 'is overwritten with an empty one') : []
    }
    const isReplaced = expected.every((each) => each !== undefined) && resource.name !== ''
    const isTooEarly = growth(kind) < Math.min(0, ...cleanGrowths.map((cleanGrowth) => cleanGrowth(kind)))
    return isReplaced || isTooEarly ? difference('lost', resource, 'is gone, and has no successor') : []
  })
}

/** Whether a program that runs for the second time replaces a resource, as it does with a report or a status. It then has no lasting value. */
const isRewrittenBy = (rerun: Changes | undefined): ((resource: Resource) => boolean) => {
  const names = new Set([...(rerun?.removed ?? []), ...(rerun?.overwritten ?? [])].map(nameKey))
  return (resource) => names.has(nameKey(resource))
}

/**
 * Resources that the run created, and then overwrote once more than the clean runs do. A loop that retries its whole work overwrites
 * something for each attempt, and is not reported. `rerun`: what a second run changes.
 */
export const overwrittenOf = (run: Changes, clean: Clean, rerun: Changes | undefined): ReadonlyArray<Difference> => {
  const most = (key: (each: Resource) => string): ((each: Resource) => number) => {
    const counts = clean.map(({ overwritten }) => countsBy(overwritten, key))
    return (each) => Math.max(...counts.map((count) => count(key(each))))
  }
  const [usualOfName, usualOfKind] = [most(nameKey), most(({ kind }) => kind)]
  const [ofKind, isRewritten] = [countsBy(run.overwritten, ({ kind }) => kind), isRewrittenBy(rerun)]
  return [...groupedBy(run.overwritten, nameKey).values()].flatMap(([first, ...more]) =>
    first !== undefined &&
    more.length === usualOfName(first) &&
    ofKind(first.kind) > usualOfKind(first) &&
    !isRewritten(first)
      ? replaced(first, 'is created and then replaced')
      : [],
  )
}

/** Resources that the run created and removed again, where the clean runs put a successor in their place. */
export const droppedOf = (run: Changes, clean: Clean, rerun: Changes | undefined): ReadonlyArray<Difference> => {
  const countsOf = (changes: Changes) => ({
    dropped: countsBy(changes.dropped, nameKey),
    created: countsBy(changes.created, nameKey),
    overwritten: countsBy(changes.overwritten, nameKey),
  })
  const [own, usual, isRewritten] = [countsOf(run), clean.map(countsOf), isRewrittenBy(rerun)]
  const lacksSuccessor = (key: string): boolean =>
    usual.every(
      (each) =>
        each.overwritten(key) > 0 && own.dropped(key) > each.dropped(key) && own.created(key) < each.created(key),
    )
  return [...new Map(run.dropped.map((each) => [nameKey(each), each]))]
    .filter(([key, each]) => lacksSuccessor(key) && !isRewritten(each))
    .map(([, each]) => difference('lost', each, 'is gone, and has no successor'))
}

/** Resources that the second copy of a race created, and that the first copy destroyed although a later run would have kept them. */
export const lostInRace = (
  ofCopy: ReadonlyArray<Resource>,
  run: Changes,
  clean: Clean,
  rerun: Changes,
): ReadonlyArray<Difference> => {
  const [kept, successors] = [new Set(run.created.map(identityKey)), createdByName(run)]
  const usual = new Set(clean.flatMap(({ created }) => created.map(nameKey)))
  // A lock comes and goes, and another thread of the first copy may have created a temporary resource meanwhile.
  const passing = [...rerun.removed, ...clean.flatMap(({ temporary }) => temporary)]
  const [names, kinds] = [new Set(passing.map(nameKey)), new Set(passing.map(({ kind }) => kind))]
  return ofCopy
    .filter((each) => !kept.has(identityKey(each)))
    .filter((each) => (usual.has(nameKey(each)) ? !names.has(nameKey(each)) : !kinds.has(each.kind)))
    .map((each) =>
      successors.has(nameKey(each))
        ? difference('replaced', each, 'of the second copy is replaced')
        : difference('lost', each, 'of the second copy is gone'),
    )
}

const hasLostKey = ({ lostKeys }: EncryptedResource): boolean => lostKeys.length > 0

/** The data that a run leaves under a key which it has deleted, or has scheduled for deletion. */
export const strandedIn = ({ stretches }: Changes): ReadonlyArray<EncryptedResource> =>
  stretches.flatMap(({ start, end }) => {
    const before = new Set(start.encrypted.filter(hasLostKey).map(({ title }) => title))
    return end.encrypted.filter((each) => hasLostKey(each) && !before.has(each.title))
  })

export const strandedDifference = (data: EncryptedResource): Difference =>
  difference(
    'unreadable',
    data,
    `${data.usable === 0 ? 'stays' : 'has a part that stays'} encrypted under ${data.lostKeys.join(', and under ')}`,
  )

/** How much can be read at the ends of a run: each ciphertext under a usable key counts, and each other resource that is not stranded. */
const readableIn = (
  { stretches }: Changes,
  key: (each: Pick<EncryptedResource, 'kind' | 'name'>) => string,
): ((wanted: string) => number) => {
  const sums = new Map<string, number>()
  const add = (wanted: string, count: number): void => void sums.set(wanted, (sums.get(wanted) ?? 0) + count)
  for (const { end } of stretches) {
    for (const each of end.present) add(key(each), 1)
    for (const each of end.encrypted)
      add(key(each), (hasLostKey(each) ? each.usable : Math.max(1, each.usable)) - (each.kind === 'file' ? 0 : 1))
  }
  return (wanted) => sums.get(wanted) ?? 0
}

/**
 * Data that can no longer be decrypted, although the clean runs keep it readable. A program may also delete a key in order to destroy its
 * data, and a failed run may roll back a key that it has just created.
 */
export const unreadableOf = (run: Changes, clean: Clean, hasSucceeded: boolean): ReadonlyArray<Difference> => {
  const stranded = strandedIn(run)
  if (stranded.length === 0) return []
  const lacks = (key: Parameters<typeof readableIn>[1]): ((each: EncryptedResource) => boolean) => {
    const [own, usual] = [readableIn(run, key), clean.map((changes) => readableIn(changes, key))]
    return (each) => usual.every((readable) => own(key(each)) < readable(key(each)))
  }
  const [lacksName, lacksKind] = [lacks(nameKey), lacks(({ kind }) => kind)]
  const atStart = new Set(run.stretches.flatMap(({ start }) => [...start.present, ...start.encrypted].map(nameKey)))
  const inClean = new Set(clean.flatMap(({ created, temporary }) => [...created, ...temporary].map(nameKey)))
  const retiresKeys = clean.some(({ stretches }) =>
    stretches.some(({ start, end }) => end.lostKmsKeys > start.lostKmsKeys),
  )
  return stranded
    .filter((each) => hasSucceeded || retiresKeys || atStart.has(nameKey(each)))
    .filter((each) => {
      // The clean runs may move the data to another name, or choose random names.
      const isRandom = !atStart.has(nameKey(each)) && !inClean.has(nameKey(each))
      return lacksName(each) || ((hasSucceeded || isRandom) && lacksKind(each))
    })
    .map(strandedDifference)
}
