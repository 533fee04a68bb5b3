import { handleText } from '@hsmlab/domain'
import type { HsmFact, KeyRecord } from '@hsmlab/domain/hsm'
import {
  describeKey,
  type KeptMoment,
  type KeyDescription,
  type KeyPage,
  keyPages,
  type KeyRow,
  mergedKeys,
  namesOfRecord,
  newestKeyFirst,
} from '@hsmlab/audit/replay'
import type { ListQuery } from '@hsmlab/operator-api'

/** What the logs have said about a key. A deleted key keeps its last description. */
type KnownKey = { description: KeyDescription; names: ReadonlyArray<string>; createdMicros: number; lastMicros: number }

const UNKNOWN: KeyDescription = { label: '', owner: '', type: '', class: '' }

const recordsIn = ({ event }: HsmFact): ReadonlyArray<KeyRecord> => {
  if (event.type === 'KeyPairGenerated') return [event.publicRecord, event.privateRecord]
  return 'record' in event && 'mutable' in event.record && 'owner' in event.record ? [event.record] : []
}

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

/** Lists the keys that the HSMs hold at a moment, fast enough for the slider of the time bar. The instance answers searches. */
export interface KeyList {
  /** Facts may arrive in any order. */
  readonly see: (fact: HsmFact) => void
  /** Adds what the instance knows from the logs of HSMs that have left. */
  readonly complete: (row: KeyRow) => void
  /** The last label of a key. Empty if it has none or is not loaded yet. */
  readonly labelOf: (handle: number) => string
  /** Every label and id that a key has had. */
  readonly namesOf: (handle: number) => ReadonlyArray<string>
  /** `name` identifies the moment: equal names must mean equal keys. */
  readonly page: (moment: KeptMoment, name: string, query: ListQuery) => KeyPage
}

export const keyList = (): KeyList => {
  const known = new Map<number, KnownKey>()
  const descriptions = new WeakMap<KeyRecord, KeyDescription>()
  let kept: Readonly<{ name: string; rows: ReadonlyArray<KeyRow> }> | undefined
  const pageOf = keyPages()
  const namesOf = (handle: number): ReadonlyArray<string> => known.get(handle)?.names ?? []

  const note = (handle: number, description: KeyDescription, names: ReadonlyArray<string>, atMicros: number): void => {
    const key = known.getOrInsert(handle, { description, names, createdMicros: atMicros, lastMicros: atMicros })
    if (atMicros >= key.lastMicros) Object.assign(key, { description, lastMicros: atMicros })
    key.createdMicros = Math.min(key.createdMicros, atMicros)
    key.names = [...new Set([...key.names, ...names])]
  }

  const rowsOf = ({ hsms, region }: KeptMoment, selected: string | undefined): ReadonlyArray<KeyRow> => {
    // KMS uses the ARN of its key as the label.
    const aliases = new Map(region.kms?.keys.map((key) => [key.arn, key.aliases[0]]))
    const clusters = Map.groupBy(hsms, ({ state }) => state.identity?.clusterId ?? '')
    const rows = [...clusters]
      .filter(([clusterId]) => selected === undefined || clusterId === selected)
      .sort(([a], [b]) => a.localeCompare(b))
      .flatMap(([clusterId, members]) =>
        [...keysOn(members)].map(([handle, { record, hsmIds }]): KeyRow => {
          const { description: last = UNKNOWN, createdMicros = 0 } = known.get(handle) ?? {}
          const description = record === undefined ? last : descriptions.getOrInsertComputed(record, describeKey)
          return {
            ...description,
            id: clusters.size > 1 ? `${clusterId}/${handleText(handle)}` : handleText(handle),
            clusterId,
            alias: aliases.get(description.label),
            handle,
            names: namesOf(handle),
            hsmIds,
            createdMicros,
            isDeleted: record === undefined,
            isPartly: hsmIds.length > 0 && hsmIds.length < members.length,
          }
        }),
      )
    return rows.sort(newestKeyFirst)
  }

  return {
    see: (fact) => {
      for (const record of recordsIn(fact)) note(record.handle, describeKey(record), namesOfRecord(record), fact.at)
    },
    complete: ({ handle, label, owner, type, class: kind, names }) => {
      note(handle, { label, owner, type, class: kind }, names, known.get(handle)?.lastMicros ?? 0)
      kept = undefined
    },
    labelOf: (handle) => known.get(handle)?.description.label ?? '',
    namesOf,
    page: (moment, momentName, query) => {
      const name = `${momentName} ${query.clusterId}`
      if (kept?.name !== name) kept = { name, rows: rowsOf(moment, query.clusterId) }
      return pageOf(kept.rows, query)
    },
  }
}
