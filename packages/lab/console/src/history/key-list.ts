import { fromBase64, utf8Text } from '@hsmlab/base'
import { handleText, LANE_SIZE } from '@hsmlab/domain'
import type { HsmFact, KeyRecord } from '@hsmlab/domain/hsm'
import { hsmAlgorithm, type KeptMoment, mergedKeys } from '@hsmlab/audit/replay'
import { CLASSES } from '../key-classes.ts'
import { type ListQuery, listPages, type Page } from './page.ts'

/** A key as the HSMs hold it at the selected time. The `hsmIds` of a deleted key have missed the deletion. */
export type KeyRow = Readonly<{
  /** The reference of the key, as the command line writes it. With several clusters it is `CLUSTER/REFERENCE`. */
  id: string
  clusterId: string
  /** The alias of the KMS key whose material this is. */
  alias: string | undefined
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

type KeyDescription = Readonly<{ label: string; owner: string; type: string; class: string; text: string }>
type KeyCreation = Readonly<{ atMicros: number }> & KeyDescription
type Entry = Readonly<{
  id: string
  clusterId: string
  alias: string | undefined
  handle: number
  named: KeyDescription
  hsmIds: ReadonlyArray<string>
  madeMicros: number
  isDeleted: boolean
  isPartly: boolean
}>

const UNKNOWN: KeyDescription = { label: '', owner: '', type: '', class: '', text: '' }

const nameKey = ({ handle, owner, fixed, mutable }: KeyRecord): KeyDescription => {
  const label = utf8Text(fromBase64(mutable.CKA_LABEL)) ?? ''
  const [type, kind] = [hsmAlgorithm(fixed).name, CLASSES[fixed.CKA_CLASS]]
  return {
    label,
    owner,
    type,
    class: kind,
    text: [label, owner, type, kind, handleText(handle)].join(' ').toLowerCase(),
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

const rowOf = ({ named: { text: _text, ...names }, madeMicros: _made, ...entry }: Entry): KeyRow => ({
  ...entry,
  ...names,
})

type KeyHolders = { record?: KeyRecord; readonly hsmIds: string[] }

/** The current and deleted keys of the HSMs of one cluster, by handle. */
const keysOn = (hsms: KeptMoment['hsms']): ReadonlyMap<number, KeyHolders> => {
  const found = new Map<number, KeyHolders>(
    mergedKeys(hsms.map(({ state }) => state)).map((record) => [record.handle, { record, hsmIds: [] }]),
  )
  for (const { hsmId, state } of hsms) {
    for (const handle of state.keys.keys()) {
      found.getOrInsertComputed(handle, () => ({ hsmIds: [] })).hsmIds.push(hsmId)
    }
    for (const handle of state.tombstones.keys()) found.getOrInsert(handle, { hsmIds: [] })
  }
  return found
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
  const created = new Map<number, KeyCreation>()
  const names = new WeakMap<KeyRecord, KeyDescription>()
  let kept: Readonly<{ name: string; entries: ReadonlyArray<Entry> }> | undefined
  const pageOf = listPages<Entry, KeyRow, KeyKind>({
    textOf: ({ named: { text }, handle, alias }) =>
      alias === undefined ? text || handleText(handle) : `${text} ${alias.toLowerCase()}`,
    idOf: ({ id }) => id,
    isOf: { all: () => true, partly: ({ isPartly }) => isPartly, deleted: ({ isDeleted }) => isDeleted },
    rowOf,
  })

  const named = (record: KeyRecord): KeyDescription => names.getOrInsertComputed(record, nameKey)

  const entriesOf = ({ hsms, region }: KeptMoment, selected: string | undefined): ReadonlyArray<Entry> => {
    // KMS uses the ARN of its key as the label.
    const aliases = new Map(region.kms?.keys.map((key) => [key.arn, key.aliases[0]]))
    const clusterIds = [...new Set(hsms.map(({ state }) => state.identity?.clusterId ?? ''))].sort()
    const entries = clusterIds
      .filter((clusterId) => selected === undefined || clusterId === selected)
      .flatMap((clusterId) => {
        const members = hsms.filter(({ state }) => (state.identity?.clusterId ?? '') === clusterId)
        return [...keysOn(members)].map(([handle, { record, hsmIds }]): Entry => {
          const birth = created.get(handle)
          const names = record === undefined ? (birth ?? UNKNOWN) : named(record)
          return {
            id: clusterIds.length > 1 ? `${clusterId}/${handleText(handle)}` : handleText(handle),
            clusterId,
            alias: aliases.get(names.label),
            handle,
            named: names,
            hsmIds,
            madeMicros: birth?.atMicros ?? 0,
            isDeleted: record === undefined,
            isPartly: hsmIds.length > 0 && hsmIds.length < members.length,
          }
        })
      })
    return entries.sort((a, b) => b.madeMicros - a.madeMicros || (b.handle % LANE_SIZE) - (a.handle % LANE_SIZE))
  }

  return {
    see: (fact) => {
      for (const record of recordsIn(fact)) {
        const before = created.get(record.handle)
        if (before === undefined || fact.at < before.atMicros)
          created.set(record.handle, { atMicros: fact.at, ...nameKey(record) })
      }
    },
    labelOf: (handle) => created.get(handle)?.label ?? '',
    page: (moment, momentName, query) => {
      const name = `${momentName} ${query.clusterId}`
      if (kept?.name !== name) kept = { name, entries: entriesOf(moment, query.clusterId) }
      return pageOf(kept.entries, query)
    },
  }
}
