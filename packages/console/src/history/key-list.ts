import type { HsmFact, KeyRecord } from '@hsmlab/domain/hsm'
import { fromBase64, utf8Text } from '@hsmlab/event-sourcing'
import { hsmAlgorithm, type KeptMoment } from '@hsmlab/inspect/replay'
import { CLASSES } from '../key-classes.ts'
import { reference } from '../texts.ts'
import { type ListQuery, listPages, type Page } from './page.ts'

/** A key as the HSMs hold it at the selected time. No HSM holds a deleted key. */
export type KeyRow = Readonly<{
  /** The reference of the key, as the command line writes it. */
  id: string
  handle: number
  label: string
  owner: string
  type: string
  class: string
  hsmIds: ReadonlyArray<string>
  isDeleted: boolean
  /** Whether the key is missing on some HSM of its cluster. */
  isPartly: boolean
}>

export type KeyKind = 'all' | 'partly' | 'deleted'
export type KeyQuery = ListQuery<KeyKind>
export type KeyPage = Page<KeyRow, KeyKind>

type Named = Readonly<{ label: string; owner: string; type: string; class: string; text: string }>
type Made = Readonly<{ atMicros: number }> & Named
type Entry = Readonly<{
  handle: number
  named: Named
  hsmIds: ReadonlyArray<string>
  madeMicros: number
  isPartly: boolean
}>

const UNKNOWN: Named = { label: '', owner: '', type: '', class: '', text: '' }
/** The bits of a handle above this unit identify the HSM that created the key (its `lane`). The lower bits count that HSM's keys. */
const LANE_UNIT = 2 ** 24

const nameKey = ({ handle, owner, fixed, mutable }: KeyRecord): Named => {
  const label = utf8Text(fromBase64(mutable.CKA_LABEL)) ?? ''
  const [type, kind] = [hsmAlgorithm(fixed).name, CLASSES[fixed.CKA_CLASS]]
  return {
    label,
    owner,
    type,
    class: kind,
    text: [label, owner, type, kind, reference(handle)].join(' ').toLowerCase(),
  }
}

const recordsIn = ({ event }: HsmFact): ReadonlyArray<KeyRecord> => {
  switch (event.type) {
    case 'KeyGenerated':
    case 'KeyCreated':
    case 'KeyInserted':
      return [event.record]
    case 'KeyPairGenerated':
      return [event.publicRecord, event.privateRecord]
    default:
      return []
  }
}

const rowOf = ({ handle, named, hsmIds, isPartly }: Entry): KeyRow => {
  const { text: _text, ...words } = named
  return { id: reference(handle), handle, ...words, hsmIds, isDeleted: hsmIds.length === 0, isPartly }
}

/** Filters and sorts keys in the worker, so that the page receives only the visible keys. */
export interface KeyList {
  /** Records when a key was created, and remembers its name in case it is deleted. */
  readonly see: (fact: HsmFact) => void
  /** The label that a key was created with. Empty if it has none or is not loaded yet. */
  readonly labelOf: (handle: number) => string
  /** `name` identifies the moment: equal names must mean equal keys. */
  readonly page: (moment: KeptMoment, name: string, query: KeyQuery) => KeyPage
}

export const keyList = (): KeyList => {
  const made = new Map<number, Made>()
  const names = new WeakMap<KeyRecord, Named>()
  let kept: Readonly<{ name: string; entries: ReadonlyArray<Entry> }> | undefined
  const pageOf = listPages<Entry, KeyRow, KeyKind>({
    textOf: ({ named: { text }, handle }) => text || reference(handle),
    idOf: ({ handle }) => reference(handle),
    isOf: { all: () => true, partly: ({ isPartly }) => isPartly, deleted: ({ hsmIds }) => hsmIds.length === 0 },
    rowOf,
  })

  const named = (record: KeyRecord): Named => {
    const known = names.get(record) ?? nameKey(record)
    names.set(record, known)
    return known
  }

  const entriesOf = ({ hsms }: KeptMoment): ReadonlyArray<Entry> => {
    const found = new Map<number, { record?: KeyRecord; hsmIds: string[]; clusters: Set<string> }>()
    const sizes = new Map<string, number>()
    for (const { hsmId, state } of hsms) {
      const cluster = state.identity?.clusterId ?? ''
      sizes.set(cluster, (sizes.get(cluster) ?? 0) + 1)
      for (const [handle, record] of state.keys) {
        const key = found.get(handle) ?? { record, hsmIds: [], clusters: new Set() }
        key.record ??= record
        key.hsmIds.push(hsmId)
        key.clusters.add(cluster)
        found.set(handle, key)
      }
      for (const handle of state.tombstones.keys()) {
        if (!found.has(handle)) found.set(handle, { hsmIds: [], clusters: new Set() })
      }
    }
    const entries = [...found].map(([handle, { record, hsmIds, clusters }]): Entry => {
      const birth = made.get(handle)
      const places = [...clusters].reduce((sum, cluster) => sum + (sizes.get(cluster) ?? 0), 0)
      return {
        handle,
        named: record === undefined ? (birth ?? UNKNOWN) : named(record),
        hsmIds,
        madeMicros: birth?.atMicros ?? 0,
        isPartly: hsmIds.length < places,
      }
    })
    return entries.sort((a, b) => b.madeMicros - a.madeMicros || (b.handle % LANE_UNIT) - (a.handle % LANE_UNIT))
  }

  return {
    see: (fact) => {
      for (const record of recordsIn(fact)) {
        const before = made.get(record.handle)
        if (before === undefined || fact.at < before.atMicros)
          made.set(record.handle, { atMicros: fact.at, ...nameKey(record) })
      }
    },
    labelOf: (handle) => made.get(handle)?.label ?? '',
    page: (moment, name, query) => {
      if (kept?.name !== name) kept = { name, entries: entriesOf(moment) }
      return pageOf(kept.entries, query)
    },
  }
}
