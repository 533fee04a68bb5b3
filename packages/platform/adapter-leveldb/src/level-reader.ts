/**
 * Reads the entries of a LevelDB folder without changing it. LevelDB has no read-only mode: opening a folder takes a lock, turns the
 * write-ahead log into a table, and replaces the MANIFEST.
 *
 * The content of a database is the merge of sorted runs: the tables that the MANIFEST lists, and the batches in the write-ahead logs. Each
 * key ends in a sequence number, and the highest one wins. A table is loaded when the merge reaches its smallest key, and dropped after its
 * last, so memory does not depend on the size of the database.
 *
 * Damage has the same effect as in LevelDB, so that a reader and the log's owner report the same record.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { contentOf, currentManifest, isManifestShort } from './check-folder.ts'
import { cursorAt, isWriteAheadLog, KEY_TRAILER_BYTES, type ListedTable, recoverFramed } from './level-format.ts'
import { compareKeys, type Entry, tableCondition, tableEntries } from './table-condition.ts'

/** Yields the entries from `from` (inclusive) to `to` (exclusive). Throws a `RangeError` for damage, or the system's error. */
export type LevelReader = (from: Uint8Array, to: Uint8Array) => Iterable<Entry>

/** `entry` is the run's next entry. Until the run is started, it is only a lower bound. */
type Run = { entry: Entry; isStarted: boolean; readonly rest: Iterator<Entry> }

const [DELETION, VALUE] = [0, 1]
const BATCH_HEADER_BYTES = 12
const EMPTY = Buffer.alloc(0)

/** Sorts before all versions of `key`. */
const boundOf = (key: Uint8Array): Buffer => Buffer.concat([key, Buffer.alloc(KEY_TRAILER_BYTES, 0xff)])

/** The format is that of `db/write_batch.cc`. */
const entriesOfBatch = (batch: Buffer): ReadonlyArray<Entry> => {
  const { varint, take, offset } = cursorAt(batch, BATCH_HEADER_BYTES)
  const entries: Entry[] = []
  for (let sequence = batch.readBigUInt64LE(0); offset() < batch.length; sequence++) {
    const type = varint()
    const name = take(varint())
    const key = Buffer.concat([name], name.length + KEY_TRAILER_BYTES)
    key.writeBigUInt64LE((sequence << 8n) | BigInt(type), name.length)
    entries.push({ key, value: type === VALUE ? take(varint()) : EMPTY })
  }
  return entries
}

const sequenceOf = ({ key }: Entry): number =>
  key.readUIntLE(key.length - 7, 6) + key.readUInt8(key.length - 1) * 2 ** 48

const lastFirst = (a: Run, b: Run): number => compareKeys(b.entry.key, a.entry.key)

/** Yields the newest version of each key before `end`, without its sequence number. */
function* merge(runs: Run[], end: Buffer, lastSequence: number): Generator<Entry> {
  let previous: Buffer | undefined
  runs.sort(lastFirst)
  for (let run = runs.pop(); run !== undefined && compareKeys(run.entry.key, end) < 0; run = runs.pop()) {
    const key = run.entry.key.subarray(0, -KEY_TRAILER_BYTES)
    const type = run.entry.key[key.length]
    // LevelDB skips an entry whose type or sequence number is impossible.
    const isValid = (type === VALUE || type === DELETION) && sequenceOf(run.entry) <= lastSequence
    if (run.isStarted && isValid && previous?.equals(key) !== true) {
      previous = key
      if (type === VALUE) yield { key, value: run.entry.value }
    }
    const next = run.rest.next()
    if (next.done === true) continue
    const moved = { entry: next.value, isStarted: true, rest: run.rest }
    runs.splice(runs.findLastIndex((other) => lastFirst(other, moved) <= 0) + 1, 0, moved)
  }
}

const nameOf = ({ number }: ListedTable): string => `${String(number).padStart(6, '0')}.ldb`

/** `names` are the files in `location`. Reads only the MANIFEST and the write-ahead logs, and rejects as the reader throws. */
export const levelReader = async (location: string, names: ReadonlyArray<string>): Promise<LevelReader> => {
  const manifest = await currentManifest(location, names)
  if (manifest?.isUsable !== true || isManifestShort(manifest, names)) throw new RangeError('the MANIFEST is damaged')
  if (!manifest.live.every((table) => names.includes(nameOf(table)))) throw new RangeError('a table is missing')
  const logs = names.filter((name) => isWriteAheadLog(name) && Number.parseInt(name, 10) >= manifest.log)
  const recent = (await Promise.all(logs.map((name) => contentOf(location, name))))
    .flatMap((file) => recoverFramed(file).records.flatMap(entriesOfBatch))
    .sort((a, b) => compareKeys(a.key, b.key))
  const lastSequence = recent.reduce((last, entry) => Math.max(last, sequenceOf(entry)), manifest.lastSequence)

  const checked = new Set<ListedTable>()
  function* entriesIn(table: ListedTable, start: Buffer): Generator<Entry> {
    const file = readFileSync(join(location, nameOf(table))).subarray(0, table.size)
    if (!checked.has(table) && tableCondition(file) === 'malformed') throw new RangeError('a table is malformed')
    checked.add(table)
    yield* tableEntries(file, start)
  }
  const runOf = (key: Buffer, rest: Iterator<Entry>): Run => ({ entry: { key, value: EMPTY }, isStarted: false, rest })

  return (from, to) => {
    const start = boundOf(from)
    const tables = manifest.live.filter(({ largest }) => compareKeys(largest, start) >= 0)
    const first = recent.findIndex(({ key }) => compareKeys(key, start) >= 0)
    const ofLogs = first < 0 ? [] : [runOf(start, recent.slice(first).values())]
    return merge(
      [...ofLogs, ...tables.map((table) => runOf(table.smallest, entriesIn(table, start)))],
      boundOf(to),
      lastSequence,
    )
  }
}
