import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { BackupCounts } from '@hsmlab/domain/cluster'
import { handleText } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import type { AsyncResult, HistoryMethods, ResultOf } from '@hsmlab/operator-api'
import { hexOf, identityOfRecord, labelText } from '../keys/hsm-key.ts'
import { keyIndexIn } from '../keys/key-index.ts'
import { searchNamesOf } from '../keys/search-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { withLogs } from '../open/with-logs.ts'
import { replayHsms } from './backup-contents.ts'
import { countsOf, foldController } from './list-backups.ts'

type AllContents = ResultOf<HistoryMethods['backupContents']>
type Group = AllContents['groups'][number]

/** A key in one of its versions, or the name of a user. */
type Entry = Group['keys'][number] | string

/** Leaves room for the list of backups in a response of one megabyte. */
const GROUP_BYTES_MAX = 700_000
/** The size of a group's JSON without the content of its lists. */
const EMPTY_GROUP_BYTES = 40

const keyEntry = ({ handle, mutable: { CKA_LABEL, CKA_ID } }: KeyRecord, names: ReadonlyArray<string> = []): Entry => ({
  key: handleText(handle),
  label: labelText(CKA_LABEL),
  id: CKA_ID === '' ? '' : `0x${hexOf(CKA_ID)}`,
  otherNames: names.filter((name) => ![handleText(handle), labelText(CKA_LABEL), `0x${hexOf(CKA_ID)}`].includes(name)),
})

/** Groups the entries by their backups, because successive backups have mostly the same content. */
const grouped = (
  holders: ReadonlyMap<string, ReadonlyArray<number>>,
  bytesMax: number,
): Omit<AllContents, 'backups'> => {
  const groups = new Map<string, Group & Readonly<{ keys: Group['keys'][number][]; users: string[] }>>()
  let [bytes, omitted] = [0, 0]
  for (const [json, indexes] of holders) {
    const backups = indexes.toSorted((a, b) => a - b)
    const name = backups.join()
    bytes += Buffer.byteLength(json) + 1 + (groups.has(name) ? 0 : name.length + EMPTY_GROUP_BYTES)
    if (bytes > bytesMax) {
      omitted += 1
      continue
    }
    const { keys, users } = groups.getOrInsert(name, { backups, keys: [], users: [] })
    const entry = JSON.parse(json) as Entry
    if (typeof entry === 'string') users.push(entry)
    else keys.push(entry)
  }
  return { groups: [...groups.values()], omitted }
}

/** Every name that a token key has had in any cluster, by the key's identity. */
const namesByIdentity = async (logs: Logs): Promise<ReadonlyMap<string, ReadonlyArray<string>>> => {
  const { hsmKeys, kmsKeyOf } = await keyIndexIn(logs)
  const copies = Map.groupBy(
    hsmKeys.filter(({ record }) => record !== undefined),
    ({ identity }) => identity,
  )
  return new Map(
    copies.entries().map(([identity, hsm]) => [identity, searchNamesOf({ kms: hsm[0] && kmsKeyOf(hsm[0]), hsm })]),
  )
}

/** The keys and users in all backups. Fails if the controller's log cannot be read. */
export const allContentsIn = async (logs: Logs, bytesMax = GROUP_BYTES_MAX): AsyncResult<AllContents> => {
  const folded = await foldController(logs)
  if (E.isLeft(folded)) return folded
  const { digestOf, counts: recorded } = folded.right
  const digests = [...digestOf.values()]
  const indexesOf = Map.groupBy(digests.keys(), (index) => digests[index])
  const counts = new Map<string, BackupCounts>()
  const names = await namesByIdentity(logs)
  const jsonOf = new WeakMap<KeyRecord, string>()
  /** The backups with each entry, by the entry's JSON. */
  const holders = new Map<string, number[]>()
  await replayHsms(logs, (backupId, state) => {
    const digest = digestOf.get(backupId)
    if (digest === undefined || counts.has(digest)) return
    counts.set(digest, countsOf(state))
    const users = state.users.keys().map((username) => JSON.stringify(username))
    const keys = state.keys
      .values()
      .map((key) =>
        jsonOf.getOrInsertComputed(key, () => JSON.stringify(keyEntry(key, names.get(identityOfRecord(key))))),
      )
    for (const json of [...users, ...keys]) holders.getOrInsert(json, []).push(...(indexesOf.get(digest) ?? []))
  })
  const backups = [...digestOf].map(([backupId, digest]) => ({
    backupId,
    isRead: counts.has(digest),
    ...(counts.get(digest) ?? recorded.get(digest)),
  }))
  return E.right({ backups, ...grouped(holders, bytesMax) })
}

export const backupContents = (instance: InstanceAddress): AsyncResult<AllContents> =>
  withLogs(instance, (logs) => allContentsIn(logs))
