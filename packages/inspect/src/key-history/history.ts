import type { Dependant } from '@hsmlab/aws-kit'
import type { Reference } from '../keys/reference.ts'
import type { BrokenLog } from '../replay/departures.ts'

/** All times are microseconds since 1970, on the Region's clock. */

/** One record about a key. */
export type HistoryLine = Readonly<{
  atMicros: number
  reference: Reference
  /** An `export` exports this key, its public key, or another key wrapped under it. A `read` returns only the key's metadata. */
  kind: 'change' | 'export' | 'use' | 'refusal' | 'read'
  /** The `name` of one of the history's keys. */
  key: string
  /** An HSM user or the ARN of a caller. Empty for automatic actions. */
  by: string
  /** An HSM, a program, KMS, or the AWS service that called KMS for the caller. */
  through: string
  what: string
  detail: string
  /** Greater than 1 only for uses by programs, which are counted per minute. The minute begins at `atMicros`. */
  count: number
}>

/** The total of a group of identical uses or refusals. `reference` points to the last record of the group. */
export type HistoryTotal = Omit<HistoryLine, 'atMicros'> & Readonly<{ firstMicros: number; lastMicros: number }>

export type HistoryHsmKey = Readonly<{
  kind: 'hsm'
  /** Its handle, as CloudHSM CLI prints it. */
  name: string
  clusterId: string
  label: string
  /** CKA_ID in hexadecimal. */
  id: string
  /** Such as `AES-256` or `RSA-2048 private key`. */
  algorithm: string
  owner: string
  sharedWith: ReadonlyArray<string>
  /** The numeric and boolean attributes. Empty for a session key. */
  attributes: Readonly<Record<string, boolean | number>>
  /** The HSMs that have it now. */
  hsms: ReadonlyArray<string>
  deletedAtMicros?: number
}>

export type HistoryKmsKey = Readonly<{
  kind: 'kms'
  /** Its ARN. */
  name: string
  aliases: ReadonlyArray<string>
  description: string
  spec: string
  usage: string
  origin: string
  /** The state as DescribeKey returns it, or `Deleted`. */
  state: string
  policy: string
  grants: ReadonlyArray<Readonly<{ grantId: string; grantee: string; operations: ReadonlyArray<string> }>>
  deletedAtMicros?: number
}>

/** A resource that would be lost with the key. For a wrapped key, it includes the record of the last wrap. */
export type HistoryDependant = Readonly<{
  kind: Dependant['kind'] | 'wrapped key'
  name: string
  reference?: Reference
}>

/** A period with lost records. `fromMicros` is 0 if the gap starts at the beginning of the log. */
export type HistoryGap = Readonly<{ log: string; why: string; fromMicros: number; toMicros: number }>

/** The history of one key. A KMS key and its HSM key, both halves of a pair, and copies in other clusters share one history. */
export type KeyHistory = Readonly<{
  keys: ReadonlyArray<HistoryKmsKey | HistoryHsmKey>
  /** The period of `lines` and `totals`, with an exclusive end. Keys and dependants show the current state. */
  fromMicros?: number
  toMicros?: number
  /** Oldest first. */
  lines: ReadonlyArray<HistoryLine>
  totals: ReadonlyArray<HistoryTotal>
  dependants: ReadonlyArray<HistoryDependant>
  /** The time since which uses by programs are recorded. `null` if this data folder does not record them. */
  usesCountedSinceMicros: number | null
  /** Other keys that have or had the requested name. */
  namesakes: ReadonlyArray<string>
  /** Periods for which a repaired log has lost records. */
  gaps: ReadonlyArray<HistoryGap>
  /** Logs that could not be read completely. Their unread records are missing from the history. */
  broken: ReadonlyArray<BrokenLog>
}>
