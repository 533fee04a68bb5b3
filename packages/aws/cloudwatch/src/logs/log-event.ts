import { auditText, type ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { HsmId } from '@hsmlab/domain'

/** An audit record as CloudWatch Logs returns it. `place` is its sequence number. */
export type LogEvent = Readonly<{ hsmId: HsmId; place: number; timestamp: number; message: string; eventId: string }>

/** The maximum size of a page of events. Each event counts as its message plus 26 bytes ("CloudWatch Logs quotas"). */
export const PAGE_BYTES_MAX = 1_048_576
export const PAGE_EVENTS_MAX = 10_000
const OVERHEAD_BYTES = 26

/** Audit texts are ASCII. */
export const sizeOf = ({ message }: LogEvent): number => message.length + OVERHEAD_BYTES

const CHARACTERS = '234567abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Derives a distinct number from each HSM id. */
const numberOf = (hsmId: HsmId): bigint => {
  let number = 0n
  for (const character of hsmId.slice('hsm-'.length)) {
    number = number * BigInt(CHARACTERS.length + 1) + BigInt(CHARACTERS.indexOf(character) + 1)
  }
  return number
}

/** An event id has 56 digits, as on AWS: milliseconds, sequence number and HSM. So ids sort by time. */
const eventIdOf = (hsmId: HsmId, timestamp: number, place: number): string =>
  [
    String(timestamp).padStart(14, '0'),
    String(place).padStart(13, '0'),
    String(numberOf(hsmId)).padStart(29, '0'),
  ].join('')

export const logEventOf = ({ record }: ChainedAuditRecord): LogEvent => {
  const { hsmId, sequence, timeMicros } = record
  const timestamp = Math.floor(timeMicros / 1000)
  return {
    hsmId,
    place: sequence,
    timestamp,
    message: auditText(record),
    eventId: eventIdOf(hsmId, timestamp, sequence),
  }
}
