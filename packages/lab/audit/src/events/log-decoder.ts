import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import type { Base64 } from '@hsmlab/base'
import { useFacts } from '@hsmlab/client-proxy/key-uses'
import { decodeHsmFact } from '@hsmlab/domain/hsm'
import type { FactCodec } from '@hsmlab/event-sourcing'
import { type LogName, OPERATOR_LOG } from '@hsmlab/operator-api'
import { operatorFacts } from '@hsmlab/operator/journal'
import { isUnauditedChange } from '../actions/unaudited-changes.ts'
import { type FollowerState, hsmFollower, type Sighting } from '../keys/hsm-key-sightings.ts'
import { changesLogOf, type Reference, referenceTo } from '../keys/reference.ts'
import { trailEventAt, visitBatch } from '../keys/scan-trail.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import { isOfHsms } from '../logs/log-names.ts'
import { kindOf } from '../replay/fold.ts'
import type { CallEvent } from './lines/call-lines.ts'
import type { AnyEvent } from './lines/line.ts'

/** An event, with the facts about it that follow from earlier records of its log. */
export type LogEntry = Readonly<{
  log: LogName
  /** Counted from 1. */
  position: number
  /** Microseconds since 1970, on the clock that `hasMachineTime` selects. */
  at: number
  event: AnyEvent
  reference?: Reference | undefined
  clusterId?: string | undefined
  zone?: string | undefined
  /** The HSM user who was logged in on the event's session. */
  by?: string | undefined
  sightings?: ReadonlyArray<Sighting>
  /** See `Mark`. */
  counted?: number
  /** Only in the first entry of a tail. */
  labels?: HsmStart['labels'] | undefined
}>

/** The facts before the tail of an HSM's log. A label is `undefined` if it is unknown. */
export type HsmStart = Partial<FollowerState> &
  Readonly<{ zone: string | undefined; labels?: ReadonlyMap<number, Base64 | undefined> }>

/**
 * Receives the records of one log in order, with their positions from 0. Returns `undefined` if this version cannot decode the record. A
 * record of AWS calls has many events. It is returned as a function that unpacks it; call these functions in order.
 */
export type LogDecoder = (index: number, payload: Uint8Array) => LogEntry | (() => ReadonlyArray<LogEntry>) | undefined

export const hasMachineTime = (log: LogName): boolean => isOfHsms(log) || isUsesLog(log) || log === OPERATOR_LOG

const hsmDecoder = (log: LogName, start?: HsmStart): LogDecoder => {
  const follower = hsmFollower(log, start)
  let { zone, labels } = start ?? {}
  let [changes, isCounting] = [0, start?.cursor !== undefined]
  return (index, payload) => {
    const fact = decodeHsmFact(payload)
    if (E.isLeft(fact)) return undefined
    const { at, event } = fact.right
    isCounting ||= index === 0
    const counted = isCounting ? follower.sequence() : 0
    const { by, sightings, reference: audited } = follower.follow(fact.right)
    if (event.type === 'HsmProvisioned') zone = event.availabilityZone
    const reference = isUnauditedChange(event) ? referenceTo(changesLogOf(log), changes++) : audited
    const entry = {
      log,
      position: index + 1,
      at,
      event,
      reference,
      clusterId: follower.clusterId(),
      zone,
      by,
      sightings,
      counted,
      labels,
    }
    labels = undefined
    return entry
  }
}

/** A count is written seconds after its last use, and has the time of that use. */
const usesDecoder =
  (log: LogName): LogDecoder =>
  (index, payload) => {
    const fact = useFacts.decode(payload)
    if (E.isLeft(fact)) return undefined
    const { at, event } = fact.right
    const { clusterId, lastMicros = at } = 'clusterId' in event ? event : {}
    const reference = index === 0 ? undefined : referenceTo(log, index - 1)
    return { log, position: index + 1, at: lastMicros, event, reference, clusterId }
  }

const callDecoder = (log: LogName, first = 0): LogDecoder => {
  let calls = first
  return (_index, payload) => () => {
    const [entries, counted] = [[] as LogEntry[], calls]
    calls = visitBatch(payload, calls, undefined, (line, index, loggedMicros) => {
      const { record, reference, atMicros } = trailEventAt(line, index, loggedMicros)
      const event: CallEvent = { type: record.eventType, record }
      entries.push({ log, position: index + 1, at: atMicros, event, reference, counted })
    })
    return entries
  }
}

export const logDecoder = (
  log: LogName,
  { start, counted }: Readonly<{ start?: HsmStart; counted?: number }> = {},
): LogDecoder => {
  if (isOfHsms(log)) return hsmDecoder(log, start)
  if (isUsesLog(log)) return usesDecoder(log)
  if (log === EVENTS_LOG) return callDecoder(log, counted)
  const facts: Pick<FactCodec<unknown>, 'decode'> = log === OPERATOR_LOG ? operatorFacts : kindOf(log).facts
  return (index, payload) => {
    const fact = facts.decode(payload)
    if (E.isLeft(fact)) return undefined
    const reference = log === 'kms' || log === 'controller' ? referenceTo(log, index) : undefined
    return { log, position: index + 1, at: fact.right.at, event: fact.right.event as AnyEvent, reference }
  }
}
