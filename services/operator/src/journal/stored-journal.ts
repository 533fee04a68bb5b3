/**
 * Writes the operator's log without ever making a caller wait for it.
 *
 * A heal must work on a full disk, and a start with a damaged log. So `record` only applies an event to the state in memory and queues it.
 * The log is opened and written in the background, and both are retried. The state is always the fold of the stored and the queued events.
 */

import * as E from 'fp-ts/lib/Either.js'
import { countText, mutex } from '@hsmlab/base'
import type { Fact } from '@hsmlab/event-sourcing'
import { describeOpenFailure, type LogTrouble, mayPass, readStore } from '@hsmlab/event-store'
import {
  HISTORY_ENTRIES_MAX,
  LOG_EVENT_LIMITS,
  type LogOwner,
  type LogProblem,
  OPERATOR_LOG,
} from '@hsmlab/operator-api'
import { type HasClock, type HasLogger, inTime } from '@hsmlab/ports'
import { operatorEventText } from './event-text.ts'
import type { OperatorEvent } from './events.ts'
import { unobservedEnds } from './fault-records.ts'
import type { Journal } from './journal.ts'
import type { OperatorLog, OperatorLogFailure } from './open-operator-log.ts'
import { emptyState, journalFold, type JournalState, reviveState } from './state.ts'

export type StoredJournal = Journal &
  Readonly<{
    owner: LogOwner
    /** The log's past losses and current failure. */
    problems: () => ReadonlyArray<LogProblem>
    /** Writes the queued events. It ends within `WAIT_MILLIS_MAX`, also if the disk hangs. */
    close: () => Promise<void>
  }>

/** When an operator began to accept links, and when the services lost it, on the machine's clock. */
export type SeenOperator = Readonly<{ startMicros: number; seenMicros: number }>

export type JournalDeps = HasClock &
  HasLogger &
  Readonly<{
    open: () => Promise<E.Either<OperatorLogFailure, OperatorLog>>
    /** After a reset, the log continues from its checkpoint, and no start is recorded. */
    isReset: boolean
    /** The previous operator, if any of the services knows it. */
    predecessor?: SeenOperator | undefined
    /** The services start and stop by themselves, as containers do. */
    isApart?: boolean
  }>

type Event = Fact<OperatorEvent>

const RETRY_MILLIS = 2000
const WAIT_MILLIS_MAX = 2000
const QUEUE_MAX = 10_000

const UNWRITTEN = E.left({
  code: 'LogUnavailable',
  message: 'The newest faults and outages cannot be written, and wait in memory. For the cause, see: hsmlab status',
})

const { evolve } = journalFold(HISTORY_ENTRIES_MAX)

/** The events that separate this run from the one in `stored`. */
const startEvents = (
  stored: JournalState,
  toMicros: number,
  { predecessor, ...deps }: JournalDeps,
): ReadonlyArray<OperatorEvent> => {
  const { lastMicros, isRunning, activeFaults } = stored
  const isApart = deps.isApart === true || predecessor !== undefined
  if (lastMicros === 0) return [{ type: 'ObservationBegan', isApart }]
  // An operator that began after the last record was killed before it recorded its start. Its end does not date the earlier one.
  const isSeen =
    isRunning &&
    predecessor !== undefined &&
    predecessor.startMicros <= lastMicros &&
    predecessor.seenMicros > lastMicros
  const fromMicros = Math.min(toMicros, isSeen ? predecessor.seenMicros : lastMicros)
  const isStartUnknown = isRunning && !isSeen
  return [
    ...unobservedEnds(stored, isStartUnknown ? toMicros : fromMicros),
    { type: 'OperatorStarted', fromMicros, toMicros, isApart, ...(isStartUnknown && { isStartUnknown }) },
    ...activeFaults.map(
      ({ id, fault, source }) =>
        ({
          type: 'FaultEnded',
          id,
          fault,
          end: 'restarted',
          toMicros,
          ...(source === 'docker' && { source }),
        }) as const,
    ),
  ]
}

const troubleProblem = ({ kind, cause }: LogTrouble): LogProblem => {
  const [log, why] = [OPERATOR_LOG, describeOpenFailure(cause, OPERATOR_LOG)]
  if (kind === 'history-damaged')
    return { log, kind, message: `${why} To keep the intact records: hsmlab repair ${log} --stop` }
  const message = `Faults and outages cannot be written, and wait in memory. ${why}`
  return { log, kind: cause._tag === 'StoreFull' ? 'disk-full' : kind, message }
}

/** Returns at once, and opens the log in the background. */
export const storedJournal = (deps: JournalDeps): StoredJournal => {
  const { clock, logger, open, isReset } = deps
  const startMicros = clock.wallMicros()
  const inTurn = mutex()
  let opened: E.Either<OperatorLogFailure, OperatorLog> | undefined
  let state = emptyState()
  let queue: Event[] = []
  let dropped: Readonly<{ count: number; fromMicros: number }> | undefined
  /** The length of the log before a failed write. That write may have reached the disk anyway. */
  let unconfirmedAt: number | undefined
  let cancelRetry: (() => void) | undefined
  let [isLoaded, isClosed, count] = [false, false, 0]

  const print = (event: OperatorEvent): void =>
    logger.log(event.type === 'OutageBegan' ? 'warn' : 'info', operatorEventText(event))

  const load = (log: OperatorLog): void => {
    isLoaded = true
    state = reviveState(JSON.parse(JSON.stringify(log.state())))
    const first = isReset && state.lastMicros > 0 ? [] : startEvents(state, startMicros, deps)
    first.filter(({ type }) => type !== 'ObservationBegan').forEach(print)
    queue = [...first.map((event) => ({ at: startMicros, event })), ...queue]
    for (const fact of queue) evolve(state, fact)
  }

  const queueLoss = (): void => {
    if (dropped === undefined || queue.length >= QUEUE_MAX) return
    const why = `The log could not be written, and ${countText(dropped.count, 'event')} found no room in memory.`
    const at = clock.wallMicros()
    const event = { type: 'RecordsLost', why, fromMicros: dropped.fromMicros, toMicros: at, keptIn: '' } as const
    dropped = undefined
    queue.push({ at, event })
    evolve(state, { at, event })
  }

  /** The writes are submitted together, so they share one sync. */
  const writeQueue = async (log: OperatorLog): Promise<boolean> => {
    const length = log.store.durableHead().revision
    queue.splice(0, length - (unconfirmedAt ?? length))
    unconfirmedAt = length
    const writes = queue.map(({ at, event }) =>
      log.submit(() => E.right({ events: [event], reply: undefined, at, isLastChance: isClosed })),
    )
    if ((await Promise.all(writes)).some(E.isLeft)) return false
    queue.splice(0, writes.length)
    unconfirmedAt = undefined
    if (dropped === undefined) return true
    queueLoss()
    return writeQueue(log)
  }

  const attempt = async (): Promise<boolean> => {
    cancelRetry?.()
    // After a failed write the log reopens itself, but only seconds later.
    if (opened === undefined || (E.isLeft(opened) ? mayPass(opened.left) : !(await opened.right.settled()))) {
      if (opened !== undefined && E.isRight(opened)) await opened.right.close()
      opened = await open()
    }
    if (E.isRight(opened) && !isLoaded) load(opened.right)
    if (E.isRight(opened) && (await writeQueue(opened.right))) return true
    if (!isClosed && (E.isRight(opened) || mayPass(opened.left)))
      cancelRetry = clock.after(RETRY_MILLIS, () => void write())
    return false
  }

  let waiting: Promise<boolean> | undefined
  /** Callers share the attempt that has not begun yet, so a hanging disk piles up no work. */
  const write = (): Promise<boolean> =>
    (waiting ??= inTurn(async () => {
      await Promise.resolve()
      waiting = undefined
      return !isClosed && attempt()
    }))

  const flush = async (): Promise<boolean> =>
    (isLoaded && queue.length === 0) || (await inTime(clock, WAIT_MILLIS_MAX, write())) === true

  const length = (): number =>
    opened === undefined || E.isLeft(opened) ? 0 : opened.right.store.durableHead().revision

  const trouble = (): LogTrouble | undefined => {
    if (opened === undefined || E.isRight(opened)) return opened?.right.trouble()
    return { kind: mayPass(opened.left) ? 'not-writable' : 'damaged', cause: opened.left }
  }

  const firstAttempt = write()
  return {
    history: () => state,
    count: () => count,
    loaded: async () => isLoaded || inTime(clock, WAIT_MILLIS_MAX, firstAttempt),
    record: (event, at = clock.wallMicros()) => {
      if (isClosed) return
      count += 1
      print(event)
      evolve(state, { at, event })
      if (queue.length < QUEUE_MAX && dropped === undefined) queue.push({ at, event })
      else dropped = { count: (dropped?.count ?? 0) + 1, fromMicros: dropped?.fromMicros ?? at }
      void write()
    },
    problems: () => {
      const now = trouble()
      const losses = state.losses.map((loss): LogProblem => ({
        log: OPERATOR_LOG,
        kind: 'history-damaged',
        message: operatorEventText(loss),
      }))
      return now === undefined ? losses : [troubleProblem(now), ...losses]
    },
    owner: {
      logs: async ({ cut = false } = {}) => {
        if (cut) await flush()
        return [{ log: OPERATOR_LOG, length: length() }]
      },
      readLog: async (log, from, to, visit) => {
        const isFlushed = await flush()
        if (opened === undefined) return UNWRITTEN
        if (E.isLeft(opened))
          return E.left({ code: opened.left._tag, message: describeOpenFailure(opened.left, OPERATOR_LOG) })
        const read = await readStore(log, opened.right.store, from, to, visit, LOG_EVENT_LIMITS)
        return isFlushed || E.isLeft(read) ? read : UNWRITTEN
      },
      // No service decides by this log, so there is no live state to compare.
      liveState: async () => E.right({ length: length(), state: 'null' }),
    },
    close: async () => {
      if (isClosed) return
      isClosed = true
      const closing = inTurn(async () => {
        if (queue.length > 0) await attempt()
        cancelRetry?.()
        if (opened !== undefined && E.isRight(opened)) await opened.right.close()
      })
      await inTime(clock, WAIT_MILLIS_MAX, closing)
      if (queue.length > 0)
        logger.log('error', 'faults and outages could not be written before the stop', { events: queue.length })
    },
  }
}
