/**
 * Writes the log of key uses. A write for each signature would be too slow, so counts wait in memory, and a kill loses them. Two rules keep
 * the audit true:
 *
 * 1. A read in the clear is stored before its answer leaves. If that fails, the read fails.
 * 2. A marker exists while counts may be in memory. A start that finds the marker records a gap.
 */

import * as E from 'fp-ts/lib/Either.js'
import { countText, mutex } from '@hsmlab/base'
import type { UseCounter } from '@hsmlab/client'
import {
  describeOpenFailure,
  type LogTrouble,
  mayPass,
  type OpenFailure,
  type RecordUnreadable,
} from '@hsmlab/event-store'
import type { LogProblem } from '@hsmlab/operator-api'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { inTime, type RunMarker } from '@hsmlab/ports'
import { KEY_USES_LOG, RECORDING_BEGAN, type UseEvent } from './events.ts'
import { usesLossText } from './loss-text.ts'
import { type DroppedUses, openCounts } from './open-counts.ts'
import { openUseLog, type UseLog, type UseLogEnv } from './open-use-log.ts'

/** Counts key uses and writes them to disk. While the log fails, counts wait in memory, and only reads in the clear are affected. */
export interface KeyUses {
  readonly counter: UseCounter
  /** Writes the pending counts, and resolves to false if the log is not writable. */
  readonly flush: () => Promise<boolean>
  /** Returns the log, or the reason why it is not open. */
  readonly log: () => E.Either<OpenFailure | RecordUnreadable, Pick<UseLog, 'store'>>
  /** Lists the log's past losses and current failures. */
  readonly problems: () => ReadonlyArray<LogProblem>
  readonly close: () => Promise<void>
}

/** Events to append, starting at position `from`. */
type Batch = Readonly<{ from: number; events: ReadonlyArray<UseEvent>; at?: number }>

/** A read in the clear whose answer waits for its record. */
type Disclosure = { readonly event: UseEvent; isStored: boolean }

const RETRY_MILLIS = 2000
/** A read in the clear fails if its record is not stored in this time. A late write can still record the failed read. */
export const DISCLOSURE_MILLIS_MAX = 10_000

const notStored = (trouble: LogTrouble | undefined): Rejection =>
  rejection(
    'CKR_DEVICE_ERROR',
    `The key's value is withheld, because the client proxy cannot record the read. ${trouble === undefined ? 'Its disk fails or is too slow.' : describeOpenFailure(trouble.cause, KEY_USES_LOG)}`,
    'Make room on its disk, or end the disk fault, and read the key again.',
  )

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

/** The time up to which all counts are stored. A repair adds its record later, so that record's time says nothing about counts. */
const countedUntil = (log: UseLog): number => (log.state().losses.at(-1)?.atMicros === log.lastAt() ? 0 : log.lastAt())

/** Opens the log of key uses and starts counting. This never fails: opening is retried, and `problems` reports the error. */
export const openKeyUses = async (env: UseLogEnv, macKey: Uint8Array, marker?: RunMarker): Promise<KeyUses> => {
  const { clock, logger } = env
  const startedAt = clock.wallMicros()
  const inTurn = mutex()
  const counts = openCounts(clock, () => void flush())
  let opened = await openUseLog(env, macKey)
  /** The last failed write. It may have reached the disk anyway, and must not be counted twice. */
  let unconfirmed: Batch | undefined
  let cancelRetry: (() => void) | undefined
  let isClosed = false
  let unrecordedStop = marker?.leftSinceMicros
  const disclosures = new Set<Disclosure>()

  const write = async (log: UseLog, batch: Batch): Promise<boolean> => {
    const { from, events, at } = batch
    const isWritten =
      log.store.durableHead().revision > from ||
      E.isRight(await log.submit(() => E.right({ events, reply: undefined, at, isLastChance: isClosed })))
    unconfirmed = isWritten ? undefined : batch
    return isWritten
  }

  const append = async (log: UseLog, events: ReadonlyArray<UseEvent>, at: number): Promise<boolean> =>
    events.length === 0 || write(log, { from: log.store.durableHead().revision, events, at })

  const writeStart = (log: UseLog): Promise<boolean> => {
    const events = log.state().hasBegun ? [] : [RECORDING_BEGAN]
    if (unrecordedStop !== undefined)
      events.push({ type: 'StoppedUncleanly', fromMicros: Math.max(unrecordedStop, countedUntil(log)) })
    unrecordedStop = undefined
    return append(log, events, startedAt)
  }

  const writeAll = async (log: UseLog): Promise<boolean> => {
    if (unconfirmed !== undefined && !(await write(log, unconfirmed))) return false
    if (!(await writeStart(log))) return false
    const [taken, waiting, at] = [counts.take(), [...disclosures], clock.wallMicros()]
    disclosures.clear()
    const events = taken.counts.map((count): UseEvent => ({ type: 'KeyUsed', ...count }))
    for (const miss of taken.misses) events.push({ type: 'KeyNotFound', ...miss })
    for (const request of taken.requests) events.push({ type: 'RequestMade', ...request })
    if (taken.dropped !== undefined) events.push(lossOf(taken.dropped, at))
    const isWritten = await append(log, [...events, ...waiting.map(({ event }) => event)], at)
    for (const each of waiting) each.isStored = isWritten
    // These reads fail, so the retry must not record them.
    unconfirmed &&= { ...unconfirmed, events }
    return isWritten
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
    await marker?.set(startedAt)
    if (E.isRight(opened) && (await writeAll(opened.right))) return true
    if (E.isRight(opened) || mayPass(opened.left)) cancelRetry = clock.after(RETRY_MILLIS, () => void flush())
    return false
  }

  const flush = (): Promise<boolean> => inTurn(async () => !isClosed && attempt())

  const trouble = (): LogTrouble | undefined =>
    E.isRight(opened)
      ? opened.right.trouble()
      : { kind: mayPass(opened.left) ? 'not-writable' : 'damaged', cause: opened.left }

  const disclose: UseCounter['disclose'] = async (who, handle) => {
    const now = clock.wallMicros()
    const read = { ...who, operation: 'read in the clear', handle, firstMicros: now, lastMicros: now, count: 1 }
    const disclosure: Disclosure = { event: { type: 'RequestMade', ...read }, isStored: false }
    disclosures.add(disclosure)
    // Reads that arrive during a write share the next one.
    const written = inTurn(async () => !isClosed && disclosures.has(disclosure) && attempt())
    await inTime(clock, DISCLOSURE_MILLIS_MAX, written)
    disclosures.delete(disclosure)
    return disclosure.isStored ? undefined : notStored(trouble())
  }

  await flush()
  return {
    counter: { ...counts, disclose },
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
        const lost = left.counts.length + left.misses.length + left.requests.length + (unconfirmed?.events.length ?? 0)
        if (lost > 0) logger.log('error', 'uses of keys could not be written before the stop', { counts: lost })
        else if (unrecordedStop === undefined) await marker?.remove()
        if (E.isRight(opened)) await opened.right.close()
      }),
  }
}
