import type { Resource } from '@hsmlab/inspect'

/** How a run changed the starting state. A replaced resource is both removed and created. `modified` has the new fields. */
export type Changes = Readonly<{
  removed: ReadonlyArray<Resource>
  created: ReadonlyArray<Resource>
  modified: ReadonlyArray<Readonly<{ before: Resource; after: Resource }>>
}>

/** Equal for resources that the user calls the same. */
export const nameKey = ({ kind, name }: Resource): string => `${kind}\n${name}`

/** Equal only for the same resource. */
export const identityKey = (resource: Resource): string => `${nameKey(resource)}\n${resource.identity}`

export const groupedBy = <A>(all: ReadonlyArray<A>, key: (each: A) => string): Map<string, A[]> => {
  const groups = new Map<string, A[]>()
  for (const each of all) {
    const group = groups.get(key(each))
    if (group === undefined) groups.set(key(each), [each])
    else group.push(each)
  }
  return groups
}

export const changesOf = (start: ReadonlyArray<Resource>, end: ReadonlyArray<Resource>): Changes => {
  const unmatched = groupedBy(start, identityKey)
  const created: Resource[] = []
  const modified: Array<Changes['modified'][number]> = []
  for (const after of end) {
    const before = unmatched.get(identityKey(after))?.shift()
    if (before === undefined) created.push(after)
    else if (JSON.stringify(before.fields) !== JSON.stringify(after.fields)) modified.push({ before, after })
  }
  return { removed: [...unmatched.values()].flat(), created, modified }
}
