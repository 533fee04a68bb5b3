import { gunzipSync } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG, linesOfBatch, timeOfBatch, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { Logs } from '../logs/log-source.ts'
import type { AsyncResult } from '../problem.ts'
import { type Reference, referenceTo } from './reference.ts'

const NEWLINE = 0x0a

/** The last four bytes of gzip say how long the content is (RFC 1952 §2.3.1). With that, zlib fills one buffer. */
const unpack = (packed: Uint8Array): Buffer => {
  const size = new DataView(packed.buffer, packed.byteOffset).getUint32(packed.length - 4, true)
  return gunzipSync(packed, { chunkSize: Math.max(size + 1, 64) })
}

/**
 * Passes on CloudTrail's events as their JSON in UTF-8, oldest first, with their numbers. With a `substring`, only the events that
 * contain that text. `writtenMicros`: when the event reached the log, in the Region's time.
 */
export const trailLines = async (
  { sources }: Logs,
  { substring }: Readonly<{ substring?: string }>,
  visit: (line: Buffer, index: number, writtenMicros: number) => void,
): AsyncResult<void> => {
  const source = sources.find(({ log }) => log === EVENTS_LOG)
  const wanted = substring === undefined ? undefined : Buffer.from(substring)
  let events = 0
  const read = await source?.read(undefined, (_position, payload) => {
    const packed = linesOfBatch(payload)
    const text = packed.length === 0 ? Buffer.alloc(0) : unpack(packed)
    const writtenMicros = timeOfBatch(payload)
    let hit = wanted === undefined ? 0 : text.indexOf(wanted)
    for (let start = 0; start < text.length; events += 1) {
      const newline = text.indexOf(NEWLINE, start)
      const end = newline < 0 ? text.length : newline
      if (hit >= 0 && hit < end) {
        visit(text.subarray(start, end), events, writtenMicros)
        if (wanted !== undefined) hit = text.indexOf(wanted, end)
      }
      start = end + 1
    }
    return true
  })
  return read ?? E.right(undefined)
}

/** An event of CloudTrail. `atMicros`: the Region's time, within the second that the event names. */
export type TrailEventAt = Readonly<{ record: TrailRecord; reference: Reference; atMicros: number }>

/** Parses what `trailLines` passes on. */
export const trailEventAt = (line: Buffer, index: number, writtenMicros: number): TrailEventAt => {
  const record = JSON.parse(line.toString()) as TrailRecord
  const second = Date.parse(record.eventTime) * 1000
  const atMicros = Math.max(second, Math.min(writtenMicros, second + 999_999))
  return { record, reference: referenceTo('cloudtrail', index), atMicros }
}

/**
 * Passes on CloudTrail's events whose JSON contains `substring`, oldest first. Of a call between accounts, only the caller's copy.
 * `takes` sees each of them first, and true saves the parsing: the event is not passed on.
 */
export const scanTrail = (
  logs: Logs,
  options: Parameters<typeof trailLines>[1] &
    Readonly<{ takes?: (...line: Parameters<typeof trailEventAt>) => boolean }>,
  visit: (event: TrailEventAt) => void,
): AsyncResult<void> => {
  let shared: string | undefined
  return trailLines(logs, options, (line, index, writtenMicros) => {
    if (options.takes?.(line, index, writtenMicros) === true) return
    const event = trailEventAt(line, index, writtenMicros)
    const { sharedEventID } = event.record
    const isCopy = sharedEventID !== undefined && sharedEventID === shared
    shared = sharedEventID
    if (!isCopy) visit(event)
  })
}
