import type { Resource, ResourceState } from '@hsmlab/audit'

/** The time between two resets of a run. A run without resets is one stretch. `callsAtEnd`: the number of calls until its reset. */
export type Stretch = Readonly<{ start: ResourceState; end: ResourceState; callsAtEnd?: number }>

/** How a run changed the state, in all its stretches. A replaced resource is both removed and created. `modified` has the new fields. */
export type Changes = Readonly<{
  removed: ReadonlyArray<Resource>
  created: ReadonlyArray<Resource>
  modified: ReadonlyArray<Readonly<{ before: Resource; after: Resource }>>
  /** The objects and files that the run wrote again, with the content that they had. */
  rewritten: ReadonlyArray<Resource>
  /** The objects and HSM keys that the run created and destroyed again. */
  temporary: ReadonlyArray<Resource>
  /** Those temporary resources whose name a newer one has taken. */
  overwritten: ReadonlyArray<Resource>
  /** One temporary resource for each name that nothing has at the end of its stretch. */
  dropped: ReadonlyArray<Resource>
  stretches: ReadonlyArray<Stretch>
}>

/** Equal for resources that the user calls the same. */
export const nameKey = ({ kind, name }: Readonly<{ kind: string; name: string }>): string => `${kind}\n${name}`

/** Equal only for the same resource. */
export const identityKey = (resource: Resource): string => `${nameKey(resource)}\n${resource.identity}`

/** Equal for names that differ only in a number, a date or a random id. */
export const patternOf = (resource: Resource): string => nameKey(resource).replaceAll(/[\da-f-]*\d[\da-f-]*/gi, 'N')

export const hasContent = ({ kind }: Pick<Resource, 'kind'>): boolean => kind === 'S3 object' || kind === 'file'

/** Returns a function that counts the items with a key. */
export const countsBy = <A>(all: ReadonlyArray<A>, key: (each: A) => string): ((wanted: string) => number) => {
  const groups = Map.groupBy(all, key)
  return (wanted) => groups.get(wanted)?.length ?? 0
}

const changesIn = ({ start, end }: Stretch): Omit<Changes, 'stretches'> => {
  const unmatched = Map.groupBy(start.present, identityKey)
  const [created, rewritten]: [Resource[], Resource[]] = [[], []]
  const modified: Array<Changes['modified'][number]> = []
  for (const after of end.present) {
    const before = unmatched.get(identityKey(after))?.shift()
    if (before === undefined) created.push(after)
    else if (JSON.stringify(before.fields) !== JSON.stringify(after.fields)) modified.push({ before, after })
    if (before !== undefined && hasContent(after) && before.createdAt !== after.createdAt) rewritten.push(after)
  }
  const older = new Set([...start.present, ...start.destroyed].map(identityKey))
  const temporary = end.destroyed.filter((each) => !older.has(identityKey(each)))
  const newest = new Map<string, number>()
  for (const each of [...created, ...temporary])
    newest.set(nameKey(each), Math.max(each.createdAt ?? 0, newest.get(nameKey(each)) ?? 0))
  const overwritten = temporary.filter((each) => (each.createdAt ?? 0) < (newest.get(nameKey(each)) ?? 0))
  const taken = new Set(end.present.map(nameKey))
  const dropped = [...Map.groupBy(temporary, nameKey)].flatMap(([key, alike]) =>
    taken.has(key) ? [] : alike.slice(-1),
  )
  const partlyListed = (end.unread ?? []).filter((title) => title.endsWith('/*')).map((title) => title.slice(0, -1))
  const isSeen = (each: Resource): boolean =>
    taken.has(nameKey(each)) || !partlyListed.some((folder) => each.title.startsWith(folder))
  return {
    removed: [...unmatched.values()].flat().filter(isSeen),
    created,
    modified,
    rewritten,
    temporary,
    overwritten,
    dropped,
  }
}

export const changesOf = (stretches: ReadonlyArray<Stretch>): Changes => {
  const all = stretches.map(changesIn)
  return {
    removed: all.flatMap(({ removed }) => removed),
    created: all.flatMap(({ created }) => created),
    modified: all.flatMap(({ modified }) => modified),
    rewritten: all.flatMap(({ rewritten }) => rewritten),
    temporary: all.flatMap(({ temporary }) => temporary),
    overwritten: all.flatMap(({ overwritten }) => overwritten),
    dropped: all.flatMap(({ dropped }) => dropped),
    stretches,
  }
}

export const hasChanged = ({ created, removed, modified }: Changes): boolean =>
  created.length + removed.length + modified.length > 0
