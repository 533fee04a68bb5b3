import type { EncryptedResource, ResourceState } from '@hsmlab/audit'
import { type Changes, nameKey } from './changes.ts'
import { type Clean, difference, type Difference } from './differences.ts'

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
    for (const each of end.encrypted) add(key(each), (hasLostKey(each) ? each.usable : Math.max(1, each.usable)) - 1)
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

const stateWithDisabled = (state: ResourceState): ResourceState => ({
  ...state,
  encrypted: state.withDisabledKeys ?? state.encrypted,
})

const withDisabled = (changes: Changes): Changes => ({
  ...changes,
  stretches: changes.stretches.map(({ start, end }) => ({
    start: stateWithDisabled(start),
    end: stateWithDisabled(end),
  })),
})

/** Like `unreadableOf`, for a successful run, and for keys that can be enabled again. */
export const underDisabledKeys = (run: Changes, clean: Clean): ReadonlyArray<Difference> =>
  unreadableOf(withDisabled(run), clean.map(withDisabled), true)
