import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { ExplainedSearch } from '@hsmlab/audit'
import type { EmptySearch } from '@hsmlab/operator-api'

/** The time that a program gets to create the key that it did not find, before `--follow` prints its search. */
const SETTLE_MILLIS = 3000

/** Reads the logs only if there is a search to explain. */
export const withCauses = async (
  instance: InstanceAddress,
  searches: ReadonlyArray<EmptySearch>,
): Promise<ReadonlyArray<ExplainedSearch>> => {
  if (searches.length === 0) return []
  const { readCauses } = await import('./search-causes.ts')
  return readCauses(instance, searches)
}

const identityOf = ({ clusterId, program, user, handle, templates: [first] }: EmptySearch): string =>
  JSON.stringify([clusterId, program, user, handle, first?.['CKA_LABEL'] || first?.['CKA_ID']])

/** Returns a function that picks each search once, when it has stayed unresolved. Of the first list, it picks only the `last` ones. */
export const searchFollower = (last: number) => {
  let dueAt: ReadonlyMap<string, number> | undefined
  return (searches: ReadonlyArray<EmptySearch>, nowMillis: number): ReadonlyArray<EmptySearch> => {
    const skipped = dueAt === undefined ? searches.length - last : 0
    const next = new Map<string, number>()
    const picked = searches.filter((search, index) => {
      const due = index < skipped ? Infinity : (dueAt?.get(identityOf(search)) ?? nowMillis + SETTLE_MILLIS)
      next.set(identityOf(search), due <= nowMillis ? Infinity : due)
      return due <= nowMillis
    })
    dueAt = next
    return picked
  }
}
