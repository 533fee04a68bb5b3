import * as E from 'fp-ts/lib/Either.js'
import type { UseCounter } from '@hsmlab/client'
import { countText, mutex } from '@hsmlab/event-sourcing'
import {
  describeOpenFailure,
  type LogTrouble,
  mayPass,
  type OpenFailure,
  type RecordUnreadable,
} from '@hsmlab/event-store'
import type { LogProblem } from '@hsmlab/protocol/local'
import { KEY_USES_LOG, RECORDING_BEGAN, type UseEvent } from './events.ts'
import { usesLossText } from './loss-text.ts'
import { type DroppedUses, openCounts } from './open-counts.ts'
import { openUseLog, type UseLog, type UseLogEnv } from './open-use-log.ts'

/** Counts key uses and writes them to disk. Log failures never affect a program: the counts wait in memory until the log works again. */
export interface KeyUses {
  readonly counter: UseCounter
  /** Writes the pending counts, if the log is writable. */
  readonly flush: () => Promise<void>
  /** Returns the log, or the reason why it is not open. */
  readonly log: () => E.Either<OpenFailure | RecordUnreadable, Pick<UseLog, 'store'>>
  /** Lists the log's past losses and current failures. */
  readonly problems: () => ReadonlyArray<LogProblem>
  readonly close: () => Promise<void>
}

/** Events to append, starting at position `from`. */
type Batch = Readonly<{ from: number; events: ReadonlyArray<UseEvent>; at?: number }>

const RETRY_MILLIS = 2000

const troubleProblem = ({ kind, cause }: LogTrouble): LogProblem => {
  const [log, why] = [KEY_USES_LOG, describeOpenFailure(cause, KEY_USES_LOG)]
  if (kind === 'history-damaged')
    return { log, kind, message: `${why} To keep the intact records: hsmlab repair ${log} --stop` }
  const message = `Uses of keys cannot be written, and wait in memory. ${why}`
  return { log, kind: cause._tag === 'StoreFull' ? 'disk-full' : kind, message }
}

const lossOf = ({ uses, fromMicros }: DroppedUses, toMicros: number): UseEvent => {
  const why = `The log could not be written, and ${countText(uses, 'use')} found no room in memory.`
  return { type: 'UsesLost', why, records: 0, fromMicros, toMicros, keptIn: '' }
}

/** Opens the log of key uses and starts counting. This never fails: opening is retried, and `problems` reports the error. */
export const openKeyUses = async (env: UseLogEnv, macKey: Uint8Array): Promise<KeyUses> => {
  const { clock, logger } = env
  const startedAt = clock.wallMicros()
  const inTurn = mutex()
  const counts = openCounts(clock, () => void flush())
  let opened = await openUseLog(env, macKey)
  /** The last failed write. It may have reached the disk anyway, and must not be counted twice. */
  let unconfirmed: Batch | undefined
  let cancelRetry: (() => void) | undefined
  let isClosed = false

  const write = async (log: UseLog, batch: Batch): Promise<boolean> => {
    const { from, events, at } = batch
    const isWritten =
      log.store.durableHead().revision > from ||
      E.isRight(await log.submit(() => E.right({ events, reply: undefined, at })))
    unconfirmed = isWritten ? undefined : batch
    return isWritten
  }

  const writeAll = async (log: UseLog): Promise<boolean> => {
    if (unconfirmed !== undefined && !(await write(log, unconfirmed))) return false
    const beginning = { from: log.store.durableHead().revision, events: [RECORDING_BEGAN], at: startedAt }
    if (!log.state().hasBegun && !(await write(log, beginning))) return false
    const taken = counts.take()
    const events = taken.counts.map((count): UseEvent => ({ type: 'KeyUsed', ...count }))
    for (const miss of taken.misses) events.push({ type: 'KeyNotFound', ...miss })
    for (const request of taken.requests) events.push({ type: 'RequestMade', ...request })
    if (taken.dropped !== undefined) events.push(lossOf(taken.dropped, clock.wallMicros()))
    return events.length === 0 || write(log, { from: log.store.durableHead().revision, events })
  }

  /** After a failed write the log reopens itself, but only seconds later. A shutdown or a reader does not wait for that. */
  const needsOpening = async (): Promise<boolean> =>
    E.isLeft(opened) ? mayPass(opened.left) : !(await opened.right.settled())

  /** Returns false if counts may still be unwritten. */
  const attempt = async (): Promise<boolean> => {
    cancelRetry?.()
    if (await needsOpening()) {
      if (E.isRight(opened)) await opened.right.close()
      opened = await openUseLog(env, macKey)
    }
    if (E.isRight(opened) && (await writeAll(opened.right))) return true
    if (E.isRight(opened) || mayPass(opened.left)) cancelRetry = clock.after(RETRY_MILLIS, () => void flush())
    return false
  }

  const flush = (): Promise<void> =>
    inTurn(async () => {
      if (!isClosed) await attempt()
    })

  const trouble = (): LogTrouble | undefined =>
    E.isRight(opened)
      ? opened.right.trouble()
      : { kind: mayPass(opened.left) ? 'not-writable' : 'damaged', cause: opened.left }

  await flush()
  return {
    counter: counts,
    flush,
    log: () => opened,
    problems: () => {
      const now = trouble()
      // If the log is not open, its losses are unknown, and `now` reports why.
      const losses = E.isRight(opened) ? opened.right.state().losses : []
      return [
        ...(now === undefined ? [] : [troubleProblem(now)]),
        ...losses.map((loss): LogProblem => ({
          log: KEY_USES_LOG,
          kind: 'history-damaged',
          message: usesLossText(loss),
        })),
      ]
    },
    close: () =>
      inTurn(async () => {
        if (isClosed) return
        isClosed = true
        await attempt()
        cancelRetry?.()
        const left = counts.take()
        const lost = left.counts.length + left.requests.length + (unconfirmed?.events.length ?? 0)
        if (lost > 0) logger.log('error', 'uses of keys could not be written before the stop', { counts: lost })
        if (E.isRight(opened)) await opened.right.close()
      }),
  }
}
