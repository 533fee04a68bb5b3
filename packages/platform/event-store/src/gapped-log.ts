import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { StoreFailure, StoreOperation } from '@hsmlab/ports'
import { HEAD_KEY, recordKey, snapshotKey } from './layout.ts'
import { sealMark } from './mark.ts'
import { type LogOwner, contextOf } from './open-event-store.ts'
import type { HasDisk } from './log-context.ts'
import { hashRecord, type Head, type LogRecord, previousHashOf } from './record.ts'
import type { SalvagedLog } from './salvage.ts'
import { DOMAIN, type HasSha256 } from './seal.ts'
import { sealSnapshot, type Snapshot } from './snapshot.ts'

/** The intact records of a log at their old positions, and a snapshot that was taken after all the lost ones. */
export type GappedLog = Readonly<{ records: ReadonlyMap<number, LogRecord>; snapshot: Snapshot; head: Head }>

const BATCH_RECORDS = 1000

/** Returns `undefined` unless a snapshot that satisfies `isUsable` covers every lost record. */
export const gappedLog = (
  env: HasSha256,
  { records, snapshots }: SalvagedLog,
  isUsable: (snapshot: Snapshot) => boolean,
): GappedLog | undefined => {
  const last = records.at(-1)
  if (last?.sound !== true) return undefined
  const head = { revision: records.length, hash: hashRecord(env, last.record) }
  const lastLost = records.findLastIndex(({ sound }) => !sound)
  const snapshot = snapshots.find((each) => {
    const next = records[each.revision]
    const hash = next?.sound === true ? previousHashOf(next.record) : head.hash
    return each.revision > lastLost && equalBytes(each.hash, hash) && isUsable(each)
  })
  const intact = new Map(records.flatMap((each) => (each.sound ? [[each.position, each.record] as const] : [])))
  return snapshot && { records: intact, snapshot, head }
}

/** Writes a log with gaps to an empty disk. Its owner starts from the snapshot, and reports the gaps in its history. */
export const writeGappedLog = async (
  env: HasDisk & HasSha256,
  owner: LogOwner,
  { records, snapshot, head }: GappedLog,
): Promise<E.Either<StoreFailure, void>> => {
  const { seal, genesis, identity } = contextOf(env, owner)
  const mark = { ...head, previousRevision: head.revision, bootCounter: 1, identity }
  const operations: ReadonlyArray<StoreOperation> = [
    ...[...records].map(([position, value]) => ({ type: 'put', key: recordKey(position), value }) as const),
    { type: 'put', key: snapshotKey(snapshot.revision), value: sealSnapshot(seal, genesis, snapshot) },
    { type: 'put', key: HEAD_KEY, value: sealMark(seal, DOMAIN.head, mark) },
  ]
  const opened = await env.disk.open(true)
  if (E.isLeft(opened)) return opened
  let written: E.Either<StoreFailure, void> = await env.disk.nvram.write(sealMark(seal, DOMAIN.cell, mark))
  for (let at = 0; at < operations.length && E.isRight(written); at += BATCH_RECORDS) {
    written = await opened.right.batch(operations.slice(at, at + BATCH_RECORDS))
  }
  const closed = await opened.right.close()
  return E.isLeft(written) ? written : closed
}
