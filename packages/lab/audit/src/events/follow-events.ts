/**
 * Follows the logs by polling their lengths. The feed on NATS has only the HSMs' logs, and may lose records; the logs themselves lose none.
 *
 * Each poll also yields the situation: which logs exist, which of them run, and the number of resets. While the situation stays the same, only
 * logs that have grown are read. After a change, all logs are read and compared with their last known record.
 */

import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import {
  connectControl,
  type ControlClient,
  type InstanceAddress,
  NOT_RUNNING,
  withControl,
} from '@hsmlab/adapter-node/local'
import type { AsyncResult, LogOffer, Problem } from '@hsmlab/operator-api'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs } from '../logs/log-source.ts'
import { askResetRecord } from '../open/instance-resets.ts'
import { withAllLogs } from '../open/with-logs.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { resetCount } from './check-cursor.ts'
import { isRefusal } from './cursor.ts'
import type { EventOutput, EventReader } from './event-reader.ts'
import { lastEvents } from './last-events.ts'
import { lossNotes, unreadText } from './list-events.ts'
import { openReader } from './resuming-reader.ts'
import { type EventFilter, isResuming } from './selection.ts'

export const POLL_MILLIS = 250
/** Reading the key uses makes a client proxy write its counts early, so they are polled only as often as it writes them anyway. */
const POLLS_PER_USES = 8
const SILENCE_MILLIS = 5000
/** The polls report these logs. A paused service still holds the lock of its folder. */
export const isUnreachable = ({ code }: Problem): boolean => code === 'ServiceAway' || code === 'StoreLocked'

export type Poll = Readonly<{ offers: ReadonlyArray<LogOffer>; resets: number }>

/** The access to an instance. `poll` fails while the instance is unreachable, and at least once after it has restarted. */
export interface FollowedInstance {
  readonly poll: () => AsyncResult<Poll>
  readonly withLogs: <A>(use: (logs: Logs) => AsyncResult<A>) => AsyncResult<A>
}

/** `resets` needs no service but the operator. */
export type ConnectedInstance = FollowedInstance & Readonly<{ resets: () => AsyncResult<number>; close: () => void }>

const situationOf = ({ offers, resets }: Poll): string =>
  `${resets} ${offers
    .map(({ log, is }) => `${log} ${is}`)
    .sort()
    .join()}`

/** The messages for the change from one poll to the next. */
const changeNotes = (before: Poll | undefined, now: Poll, { isSelected }: EventReader): ReadonlyArray<string> => {
  const logsOf = (poll: Poll | undefined, state: LogOffer['is']): ReadonlyArray<string> =>
    poll?.offers.flatMap(({ log, is }) => (is === state && isSelected(log) ? log : [])) ?? []
  const [wasAway, isAway] = [logsOf(before, 'away'), logsOf(now, 'away')]
  const hasVanished = ({ log, is }: LogOffer): boolean =>
    is !== 'away' && isAway.length === 0 && isSelected(log) && !now.offers.some((offer) => offer.log === log)
  const changes = {
    'Unreachable logs, whose events follow when they are back': isAway.filter((log) => !wasAway.includes(log)),
    'Logs that are reachable again': wasAway.filter((log) => !isAway.includes(log)),
    'Logs whose HSM has stopped': logsOf(now, 'stored').filter((log) => logsOf(before, undefined).includes(log)),
    'Logs that no longer exist': before?.offers.filter(hasVanished).map(({ log }) => log) ?? [],
  }
  return [
    ...(before !== undefined && before.resets !== now.resets
      ? ['The instance was reset. The last events before the reset may be missing.']
      : []),
    ...Object.entries(changes).flatMap(([title, logs]) => (logs.length === 0 ? [] : `${title}: ${logs.join(', ')}`)),
  ]
}

/**
 * Returns a function that polls once, and lists the new events. Its result has the logs that cannot be read now. With `isThorough`, it also
 * makes the services write the records that they have buffered.
 */
export const eventFollower = (
  { poll, withLogs }: FollowedInstance,
  reader: EventReader,
  note: EventOutput['note'],
): ((isThorough?: boolean) => AsyncResult<ReadonlyArray<BrokenLog>>) => {
  let last: Poll | undefined
  let [polls, mustReadAll] = [0, true]
  /** The codes of the polls that have failed since the last success. */
  const causes = new Set<string>()
  const failures = new Map<string, number>()

  let broken: ReadonlyArray<BrokenLog> = []

  const read = async (isUnchanged: boolean): AsyncResult<ReadonlyArray<BrokenLog>> => {
    const result = await withLogs((logs) => reader.read(logs, isUnchanged))
    const problems = E.isLeft(result)
      ? [result.left.message]
      : result.right.filter((each) => !isUnreachable(each)).map(unreadText)
    if (!isUnchanged) for (const text of failures.keys()) if (!problems.includes(text)) failures.delete(text)
    for (const text of problems) failures.set(text, (failures.get(text) ?? 0) + 1)
    // A read also fails when a reset or a start overtakes it, so a failure is reported only if it repeats.
    for (const text of problems) if (failures.get(text) === 2) note(text)
    mustReadAll = E.isLeft(result) || problems.some((text) => failures.get(text) === 1)
    if (E.isLeft(result)) return result
    const unread = isUnchanged ? broken.filter(({ log }) => !result.right.some((each) => each.log === log)) : []
    return E.right((broken = [...unread, ...result.right]))
  }

  const hasGrown = ({ log, length, is }: LogOffer): boolean =>
    is === undefined && (reader.lengthOf(log) ?? length) !== length && (!isUsesLog(log) || polls % POLLS_PER_USES === 0)

  return async (isThorough = false) => {
    const polled = await poll()
    polls += 1
    if (E.isLeft(polled)) {
      const { code, message } = polled.left
      // After a stop, the last events are in the data folder.
      if (causes.size === 0) void (await read(false))
      // A later cause, such as a refused token, may need the user's action.
      if (!causes.has(code))
        note(`The instance is unreachable, and its events follow when it is back. Cause: ${message}`)
      causes.add(code)
      mustReadAll = true
      return polled
    }
    const now = polled.right
    if (causes.size > 0) note('The instance is reachable again.')
    const isSame = last !== undefined && situationOf(last) === situationOf(now)
    if (!isSame) for (const text of changeNotes(last, now, reader)) note(text)
    last = now
    causes.clear()
    // No poll shows that a paused service has resumed.
    const mayHaveResumed = broken.some(isUnreachable) && polls % POLLS_PER_USES === 0
    if (mustReadAll || !isSame || isThorough || mayHaveResumed) return read(false)
    return now.offers.some(hasGrown) ? read(true) : E.right(broken)
  }
}

const resetsOn = async (control: Pick<ControlClient, 'call'>): AsyncResult<number> => {
  const record = await askResetRecord(control)
  return E.isLeft(record) ? record : E.right(resetCount({ resetRecord: record.right }))
}

const pollOn = async (control: ControlClient): AsyncResult<Poll> => {
  const resets = await resetsOn(control)
  if (E.isLeft(resets)) return resets
  const listed = await control.call('logs', { all: true })
  return E.isLeft(listed) ? listed : E.right({ offers: listed.right.logs, resets: resets.right })
}

/** Keeps one connection for the polls, so that no restart goes unnoticed. */
export const followedInstance = (instance: InstanceAddress): ConnectedInstance => {
  let control: ControlClient | undefined
  return {
    withLogs: (use) => withAllLogs(instance, use, SILENCE_MILLIS),
    resets: () => withControl(instance, resetsOn),
    close: () => {
      control?.close()
      control = undefined
    },
    poll: async () => {
      const connected = control === undefined ? await connectControl(instance) : E.right(control)
      if (E.isLeft(connected)) return connected
      const polled = await pollOn(connected.right)
      if (E.isLeft(polled)) connected.right.close()
      control = E.isLeft(polled) ? undefined : connected.right
      return polled
    },
  }
}

/**
 * Like `listEvents`, and then passes on each new event until the output ends the listing, through faults, resets and restarts. For an instance that does
 * not run at first, it lists the events and fails. With a cursor, it also fails when that cursor is refused.
 */
export const followEvents = async (
  instance: InstanceAddress,
  filter: EventFilter,
  sink: EventOutput,
): AsyncResult<void> => {
  let isWanted = true
  const flush: EventOutput['flush'] = async (cursor) => (isWanted &&= await sink.flush(cursor))
  const output = lastEvents({ ...sink, flush }, isResuming(filter) ? undefined : filter.last)
  const reader = await withAllLogs(instance, async (logs) => {
    const opened = await openReader(logs, filter, output, { isFollowing: true })
    if (E.isLeft(opened)) return opened
    const broken = await opened.right.read(logs)
    if (E.isLeft(broken)) return broken
    await output.caughtUp?.()
    for (const text of lossNotes(logs, opened.right)) output.note(text)
    if (logs.isRunning) return opened
    for (const log of broken.right) output.note(unreadText(log))
    return E.left({ code: NOT_RUNNING, message: 'The instance is not running, so no further events follow.' })
  })
  if (E.isLeft(reader)) return reader
  const { poll, withLogs, close } = followedInstance(instance)
  const watchedPoll = (): AsyncResult<Poll> => {
    const timer = setTimeout(
      output.note,
      SILENCE_MILLIS,
      'The instance does not answer. Its events follow when it is back.',
    )
    return poll().finally(() => clearTimeout(timer))
  }
  const follow = eventFollower({ poll: watchedPoll, withLogs }, reader.right, output.note)
  let read = await follow()
  output.note('Following new events. Press Ctrl-C to stop.')
  while (isWanted && !(E.isLeft(read) && isRefusal(read.left))) read = await after(POLL_MILLIS).then(() => follow())
  close()
  return E.isLeft(read) ? read : E.right(undefined)
}
