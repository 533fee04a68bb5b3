/**
 * Merges logs by time, with one batch of each log in memory.
 *
 * Sorting would need all events at once, and a clock that was set back would reorder a log. The merge compares only the next event of each
 * log, so every log keeps its own order.
 */

import type { Pace } from '../logs/log-source.ts'

/** A log's reader. `take` returns the items that `read` has collected since the last call. */
export type PacedLog<Item> = Readonly<{ read: (pace: Pace) => Promise<void>; take: () => Iterator<Item> }>

type Timed = Readonly<{ atMicros: number }>

/** Turns a read that pushes its records into one that is pulled. `next` gives `undefined` after the last batch. */
const batchesOf = <Item>({ read, take }: PacedLog<Item>) => {
  let reading: Promise<void> | undefined
  let [hasEnded, isStopped] = [false, false]
  let paused: () => void
  let resume: ((goesOn: boolean) => void) | undefined
  const pace: Pace = () =>
    new Promise((resolve) => {
      resume = resolve
      if (isStopped) resolve(false)
      paused()
    })
  const end = (): void => {
    hasEnded = true
    paused()
  }
  return {
    next: async (): Promise<Iterator<Item> | undefined> => {
      if (hasEnded) return undefined
      await new Promise<void>((resolve) => {
        paused = resolve
        if (reading === undefined) void (reading = read(pace)).then(end, end)
        else resume?.(true)
      })
      return take()
    },
    /** Rejects if the read has thrown. */
    stop: async (): Promise<void> => {
      isStopped = true
      resume?.(false)
      await reading
    },
  }
}

/** The output is also flushed after this many items, because a batch of AWS calls is very long. */
const FLUSH_ITEMS = 1000

/** Passes the items of all logs to `emit`. `flush` is awaited before each read and at the end; `false` ends the merge. */
export const mergeLogs = async <Item extends Timed>(
  logs: ReadonlyArray<PacedLog<Item>>,
  emit: (item: Item) => void,
  flush: Pace,
): Promise<void> => {
  const cursors = logs.map((log) => ({
    batches: batchesOf(log),
    items: undefined as Iterator<Item> | undefined,
    head: undefined as Item | undefined,
  }))
  type Cursor = (typeof cursors)[number]
  const advance = (cursor: Cursor): boolean =>
    (cursor.head = cursor.items?.next().value as Item | undefined) !== undefined
  const refill = async (cursor: Cursor): Promise<void> => {
    do cursor.items = await cursor.batches.next()
    while (cursor.items !== undefined && !advance(cursor))
  }
  const timeOf = (cursor: Cursor | undefined): number => cursor?.head?.atMicros ?? Infinity
  try {
    await Promise.all(cursors.map(refill))
    for (let count = 1; ; count += 1) {
      let first: Cursor | undefined
      for (const cursor of cursors) if (timeOf(cursor) < timeOf(first)) first = cursor
      if (first?.head === undefined) return void (await flush())
      emit(first.head)
      const hasNext = advance(first)
      if ((!hasNext || count % FLUSH_ITEMS === 0) && !(await flush())) return
      if (!hasNext) await refill(first)
    }
  } finally {
    await Promise.all(cursors.map(({ batches }) => batches.stop()))
  }
}
