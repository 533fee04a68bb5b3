import * as t from 'io-ts'
import { numberParam } from '../faults/fault-params.ts'

export const LIST_ROWS_MAX = 2000

/** The members of a request for one page of a long list. */
export const LIST_QUERY = {
  search: t.string,
  /** The kind of the items. An unknown kind selects all. */
  which: t.string,
  /** The position of the first row among the matches. */
  from: numberParam('N', '', 0, Number.MAX_SAFE_INTEGER).codec,
  count: numberParam('N', '', 0, LIST_ROWS_MAX).codec,
  /** The id of the item whose details are open. */
  chosen: t.string,
  /** Limits the list and its counts to one cluster. */
  clusterId: t.string,
}
export type ListQuery = t.TypeOf<t.PartialC<typeof LIST_QUERY>>

const folded = (text: string): string => text.normalize().toLowerCase()

export const searchWords = (search: string): ReadonlyArray<string> => folded(search).match(/\S+/g) ?? []

/** Whether a text contains all of the `searchWords`, in any case and order. */
export const hasWords = (text: string, words: ReadonlyArray<string>): boolean => {
  const own = folded(text)
  return words.every((word) => own.includes(word))
}
