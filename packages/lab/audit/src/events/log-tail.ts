/**
 * Prepares the listing of a log's last records, without the records before them.
 *
 * An HSM's event has a user, labels and an audit reference, which follow from earlier records. The running HSM knows these facts for the end
 * of its log. Undoing the tail gives them for its start: a logout names the user who was logged in, and the audit records can be counted.
 * Some facts cannot be undone, such as the attributes of a key before a change. An event that needs one is not exact.
 */

import * as E from 'fp-ts/lib/Either.js'
import { type Base64, parseJsonBytes } from '@hsmlab/base'
import { handleText, type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { type AuditCursor, auditOf, decodeHsmFact, entriesIn, type HsmEvent } from '@hsmlab/domain/hsm'
import type { LogEnd } from '@hsmlab/operator-api'
import { isUnauditedChange } from '../actions/unaudited-changes.ts'
import { hsmFollower } from '../keys/hsm-key-sightings.ts'
import type { LogSource } from '../logs/log-source.ts'
import type { ListedEvent } from './listed-event.ts'
import type { HsmStart } from './log-decoder.ts'

export type LogTail = Readonly<{
  /** The position of the first record, from 0. */
  from: number
  /** The time at which that record was written, on the log's own clock. */
  atMicros: number
  start?: HsmStart
  /** The number of AWS calls before the tail. */
  counted?: number
  /** The references of the session keys that were created in the tail. They have no label. */
  sessionKeys: ReadonlySet<string>
  /** Whether the event is listed as if the whole log was read, apart from its labels. */
  isExact: (event: ListedEvent) => boolean
}>

/** What an event needs from before the tail: the user of a session, the earlier record of a key, or a fact that cannot be undone. */
export type Dependency = Readonly<{ session: number | undefined; handle: number | undefined; isUnknown: boolean }>

type Numbers = Readonly<{ has: (number: number) => boolean }>

/** The tail has `opened` these sessions and `stored` these keys before the event. */
export const dependencyOf = (event: HsmEvent, opened: Numbers, stored: Numbers): Dependency => {
  const handle = event.type === 'KeyChanged' || event.type === 'KeyInserted' ? event.record.handle : undefined
  return {
    // Replication has the session 0.
    session: 'session' in event && event.session !== 0 && !opened.has(event.session) ? event.session : undefined,
    handle: handle === undefined || stored.has(handle) ? undefined : handle,
    isUnknown:
      ('source' in event && event.source === 'backup') || isUnauditedChange(event) || event.type === 'HsmZeroized',
  }
}

export const opensSession = (event: HsmEvent): event is Extract<HsmEvent, { type: `${string}ChannelOpened` }> =>
  event.type === 'ChannelOpened' || event.type === 'OwnChannelOpened'

/** A key that is younger than a tail has no record before it. */
export const isYoungerThan = (atMicros: number, handle: number, keys: ListedEvent['keys']): boolean =>
  keys.some(({ id, createdMicros = 0 }) => Number(id) === handle && createdMicros > atMicros)

/** `first` has the first record of the tail. */
const hsmTail = async (
  source: LogSource,
  hsmId: HsmId,
  first: Pick<LogTail, 'from' | 'atMicros'>,
  end: LogEnd,
): Promise<LogTail | undefined> => {
  const { clusterId, zone } = end
  const [follower, users, labels] = [
    hsmFollower(hsmId),
    new Map(end.users),
    new Map<number, Base64 | undefined>(end.labels),
  ]
  const [opened, undone, stored] = [new Set<number>(), new Set<number>(), new Set<number>()]
  const [sessionKeys, dependencies] = [new Set<string>(), new Map<number, Dependency>()]
  let cursor: AuditCursor = { hsmId, sequence: 0, rebootCounter: 0 }
  let [hasBooted, isDecoded] = [false, true]

  const undoLogin = (event: HsmEvent): void => {
    const isLogout = event.type === 'LoggedOut' || event.type === 'ApplicationFinalized'
    if ((!isLogout && event.type !== 'LoginSucceeded') || undone.has(event.session)) return
    undone.add(event.session)
    if (isLogout) users.set(event.session, event.username)
    else users.delete(event.session)
  }

  const visit = (position: number, payload: Uint8Array): boolean => {
    const fact = decodeHsmFact(payload)
    if (E.isLeft(fact)) return (isDecoded = false)
    const { event } = fact.right
    cursor = auditOf(cursor, fact.right).cursor
    hasBooted ||= event.type === 'HsmBooted'
    if (opensSession(event)) opened.add(event.session)
    undoLogin(event)
    dependencies.set(position + 1, dependencyOf(event, opened, stored))
    for (const { handle } of entriesIn(event)) stored.add(handle)
    for (const { handle, event: effect } of follower.follow(fact.right).sightings)
      if (effect?._tag === 'Made' && !stored.has(handle)) sessionKeys.add(handleText(handle))
    return true
  }
  if (E.isLeft(await source.read(end.length, visit, first.from)) || !isDecoded) return undefined
  for (const session of opened) users.delete(session)
  for (const handle of stored) labels.set(handle, undefined)
  cursor = { ...cursor, sequence: end.sequence - cursor.sequence }
  return {
    ...first,
    sessionKeys,
    start: { clusterId, zone, labels, users, ownSessions: new Set(end.ownSessions), cursor },
    isExact: ({ position, keys }) => {
      const { session, handle, isUnknown = false } = dependencies.get(position) ?? {}
      const isKeyKnown = handle === undefined || isYoungerThan(first.atMicros, handle, keys)
      // The HSM knows only the sessions since its last start, and only the last use of a session's number.
      return !isUnknown && isKeyKnown && (session === undefined || (!hasBooted && !opened.has(session)))
    },
  }
}

/** The records from the position `from` on. `undefined` if they cannot be read; a whole read then finds the cause. */
export const logTail = async (source: LogSource, from: number): Promise<LogTail | undefined> => {
  const { log, length = Infinity } = source
  let atMicros: unknown
  const noteTime = (_position: number, payload: Uint8Array): boolean => {
    atMicros = (parseJsonBytes(payload) as Readonly<{ at?: unknown }> | undefined)?.at
    return false
  }
  const read = await source.read(from + 1, noteTime, from, async () => false)
  if (E.isLeft(read) || typeof atMicros !== 'number') return undefined
  const end = await source.end?.()
  if (HsmIdCodec.is(log) && end !== undefined && E.isRight(end) && end.right.length >= length)
    return hsmTail(source, log, { from, atMicros }, end.right)
  // The events of other logs stand alone. Those of an HSM that is not running lack all earlier facts.
  return { from, atMicros, sessionKeys: new Set(), isExact: () => !HsmIdCodec.is(log) }
}
