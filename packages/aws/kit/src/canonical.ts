import { canonicalJson, type Json } from '@hsmlab/base'

/** Plain values as canonical JSON. Members without a value are left out. */
export const canonicalText = (whole: object): string => canonicalJson(JSON.parse(JSON.stringify(whole)) as Json)

/** The entries of a map, in the order of their keys. */
export const sortedEntries = <A>(all: ReadonlyMap<string, A>): ReadonlyArray<readonly [string, A]> =>
  [...all].sort(([one], [other]) => (one < other ? -1 : 1))
