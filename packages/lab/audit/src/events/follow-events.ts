/**
 * Follows the logs by polling their lengths. The feed on NATS has only the HSMs' logs, and may lose records; the logs themselves lose none.
 *
 * Each poll also yields the situation: which logs exist, which of them run, and the number of resets. While the situation stays the same, only
 * logs that have grown are read. After a change, all logs are read and compared with their last known record.
 */

import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl, type ControlClient, type InstanceAddress, NOT_RUNNING } from '@hsmlab/adapter-node/local'
import type { AsyncResult, LogOffer } from '@hsmlab/operator-api'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs } from '../logs/log-source.ts'
import { askResetRecord } from '../open/instance-resets.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { type EventOutput, type EventReader, eventReader } from './event-reader.ts'
import { lastEvents } from './last-events.ts'
import { lossNotes, unreadText } from './list-events.ts'
import type { EventFilter } from './selection.ts'

const POLL_MILLIS = 250
/** Reading the key uses makes a client proxy write its counts early, so they are polled only as often as it writes them anyway. */
const POLLS_PER_USES = 8
const SILENCE_MILLIS = 5000
/** The polls report these logs. A paused service still holds the lock of its folder. */
const UNREACHABLE = ['ServiceAway', 'StoreLocked']

export type Poll = Readonly<{ offers: ReadonlyArray<LogOffer>; resets: number }>

/** The access to an instance. `poll` fails while the instance is unreachable, and at least once after it has restarted. */
export interface FollowedInstance {
  readonly poll: () => AsyncResult<Poll>
  readonly withLogs: <A>(use: (logs: Logs) => AsyncResult<A>) => AsyncResult<A>
}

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
      ? ['The instance was reset. Events of the last moments before the reset may be missing.']
      : []),
    ...Object.entries(changes).flatMap(([title, logs]) => (logs.length === 0 ? [] : `${title}: ${logs.join(', ')}`)),
  ]
}

/** Returns a function that polls once, and lists the new events. */
export const eventFollower = (
  { poll, withLogs }: FollowedInstance,
  reader: EventReader,
  note: EventOutput['note'],
): (() => Promise<void>) => {
  let last: Poll | undefined
  let [polls, mustReadAll] = [0, true]
  /** The codes of the polls that have failed since the last success. */
  const causes = new Set<string>()
  const failures = new Map<string, number>()

  const read = async (isUnchanged: boolean): Promise<void> => {
    const result = await withLogs(async (logs) => E.right(await reader.read(logs, isUnchanged)))
    const problems = E.isLeft(result)
      ? [result.left.message]
      : result.right.filter(({ code }) => !UNREACHABLE.includes(code)).map(unreadText)
    if (!isUnchanged) for (const text of failures.keys()) if (!problems.includes(text)) failures.delete(text)
    for (const text of problems) failures.set(text, (failures.get(text) ?? 0) + 1)
    // A read also fails when a reset or a start overtakes it, so a failure is reported only if it repeats.
    for (const text of problems) if (failures.get(text) === 2) note(text)
    mustReadAll = E.isLeft(result) || problems.some((text) => failures.get(text) === 1)
  }

  const hasGrown = ({ log, length, is }: LogOffer): boolean =>
    is === undefined && (reader.lengthOf(log) ?? length) !== length && (!isUsesLog(log) || polls % POLLS_PER_USES === 0)

  return async () => {
    const polled = await poll()
    polls += 1
    if (E.isLeft(polled)) {
      const { code, message } = polled.left
      // After a stop, the last events are in the data folder.
      if (causes.size === 0) await read(false)
      // A later cause, such as a refused token, may need the user's action.
      if (!causes.has(code))
        note(`The instance is unreachable, and its events follow when it is back. Cause: ${message}`)
      causes.add(code)
      mustReadAll = true
      return
    }
    const now = polled.right
    if (causes.size > 0) note('The instance is reachable again.')
    const isSame = last !== undefined && situationOf(last) === situationOf(now)
    if (!isSame) for (const text of changeNotes(last, now, reader)) note(text)
    last = now
    causes.clear()
    if (mustReadAll || !isSame) await read(false)
    else if (now.offers.some(hasGrown)) await read(true)
  }
}

const pollOn = async (control: ControlClient): AsyncResult<Poll> => {
  const record = await askResetRecord(control)
  if (E.isLeft(record)) return record
  const listed = await control.call('logs', { all: true })
  return E.isLeft(listed) ? listed : E.right({ offers: listed.right.logs, resets: record.right?.resets.count ?? 0 })
}

/** Keeps one connection for the polls, so that no restart goes unnoticed. */
const followedInstance = (instance: InstanceAddress): FollowedInstance => {
  let control: ControlClient | undefined
  return {
    withLogs: (use) => withAllLogs(instance, use, SILENCE_MILLIS),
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
 * Like `listEvents`, and then passes on each new event until the process ends, through faults, resets and restarts. For an instance that does
 * not run at first, it lists the events and fails.
 */
export const followEvents = async (
  instance: InstanceAddress,
  filter: EventFilter,
  sink: EventOutput,
): AsyncResult<never> => {
  const output = lastEvents(sink, filter.last)
  const reader = await withAllLogs(instance, async (logs) => {
    const opened = await eventReader(logs, filter, output, { isFollowing: true })
    if (E.isLeft(opened)) return opened
    const broken = await opened.right.read(logs)
    await output.caughtUp?.()
    for (const text of lossNotes(logs, opened.right)) output.note(text)
    if (logs.isRunning) return opened
    for (const log of broken) output.note(unreadText(log))
    return E.left({ code: NOT_RUNNING, message: 'The instance is not running, so no further events follow.' })
  })
  if (E.isLeft(reader)) return reader
  const { poll, withLogs } = followedInstance(instance)
  const watchedPoll = (): AsyncResult<Poll> => {
    const timer = setTimeout(
      output.note,
      SILENCE_MILLIS,
      'The instance does not answer. Its events follow when it is back.',
    )
    return poll().finally(() => clearTimeout(timer))
  }
  const follow = eventFollower({ poll: watchedPoll, withLogs }, reader.right, output.note)
  await follow()
  output.note('Following new events. Press Ctrl-C to stop.')
  for (;;) {
    await after(POLL_MILLIS)
    await follow()
  }
}
