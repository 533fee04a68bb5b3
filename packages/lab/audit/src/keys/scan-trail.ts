import { gunzipSync } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { callTimesOf, EVENTS_LOG, linesOfBatch, timeOfBatch, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Logs } from '../logs/log-source.ts'
import { type Reference, referenceTo } from './reference.ts'

const NEWLINE = 0x0a

/** The last four bytes of gzip data hold the uncompressed size (RFC 1952 §2.3.1). With that size, zlib needs only one buffer. */
const unpack = (packed: Uint8Array): Buffer => {
  const size = new DataView(packed.buffer, packed.byteOffset).getUint32(packed.length - 4, true)
  return gunzipSync(packed, { chunkSize: Math.max(size + 1, 64) })
}

type VisitLine = (line: Buffer, index: number, loggedMicros: number) => void

/** Visits the lines that contain `wanted`. `first` is the number of the batch's first event. Returns that of the next batch. */
export const visitBatch = (
  payload: Uint8Array,
  first: number,
  wanted: Buffer | undefined,
  visit: VisitLine,
): number => {
  const packed = linesOfBatch(payload)
  const text = packed.length === 0 ? Buffer.alloc(0) : unpack(packed)
  const timeOfLine = callTimesOf(packed)
  let events = first
  let hit = wanted === undefined ? 0 : text.indexOf(wanted)
  for (let start = 0; start < text.length; events += 1) {
    const newline = text.indexOf(NEWLINE, start)
    const end = newline < 0 ? text.length : newline
    if (hit >= 0 && hit < end) {
      visit(text.subarray(start, end), events, timeOfLine(events - first) ?? timeOfBatch(payload))
      if (wanted !== undefined) hit = text.indexOf(wanted, end)
    }
    start = end + 1
  }
  return events
}

/**
 * Visits CloudTrail events as UTF-8 JSON, oldest first, with their numbers. `substring` selects the events that contain that text.
 * `loggedMicros` is the Region's time of the call. For a batch without such times, it is the time of the batch's write.
 */
export const trailLines = async (
  { sources }: Logs,
  { substring }: Readonly<{ substring?: string }>,
  visit: VisitLine,
): AsyncResult<void> => {
  const source = sources.find(({ log }) => log === EVENTS_LOG)
  const wanted = substring === undefined ? undefined : Buffer.from(substring)
  let events = 0
  const read = await source?.read(undefined, (_position, payload) => {
    events = visitBatch(payload, events, wanted, visit)
    return true
  })
  return read ?? E.right(undefined)
}

/** A CloudTrail event. `atMicros` is in the Region's time, within the second of the event's timestamp. */
export type TrailEventAt = Readonly<{ record: TrailRecord; reference: Reference; atMicros: number }>

/** Parses an event from `trailLines`. */
export const trailEventAt = (line: Buffer, index: number, loggedMicros: number): TrailEventAt => {
  const record = JSON.parse(line.toString()) as TrailRecord
  const second = Date.parse(record.eventTime) * 1000
  const atMicros = Math.max(second, Math.min(loggedMicros, second + 999_999))
  return { record, reference: referenceTo('cloudtrail', index), atMicros }
}

/** Whether this is the second event of a cross-account call. `previous` remembers the event before it. */
export const isSecondCopy = (previous: { sharedId?: string | undefined }, { record }: TrailEventAt): boolean => {
  const isCopy = record.sharedEventID !== undefined && record.sharedEventID === previous.sharedId
  previous.sharedId = record.sharedEventID
  return isCopy
}

/**
 * Visits the CloudTrail events whose JSON contains `substring`, oldest first. For a cross-account call, only the caller's copy is visited.
 */
export const scanTrail = (
  logs: Logs,
  options: Parameters<typeof trailLines>[1],
  visit: (event: TrailEventAt) => void,
): AsyncResult<void> => {
  const previous = {}
  return trailLines(logs, options, (line, index, loggedMicros) => {
    const event = trailEventAt(line, index, loggedMicros)
    if (!isSecondCopy(previous, event)) visit(event)
  })
}
