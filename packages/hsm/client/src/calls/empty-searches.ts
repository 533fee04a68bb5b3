/**
 * Keeps the latest searches that found no key, for `hsmlab why`.
 *
 * Most empty searches are harmless: a program looks for a label before it generates the key, tries one class after another, or searches
 * again after its login. A search is therefore forgotten when its program finds a key of that name, or its user creates one.
 */

import type { EmptySearch } from '@hsmlab/operator-api'
import type { KeyFilter } from '@hsmlab/protocol'

const NAMES_MAX = 100
const SEARCHERS_MAX = 8
const TEMPLATES_MAX = 4
/** No key has a longer label or id. In characters of Base64. */
const TEXT_LENGTH_MAX = 400
const PUBLIC_TEXTS: ReadonlySet<string> = new Set(['CKA_LABEL', 'CKA_ID', 'CKA_CLASS', 'CKA_KEY_TYPE'])

export type Searcher = Pick<EmptySearch, 'clusterId' | 'program' | 'user' | 'role'>

export interface EmptySearches {
  readonly add: (searcher: Searcher, filter: KeyFilter) => void
  readonly isEmpty: () => boolean
  /** Forgets the searches for a key that the searcher now has. */
  readonly resolve: (searcher: Searcher, key: KeyFilter, how: 'found' | 'created') => void
  readonly all: () => ReadonlyArray<EmptySearch>
}

/** A search is stored under its first name. A search without any name is a listing. */
export const namesIn = ({ handle, attributes: { CKA_LABEL, CKA_ID } = {} }: KeyFilter): ReadonlyArray<string> =>
  [handle && `handle ${handle}`, CKA_LABEL && `label ${CKA_LABEL}`, CKA_ID && `id ${CKA_ID}`].flatMap(
    (name) => name || [],
  )

/** All users see these objects, so finding one says nothing about the private key of the same name. */
export const isPublic = ({ attributes }: KeyFilter): boolean =>
  attributes?.CKA_CLASS === 'CKO_PUBLIC_KEY' || attributes?.CKA_CLASS === 'CKO_CERTIFICATE'

const templateOf = ({ attributes = {} }: KeyFilter): EmptySearch['templates'][number] =>
  Object.fromEntries(
    Object.entries(attributes).map(([name, value]) => {
      if (typeof value === 'boolean' || typeof value === 'number') return [name, value]
      return [name, typeof value === 'string' && PUBLIC_TEXTS.has(name) ? value.slice(0, TEXT_LENGTH_MAX) : null]
    }),
  )

/** `now`: microseconds of Unix time. */
export const emptySearches = (now: () => number): EmptySearches => {
  const byName = new Map<string, ReadonlyArray<EmptySearch>>()
  return {
    add: (searcher, filter) => {
      const name = namesIn(filter)[0]?.slice(0, TEXT_LENGTH_MAX)
      if (name === undefined || filter.attributes?.CKA_CLASS === 'CKO_CERTIFICATE') return
      const { clusterId, program, user } = searcher
      const listed = byName.get(name) ?? []
      const known = listed.find(
        (each) => each.clusterId === clusterId && each.program === program && each.user === user,
      )
      const template = templateOf(filter)
      const others = known?.templates.filter((each) => each['CKA_CLASS'] !== template['CKA_CLASS']) ?? []
      const search = {
        ...searcher,
        ...(filter.handle !== undefined && { handle: filter.handle }),
        atMicros: Math.round(now()),
        count: (known?.count ?? 0) + 1,
        templates: [...others, template].slice(-TEMPLATES_MAX),
      }
      byName.delete(name)
      byName.set(name, [...listed.filter((each) => each !== known), search].slice(-SEARCHERS_MAX))
      const [oldest] = byName.keys()
      if (byName.size > NAMES_MAX && oldest !== undefined) byName.delete(oldest)
    },
    isEmpty: () => byName.size === 0,
    resolve: (searcher, key, how) => {
      const keyClass = key.attributes?.CKA_CLASS
      const isResolved = ({ clusterId, program, user, templates }: EmptySearch): boolean =>
        clusterId === searcher.clusterId &&
        (user === undefined || user === searcher.user) &&
        (program === searcher.program || how === 'created') &&
        (!isPublic(key) || templates.every((each) => (each['CKA_CLASS'] ?? keyClass) === keyClass))
      for (const name of namesIn(key)) {
        const left = byName.get(name)?.filter((each) => !isResolved(each)) ?? []
        if (left.length === 0) byName.delete(name)
        else byName.set(name, left)
      }
    },
    all: () => [...byName.values()].flat(),
  }
}
