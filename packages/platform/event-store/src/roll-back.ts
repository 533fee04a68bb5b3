import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure, StoreOperation } from '@hsmlab/ports'
import { ALL_SNAPSHOTS, HEAD_KEY, recordKey, recordsFrom, revisionOfKey } from './layout.ts'
import { sealMark } from './mark.ts'
import { genesisHash, type Head, hashRecord } from './record.ts'
import { DOMAIN, type HasSha256, sealUnder } from './seal.ts'
import type { LogOwner } from './open-event-store.ts'

const lengthOf = async (store: KeyValueStore): Promise<E.Either<StoreFailure, number>> => {
  let length = 0
  const read = await store.iterate(recordsFrom(0), (entries) => void (length += entries.length))
  return E.isLeft(read) ? read : E.right(length)
}

const headAt = async (
  env: HasSha256,
  store: KeyValueStore,
  identity: string,
  revision: number,
): Promise<E.Either<StoreFailure, Head>> => {
  const last = revision === 0 ? E.right(undefined) : await store.get(recordKey(revision - 1))
  if (E.isLeft(last)) return last
  return E.right({
    revision,
    hash: last.right === undefined ? genesisHash(env, identity) : hashRecord(env, last.right),
  })
}

const deletionsAfter = async (
  store: KeyValueStore,
  revision: number,
): Promise<E.Either<StoreFailure, ReadonlyArray<StoreOperation>>> => {
  const stale: StoreOperation[] = []
  const records = await store.iterate(recordsFrom(revision), (entries) => void stale.push(...entries.map(del)))
  if (E.isLeft(records)) return records
  const snapshots = await store.iterate(ALL_SNAPSHOTS, (entries) => {
    stale.push(...entries.filter(({ key }) => (revisionOfKey(key) ?? 0) > revision).map(del))
  })
  return E.isLeft(snapshots) ? snapshots : E.right(stale)
}

const del = ({ key }: Readonly<{ key: Uint8Array }>): StoreOperation => ({ type: 'del', key })

const truncate = async (
  env: HasSha256,
  store: KeyValueStore,
  { macKey, identity }: LogOwner,
  records: number,
): Promise<E.Either<StoreFailure, void>> => {
  const length = await lengthOf(store)
  if (E.isLeft(length)) return length
  const revision = Math.max(0, length.right - records)
  const head = await headAt(env, store, identity, revision)
  if (E.isLeft(head)) return head
  const value = sealMark(sealUnder(env, macKey), DOMAIN.head, {
    ...head.right,
    previousRevision: revision,
    bootCounter: 0,
    identity,
  })
  const deletions = await deletionsAfter(store, revision)
  return E.isLeft(deletions) ? deletions : store.batch([...deletions.right, { type: 'put', key: HEAD_KEY, value }])
}

/**
 * Removes the last `records` records from the closed log in `disk`, as if an older copy of the store had been restored.
 * The head file is left unchanged, so the next open detects the rollback.
 */
export const rollBackStore = async (
  disk: Disk,
  env: HasSha256,
  owner: LogOwner,
  records: number,
): Promise<E.Either<StoreFailure, void>> => {
  const opened = await disk.open(false)
  if (E.isLeft(opened)) return opened
  const written = await truncate(env, opened.right, owner, records)
  const closed = await opened.right.close()
  return E.isLeft(written) ? written : closed
}
