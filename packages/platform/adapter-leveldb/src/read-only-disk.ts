import { readFile, stat } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { tryAsync } from '@hsmlab/base'
import type { Disk, KeyValueStore, StoreEntry, StoreFailure } from '@hsmlab/ports'
import { namesIn } from './check-folder.ts'
import { storeFailure } from './failure.ts'
import { copiedHeadCell } from './head-copy.ts'
import { headFile } from './head-file.ts'
import { isTable, isWriteAheadLog } from './level-format.ts'
import { type LevelReader, levelReader } from './level-reader.ts'
import { plain } from './level-store.ts'

/** Awaited between two runs of entries. If it resolves to false, the iteration ends as if the store had no more entries. */
type Pace = () => Promise<boolean>

const RUN_LENGTH_MAX = 500
const RUN_BYTES_MAX = 1 << 20

const refuseWrite = async (): Promise<E.Either<StoreFailure, never>> => E.left({ _tag: 'StoreUnavailable' })

const readFailure = (cause: unknown): StoreFailure =>
  cause instanceof RangeError ? { _tag: 'StoreDamaged', cause } : storeFailure(cause)

const storeOf = (read: LevelReader, pace: Pace | undefined): KeyValueStore => ({
  batch: refuseWrite,
  get: (key) =>
    tryAsync(async () => {
      const [entry] = read(key, Uint8Array.of(...key, 0))
      return entry && plain(entry.value)
    }, readFailure),
  iterate: ({ from, to, reverse = false, limit = Infinity }, visit) =>
    tryAsync(async () => {
      const run: StoreEntry[] = []
      let [count, bytes] = [0, 0]
      for (const { key, value } of reverse ? [...read(from, to)].reverse() : read(from, to)) {
        if (count++ === limit) break
        run.push({ key: plain(key), value: plain(value) })
        bytes += value.length
        if (run.length < RUN_LENGTH_MAX && bytes < RUN_BYTES_MAX) continue
        bytes = 0
        if (visit(run.splice(0)) === false || (await pace?.()) === false) return
        await nextTurn()
      }
      if (run.length > 0) visit(run)
    }, readFailure),
  close: async () => E.right(undefined),
})

/** Whether Linux lists a lock on the file. Trying to take the lock would disturb the log's owner and other readers. */
const isLocked = async (path: string): Promise<boolean> => {
  try {
    const { dev, ino } = await stat(path, { bigint: true })
    const device = [(dev >> 8n) & 0xfffn, (dev & 0xffn) | ((dev >> 12n) & 0xfff00n)]
    const id = [...device.map((number) => number.toString(16).padStart(2, '0')), ino].join(':')
    return (await readFile('/proc/locks', 'latin1')).includes(` ${id} `)
  } catch {
    // On other systems, `open` notices an owner only by its writes.
    return false
  }
}

/**
 * Reads the files of `levelDisk(directory)`, and never changes, creates or locks one. The cells are those from the moment of `open`, so an
 * owner that starts later does not make the log look rolled back. With `mayBeOpen`, it also reads a log whose owner is between two
 * writes; a compaction can then look like damage.
 */
export const readOnlyDisk = (directory: string, pace?: Pace, mayBeOpen = false): Disk => {
  const location = resolve(directory, 'log')
  const head = headFile(resolve(directory, 'head'))
  const look = async () => ({
    copy: copiedHeadCell(directory),
    cell: await head.read(),
    names: await namesIn(location),
  })
  let opened: Awaited<ReturnType<typeof look>> | undefined

  const open = async (): Promise<E.Either<StoreFailure, KeyValueStore>> => {
    opened = await look()
    const { names } = opened
    if (!names.some((name) => name === 'CURRENT' || isTable(name) || isWriteAheadLog(name)))
      return E.left({ _tag: 'StoreMissing' })
    const reader = await tryAsync(() => levelReader(location, names), readFailure)
    if (
      JSON.stringify(opened) !== JSON.stringify(await look()) ||
      (!mayBeOpen && (await isLocked(join(location, 'LOCK'))))
    )
      return E.left({ _tag: 'StoreLocked' })
    return E.isLeft(reader) ? reader : E.right(storeOf(reader.right, pace))
  }

  return {
    open: () => open().catch((cause: unknown) => E.left(storeFailure(cause))),
    nvram: {
      read: async () => (opened === undefined ? head.read() : opened.cell),
      readCopy: () => (opened === undefined ? copiedHeadCell(directory) : opened.copy),
      write: refuseWrite,
    },
  }
}
