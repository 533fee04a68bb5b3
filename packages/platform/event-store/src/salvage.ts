/**
 * Finds the intact records of a damaged log, and counts the lost ones, so that a repair can write a new log.
 *
 * Reading the store in the usual way is not enough. LevelDB may refuse a damaged folder, or drop intact records along with a damaged block
 * (decision 36). And the records that remain cannot show how many are missing at the end. `salvageLog` therefore has these steps:
 *
 * 1. It scans the raw bytes of all files for records, heads and snapshots, and accepts those with a valid MAC (`find-remains.ts`).
 * 2. It adds the values that the store can still read. This comes second, because opening the store can destroy data.
 * 3. It takes the log's length from the furthest evidence: the last record found, the head in the store, the cell in the head file, or the
 *    cell's copy. Head and cell each state the number of records and the hash of the last one.
 * 4. It follows the hash chain from the end to the start. A position can have two authentic records, if a write was torn and its position
 *    was used again. The hash in the following record shows which of them belongs to the log.
 *
 * The result has one entry for each position, intact or lost. The count of lost records is exact only if the head file is intact and
 * current, and the chain agrees with its copy. Otherwise `isLossUnknown` is set. `salvage-state.ts` then decides which records can still be
 * applied.
 */

import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { DiskReplacement, StoreFailure } from '@hsmlab/ports'
import { mayPass } from './failure.ts'
import { type Remains, createRemainsFinder, type RemainsFinder } from './find-remains.ts'
import { readHeadCopy } from './head-copy.ts'
import { HEAD_KEY, positionOfKey, recordsFrom } from './layout.ts'
import type { Mark } from './mark.ts'
import { type LogOwner, contextOf } from './open-event-store.ts'
import type { HasDisk } from './log-context.ts'
import { hashRecord, type LogRecord, payloadOf, previousHashOf } from './record.ts'
import { type HasSha256 } from './seal.ts'
import type { Snapshot } from './snapshot.ts'
import { readCell } from './verify-log.ts'

/** One record of a damaged log: its payload if it is intact, or else any remaining bytes. */
export type SalvagedRecord = Readonly<{ position: number }> &
  (
    | Readonly<{ sound: true; record: LogRecord; payload: Uint8Array }>
    | Readonly<{ sound: false; left: Uint8Array | undefined }>
  )

export type SalvagedLog = Readonly<{
  /** One for each position that the log is known to have had. */
  records: ReadonlyArray<SalvagedRecord>
  /** The intact snapshots, newest first. */
  snapshots: ReadonlyArray<Snapshot>
  /** The number of records that are missing or altered. */
  lost: number
  /** The head file is damaged too, so any number of records may be missing after these. */
  isLossUnknown: boolean
  /** The highest boot counter found in the log. */
  bootCounter: number
}>

export type SalvageEnv = HasDisk & HasSha256 & Readonly<{ replacement: Pick<DiskReplacement, 'salvage'> }>

/** A sentence for the record of a repair with `isLossUnknown`. */
export const LOSS_UNKNOWN = 'The total loss is unknown: without an intact head file, the newest records may be missing.'

/** Adds the values that the store can still read, such as those of a table that another tool has compressed. */
const addStoreValues = async ({ disk }: HasDisk, finder: RemainsFinder): Promise<E.Either<StoreFailure, void>> => {
  const opened = await disk.open(false)
  if (E.isLeft(opened)) return mayPass(opened.left) ? opened : E.right(undefined)
  const store = opened.right
  // A damaged store may fail part-way. The scan of its files has already found the other records.
  void (await store.iterate(recordsFrom(0), (entries) => {
    for (const { key, value } of entries) {
      const position = positionOfKey(key)
      if (!finder.addRecord(value) && position !== undefined) finder.found().altered.set(position, value)
    }
  }))
  const head = await store.get(HEAD_KEY)
  if (E.isRight(head) && head.right !== undefined) finder.addHead(head.right)
  return store.close()
}

/** Follows the chain backwards, so that a record from a torn write is not mistaken for the record that replaced it. */
const followChainBackwards = (env: HasSha256, { records, altered }: Remains, length: number, end: Mark | undefined) => {
  const chain: SalvagedRecord[] = []
  let next: LogRecord | undefined
  for (let position = length - 1; position >= 0; position--) {
    const candidates = records.get(position) ?? []
    const hash = next === undefined ? end?.hash : previousHashOf(next)
    const chained: LogRecord | undefined = hash && candidates.find((each) => equalBytes(hashRecord(env, each), hash))
    next = chained ?? (next === undefined ? candidates.at(-1) : undefined)
    chain.push(
      next === undefined
        ? { position, sound: false, left: altered.get(position) }
        : { position, sound: true, record: next, payload: payloadOf(next) },
    )
  }
  return chain.toReversed()
}

/**
 * Reads every intact record of the closed, damaged log on `env.disk` into memory. Any record with a valid MAC counts as intact. Returns
 * `Left` if the files cannot be read.
 */
export const salvageLog = async (env: SalvageEnv, owner: LogOwner): Promise<E.Either<StoreFailure, SalvagedLog>> => {
  const context = contextOf(env, owner)
  const finder = createRemainsFinder(context)
  const remains = await env.replacement.salvage()
  if (E.isLeft(remains)) return remains
  remains.right.files.forEach(finder.scan)
  const read = await addStoreValues(env, finder)
  if (E.isLeft(read)) return read

  // An unreadable head file is reported through `isLossUnknown`.
  const cell = E.getOrElseW(() => undefined)(await readCell(context))
  const found = finder.found()
  const { head } = found
  // The copy may be behind, so it cannot stand in for a lost head file.
  const copy = cell && readHeadCopy(context)
  let length = Math.max(cell?.revision ?? 0, head?.revision ?? 0, copy?.revision ?? 0)
  for (const position of found.records.keys()) length = Math.max(length, position + 1)
  const records = followChainBackwards(
    env,
    found,
    length,
    [cell, head].find((mark) => mark?.revision === length),
  )
  const atCopy = copy && records[copy.revision - 1]
  const hasDiverged =
    copy !== undefined && atCopy?.sound === true && !equalBytes(hashRecord(env, atCopy.record), copy.hash)
  // The cell is written after each batch, so it is at most one batch behind the head.
  const isCellCurrent = cell !== undefined && cell.revision >= (head?.previousRevision ?? 0)
  return E.right({
    records,
    snapshots: found.snapshots.toSorted((a, b) => b.revision - a.revision),
    lost: records.filter(({ sound }) => !sound).length,
    isLossUnknown: !isCellCurrent || !remains.right.isCellNewest || hasDiverged,
    bootCounter: Math.max(cell?.bootCounter ?? 0, head?.bootCounter ?? 0),
  })
}
