import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { StateLog } from '@hsmlab/event-store'
import type { HasClock, HasLogger } from '@hsmlab/ports'
import type { HasCompression } from './compression.ts'
import type { Batch } from './event-fold.ts'

type Waiting = Readonly<{
  lines: ReadonlyArray<string>
  /** Told when the lines are on the disk, or cannot be written now. */
  done?: () => void
  /** Told when they are on the disk, or given up. */
  written?: (() => void) | undefined
}>

/** `since`: when the log first took nothing, in microseconds of the machine's clock. */
export type Dropped = Readonly<{ calls: number; since: number }>

export interface EventWriter {
  /**
   * Takes the lines of one call. `isUrgent`: writes them at once; the promise resolves when they are on the disk. Otherwise
   * they are there within 100 ms. `written` is called when they are, however long a full disk has kept them waiting.
   */
  readonly add: (lines: ReadonlyArray<string>, isUrgent: boolean, written?: () => void) => Promise<void> | void
  /** Writes lines as a batch of their own, with the time `atMicros` if no later batch is there. Answers whether the log took them. */
  readonly write: (lines: ReadonlyArray<string>, atMicros?: number) => Promise<boolean>
  /** Writes what waits. */
  readonly close: () => Promise<void>
}

/** So that reads are on the disk within 100 ms. */
const WAIT_MILLIS = 75
/** Three bytes each at most: one record of a log takes 1 MiB. No line is longer. */
const BATCH_CHARACTERS = 300_000
/** While the log takes nothing, because the disk is full, so many calls wait in memory. */
const WAITING_MAX = 100_000
const RETRY_MILLIS = 1000

/** Writes records of calls to their log, many at a time. */
export const eventWriter = (
  { clock, logger, compression }: HasClock & HasLogger & HasCompression,
  log: Pick<StateLog<undefined, Batch>, 'submit'>,
  /** Told of calls that were dropped while the log took nothing, once it takes some again. */
  onDropped: (dropped: Dropped) => Promise<unknown>,
): EventWriter => {
  let waiting: Waiting[] = []
  let isRunning = false
  let running: Promise<void> = Promise.resolve()
  let cancel: (() => void) | undefined
  let isClosed = false
  let dropped: Dropped | undefined

  const write: EventWriter['write'] = async (lines, at) => {
    const packed = await compression.gzip(utf8Bytes(lines.join('\n')))
    return E.isRight(await log.submit(() => E.right({ events: [{ lines: packed }], reply: undefined, at })))
  }

  const takeBatch = (): ReadonlyArray<Waiting> => {
    let [taken, size] = [0, 0]
    for (const { lines } of waiting) {
      size += lines.reduce((sum, line) => sum + line.length, 0)
      if (taken > 0 && size > BATCH_CHARACTERS) break
      taken += 1
    }
    return waiting.splice(0, taken)
  }

  /** Writes one batch after the other, as long as somebody waits for one. Answers when to go on. */
  const writeAll = async (): Promise<number> => {
    do {
      const taken = takeBatch()
      const lines = taken.flatMap((each) => each.lines)
      const isWritten = lines.length === 0 || (await write(lines))
      for (const { done } of taken) done?.()
      if (!isWritten) {
        // Nobody waits for a disk that takes nothing, however far back the lines are.
        for (const { done } of waiting) done?.()
        const lost = Math.max(0, waiting.length - WAITING_MAX)
        dropped = { calls: (dropped?.calls ?? 0) + lost, since: dropped?.since ?? clock.wallMicros() }
        for (const { written } of waiting.splice(0, lost)) written?.()
        waiting = [...taken, ...waiting].flatMap((each) =>
          each.lines.length === 0 && each.written === undefined ? [] : { lines: each.lines, written: each.written },
        )
        logger.log('error', 'CloudTrail: events cannot be written, trying again', { waiting: waiting.length, lost })
        return RETRY_MILLIS
      }
      for (const { written } of taken) written?.()
      if (dropped !== undefined && dropped.calls > 0) await onDropped(dropped)
      dropped = undefined
    } while (isAwaited() || (isClosed && waiting.length > 0))
    return WAIT_MILLIS
  }
  const run = async (): Promise<void> => {
    const millis = await writeAll()
    isRunning = false
    // Somebody may have come since the last batch was taken.
    if (isAwaited()) begin()
    else if (waiting.length > 0) later(millis)
  }
  const isAwaited = (): boolean => waiting.some(({ done }) => done !== undefined)
  const begin = (): void => {
    if (isRunning) return
    cancel?.()
    cancel = undefined
    isRunning = true
    running = run()
  }
  const later = (millis: number): void => {
    if (!isClosed) cancel ??= clock.after(millis, begin)
  }

  return {
    write,
    add: (lines, isUrgent, written) => {
      if (isUrgent) {
        return new Promise((done) => {
          waiting.push({ lines, done, written })
          begin()
        })
      }
      waiting.push({ lines, written })
      if (!isRunning) later(WAIT_MILLIS)
      return undefined
    },
    close: async () => {
      await running
      isClosed = true
      begin()
      await running
      cancel?.()
    },
  }
}
