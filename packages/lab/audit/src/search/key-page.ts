import { handleText, LANE_SIZE } from '@hsmlab/domain'
import type { KeyClass, KeyRecord } from '@hsmlab/domain/hsm'
import type { ListQuery } from '@hsmlab/operator-api'
import type { Coverage } from '../actions/action.ts'
import { hsmAlgorithm } from '../keys/algorithms.ts'
import { labelOf } from '../keys/hsm-key.ts'
import { keyIndexIn } from '../keys/key-index.ts'
import { searchNamesOf } from '../keys/search-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { resetsOf } from '../open/resets.ts'
import { momentAtMachineTime, timeMovesIn } from '../replay/moment.ts'
import { type ListPage, listPages } from './list-page.ts'

const CLASSES: Readonly<Record<KeyClass, string>> = {
  CKO_SECRET_KEY: 'secret-key',
  CKO_PUBLIC_KEY: 'public-key',
  CKO_PRIVATE_KEY: 'private-key',
}

export type KeyDescription = Readonly<{ label: string; owner: string; type: string; class: string }>

export const describeKey = (record: KeyRecord): KeyDescription => ({
  label: labelOf({ record }),
  owner: record.owner,
  type: hsmAlgorithm(record.fixed).name,
  class: CLASSES[record.fixed.CKA_CLASS],
})

/** A token key of one cluster. The `hsmIds` of a deleted key have missed the deletion. */
export type KeyRow = KeyDescription &
  Readonly<{
    /** The reference of the key, as the command line writes it. With several clusters it is `CLUSTER/REFERENCE`. */
    id: string
    clusterId: string
    handle: number
    /** The alias of the KMS key whose material this is. */
    alias?: string | undefined
    /** Every name that the key has or had. */
    names: ReadonlyArray<string>
    hsmIds: ReadonlyArray<string>
    /** Only for the order of the rows. */
    createdMicros: number
    isDeleted: boolean
    /** Whether the key is missing on some HSM of its cluster. */
    isPartly: boolean
  }>

export type KeyKind = 'all' | 'partly' | 'deleted'
export type KeyPage = ListPage<KeyRow, KeyKind> & Partial<Pick<Coverage, 'broken' | 'resets'>>

export const newestKeyFirst = (a: KeyRow, b: KeyRow): number =>
  b.createdMicros - a.createdMicros || (b.handle % LANE_SIZE) - (a.handle % LANE_SIZE)

export const keyPages = () =>
  listPages<KeyRow, KeyRow, KeyKind>({
    textOf: (row) => [row.id, row.owner, row.type, row.class, ...row.names].join(' '),
    idOf: ({ id }) => id,
    isOf: { all: () => true, partly: ({ isPartly }) => isPartly, deleted: ({ isDeleted }) => isDeleted },
    rowOf: (row) => row,
  })

/** Searches all token keys that the HSMs have held up to `atMicros`, in the machine's time. This also runs in a browser. */
export const keyPageIn = async (logs: Logs, query: ListQuery & Readonly<{ atMicros?: number }>): Promise<KeyPage> => {
  const end = query.atMicros === undefined ? undefined : momentAtMachineTime(await timeMovesIn(logs), query.atMicros)
  const { hsmKeys, kmsKeyOf, clusterOf, departures, removedClones, broken, moves } = await keyIndexIn(logs, end)
  const members = Map.groupBy(
    clusterOf
      .keys()
      .filter((hsmId) => (departures.get(hsmId)?.atMicros ?? Infinity) >= (end?.regionMicros ?? Infinity)),
    (hsmId) => clusterOf.get(hsmId),
  )
  members.delete('')
  const rows = hsmKeys.flatMap((key): ReadonlyArray<KeyRow> => {
    const { clusterId, handle, record, holders, made, deletedAtMicros } = key
    if (record === undefined || removedClones.has(clusterId) || (query.clusterId ?? clusterId) !== clusterId) return []
    const kms = kmsKeyOf(key)
    const isAlone = members.size === 1 && members.has(clusterId)
    return [
      {
        ...describeKey(record),
        id: `${isAlone ? '' : `${clusterId}/`}${handleText(handle)}`,
        clusterId,
        handle,
        alias: kms?.aliases[0],
        names: searchNamesOf({ kms, hsm: [key] }),
        hsmIds: holders,
        createdMicros: made?.atMicros ?? 0,
        isDeleted: deletedAtMicros !== undefined || (holders.length === 0 && broken.length === 0),
        isPartly: holders.length > 0 && holders.length < (members.get(clusterId)?.length ?? 0),
      },
    ]
  })
  return { ...keyPages()(rows.sort(newestKeyFirst), query), broken, ...resetsOf(logs, moves) }
}
