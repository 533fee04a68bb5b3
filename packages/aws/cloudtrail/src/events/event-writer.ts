import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { StateLog } from '@hsmlab/event-store'
import type { HasClock, HasLogger } from '@hsmlab/ports'
import { withCallTimes } from './call-times.ts'
import type { HasCompression } from './compression.ts'
import type { Batch } from './event-fold.ts'

/** The records of one call, and its time in microseconds of the Region's time. */
type Call = Readonly<{ lines: ReadonlyArray<string>; atMicros: number }>

type PendingCall = Readonly<{
  call: Call
  /** Called when the lines are on the disk, or when a write has failed. */
  done?: () => void
  /** Called when the lines are on the disk, or have been dropped. */
  written?: (() => void) | undefined
}>

/** `since`: when writes to the log began to fail, in microseconds of the machine's clock. */
export type DroppedCalls = Readonly<{ calls: number; since: number }>

export interface EventWriter {
  /**
   * Queues the lines of one call. With `isUrgent`, they are written at once, and the promise resolves when they are on the disk. Otherwise
   * they are written within 100 ms. `written` is called after the write, however long a full disk has delayed it.
   */
  readonly add: (call: Call, isUrgent: boolean, written?: () => void) => Promise<void> | void
  /** Writes lines as a separate batch, with the time `atMicros` unless the log has a later batch. Returns whether the write succeeded. */
  readonly write: (lines: ReadonlyArray<string>, atMicros?: number) => Promise<boolean>
  /** Whether lines wait in memory because their write has failed. */
  readonly isFailing: () => boolean
  /** Flushes the queued lines. */
  readonly close: () => Promise<void>
}

/** Short enough that the records of read-only calls reach the disk within 100 ms. */
const WAIT_MILLIS = 75
/** A log record holds 1 MiB, and a character needs at most three bytes. No line is longer than this. */
const BATCH_CHARACTERS = 300_000
/** The maximum number of calls that are queued in memory while the disk is full. */
const WAITING_MAX = 100_000
const RETRY_MILLIS = 1000

/** Writes call records to their log in batches. */
export const eventWriter = (
  { clock, logger, compression }: HasClock & HasLogger & HasCompression,
  log: Pick<StateLog<undefined, Batch>, 'submit'>,
  /** Reports the calls that were dropped while writes failed. It is called once a write succeeds again. */
  onDropped: (dropped: DroppedCalls) => Promise<unknown>,
): EventWriter => {
  let waiting: PendingCall[] = []
  let isRunning = false
  let running: Promise<void> = Promise.resolve()
  let cancel: (() => void) | undefined
  let isClosed = false
  let dropped: DroppedCalls | undefined

  const write = async (
    lines: ReadonlyArray<string>,
    at?: number,
    times: ReadonlyArray<number> = [],
  ): Promise<boolean> => {
    const packed = withCallTimes(await compression.gzip(utf8Bytes(lines.join('\n'))), times)
    return E.isRight(
      await log.submit(() => E.right({ events: [{ lines: packed }], reply: undefined, at, isLastChance: isClosed })),
    )
  }

  const takeBatch = (): ReadonlyArray<PendingCall> => {
    let [taken, size] = [0, 0]
    for (const { call } of waiting) {
      size += call.lines.reduce((sum, line) => sum + line.length, 0)
      if (taken > 0 && size > BATCH_CHARACTERS) break
      taken += 1
    }
    return waiting.splice(0, taken)
  }

  /** Writes batches in sequence while a caller is waiting for one. Returns the delay before the next write. */
  const writeAll = async (): Promise<number> => {
    do {
      const taken = takeBatch()
      const lines = taken.flatMap(({ call }) => call.lines)
      const times = taken.flatMap(({ call }) => call.lines.map(() => call.atMicros))
      const isWritten = lines.length === 0 || (await write(lines, undefined, times))
      for (const { done } of taken) done?.()
      if (!isWritten) {
        // The write failed, so release all waiting callers, also those later in the queue.
        for (const { done } of waiting) done?.()
        const lost = Math.max(0, waiting.length - WAITING_MAX)
        dropped = { calls: (dropped?.calls ?? 0) + lost, since: dropped?.since ?? clock.wallMicros() }
        for (const { written } of waiting.splice(0, lost)) written?.()
        waiting = [...taken, ...waiting].flatMap(({ call, written }) =>
          call.lines.length === 0 && written === undefined ? [] : { call, written },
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
    // An urgent call may have been queued during the last write.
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
    isFailing: () => dropped !== undefined,
    add: (call, isUrgent, written) => {
      if (isUrgent) {
        return new Promise((done) => {
          waiting.push({ call, done, written })
          begin()
        })
      }
      waiting.push({ call, written })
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
