import { invariant } from '@hsmlab/base'
import { isSortedMap, sortedMap } from '../sorted-map.ts'

/** Every collection is encoded as a JSON array that starts with a type tag, so that user data cannot be mistaken for a collection. */
const [ARRAY, MAP, SET, SORTED_MAP] = [0, 1, 2, 3]

const withEntries = (kind: number, entries: Iterable<readonly [unknown, unknown]>): ReadonlyArray<unknown> => {
  const flat: unknown[] = [kind]
  for (const [key, value] of entries) flat.push(key, value)
  return flat
}

/** Reads the member from `this`, because JSON.stringify would pass a `Date` as a string. */
function replacer(this: Readonly<Record<string, unknown>>, name: string): unknown {
  const value = this[name]
  if (typeof value !== 'object' || value === null) {
    invariant(typeof value !== 'number' || Number.isFinite(value), 'a state holds finite numbers only')
    return value
  }
  if (Object.getPrototypeOf(value) === Object.prototype) return value
  if (Array.isArray(value)) return [ARRAY, ...(value as unknown[])]
  if (value instanceof Map) return withEntries(MAP, value)
  if (value instanceof Set) return [SET, ...value]
  invariant(isSortedMap(value), 'a state holds plain objects, arrays, Map, Set and sortedMap only')
  return withEntries(SORTED_MAP, value.entries())
}

/** Serializes a state as JSON. Throws for a value that would not survive a round trip. */
export const stringifyState = (state: unknown): string => JSON.stringify(state, replacer)

const entriesIn = (flat: ReadonlyArray<unknown>): Array<[string | number, unknown]> => {
  const entries: Array<[string | number, unknown]> = []
  for (let at = 1; at < flat.length; at += 2) entries.push([flat[at] as string | number, reviveState(flat[at + 1])])
  return entries
}

/** Rebuilds a state from the parsed output of `stringifyState`. It takes ownership of the objects in `json`. */
export const reviveState = (json: unknown): unknown => {
  if (typeof json !== 'object' || json === null) return json
  if (!Array.isArray(json)) {
    const members = json as Record<string, unknown>
    for (const name of Object.keys(members)) {
      if (typeof members[name] === 'object') members[name] = reviveState(members[name])
    }
    return members
  }
  if (json[0] === MAP) return new Map(entriesIn(json))
  if (json[0] === SORTED_MAP) return sortedMap(entriesIn(json))
  const items = json.slice(1).map(reviveState)
  return json[0] === SET ? new Set(items) : items
}
