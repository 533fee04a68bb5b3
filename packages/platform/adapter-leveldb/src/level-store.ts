import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Level } from 'level'
import { needsSync } from '@hsmlab/adapter-node/system'
import { tryAsync } from '@hsmlab/base'
import type { KeyRange, KeyValueStore, StoreEntry } from '@hsmlab/ports'
import { storeFailure } from './failure.ts'

export type Database = Level<Uint8Array, Uint8Array>

/** A reader verifies and decodes a run in one step, which must take only a few milliseconds. */
const RUN_LENGTH_MAX = 500
const RUN_BYTES_MAX = 1 << 18
/** A large batch, such as the restore of an HSM, gives other work a turn after this many operations. */
const OPERATIONS_PER_TURN = 1000

/** LevelDB returns Node's Buffers, whose `slice` does not copy. Users of the port expect plain byte arrays. */
export const plain = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)

const entryOf = ([key, value]: readonly [Uint8Array, Uint8Array]): StoreEntry => ({
  key: plain(key),
  value: plain(value),
})

/** Reads entries in batches, and prefetches the next batch while `visit` processes the current one. */
const iterate = async (
  database: Database,
  { from, to, reverse = false, limit = -1 }: KeyRange,
  visit: (entries: ReadonlyArray<StoreEntry>) => boolean | void,
): Promise<void> => {
  await using iterator = database.iterator({ gte: from, lt: to, reverse, limit, highWaterMarkBytes: RUN_BYTES_MAX })
  let next = iterator.nextv(RUN_LENGTH_MAX)
  for (let run = await next; run.length > 0; run = await next) {
    next = iterator.nextv(RUN_LENGTH_MAX)
    if (visit(run.map(entryOf)) === false) {
      await next
      return
    }
  }
}

/** A chained batch is atomic too. Unlike an array, it can be filled over several turns of the event loop. */
const writeBatch = async (database: Database, operations: Parameters<KeyValueStore['batch']>[0]): Promise<void> => {
  const batch = database.batch()
  for (const [index, operation] of operations.entries()) {
    if (index > 0 && index % OPERATIONS_PER_TURN === 0) await nextTurn()
    if (operation.type === 'put') batch.put(operation.key, operation.value)
    else batch.del(operation.key)
  }
  await batch.write({ sync: needsSync() })
}

/** Wraps an open LevelDB as a `KeyValueStore`. `close` also calls `release`. */
export const levelStore = (database: Database, release: () => Promise<void>): KeyValueStore => ({
  batch: (operations) => tryAsync(() => writeBatch(database, operations), storeFailure),
  get: (key) =>
    tryAsync(async () => {
      const value: Uint8Array | undefined = await database.get(key)
      return value && plain(value)
    }, storeFailure),
  iterate: (range, visit) => tryAsync(() => iterate(database, range, visit), storeFailure),
  close: () =>
    tryAsync(async () => {
      try {
        await database.close()
      } finally {
        await release()
      }
    }, storeFailure),
})
