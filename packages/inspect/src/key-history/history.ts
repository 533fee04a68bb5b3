import type { Dependant } from '@hsmlab/aws-kit'
import type { Reference } from '../keys/reference.ts'
import type { BrokenLog } from '../replay/departures.ts'

/** All times are microseconds since 1970, on the Region's clock. */

/** One record about a key. */
export type HistoryLine = Readonly<{
  atMicros: number
  reference: Reference
  /** An `export` takes a key out: this one, its public half, or another one under it. A `read` shows only its description. */
  kind: 'change' | 'export' | 'use' | 'refusal' | 'read'
  /** The `name` of one of the story's keys. */
  key: string
  /** A user of the HSMs, or the ARN of a caller. Empty where no one acted. */
  by: string
  /** An HSM, a program, KMS, or the AWS service that called KMS for the caller. */
  through: string
  what: string
  detail: string
  /** More than 1 only for uses by programs: these are counted by the minute, which begins at `atMicros`. */
  count: number
}>

/** All uses, or all refusals, that are alike. `reference` names the last of them. */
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
  /** Those with a number or with true or false. A session key has none. */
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
  /** As DescribeKey has it, or `Deleted`. */
  state: string
  policy: string
  grants: ReadonlyArray<Readonly<{ grantId: string; grantee: string; operations: ReadonlyArray<string> }>>
  deletedAtMicros?: number
}>

/** Something that would be lost with the key. A wrapped key has the record of its last wrapping. */
export type HistoryDependant = Readonly<{
  kind: Dependant['kind'] | 'wrapped key'
  name: string
  reference?: Reference
}>

/** `fromMicros` 0: from the beginning. */
export type HistoryGap = Readonly<{ log: string; why: string; fromMicros: number; toMicros: number }>

/** One key's story. A KMS key and its key in the HSMs, the halves of a pair, and copies in other clusters are one story. */
export type KeyHistory = Readonly<{
  keys: ReadonlyArray<HistoryKmsKey | HistoryHsmKey>
  /** The period of `lines` and `totals`; its end is excluded. Keys and dependants are as they are now. */
  fromMicros?: number
  toMicros?: number
  /** Oldest first. */
  lines: ReadonlyArray<HistoryLine>
  totals: ReadonlyArray<HistoryTotal>
  dependants: ReadonlyArray<HistoryDependant>
  /** Since when uses by programs are on record; `null`: this data folder has no such record. */
  usesCountedSinceMicros: number | null
  /** Names of other keys that have or had the name that was asked for. */
  namesakes: ReadonlyArray<string>
  /** Times of which a repaired log has lost records. */
  gaps: ReadonlyArray<HistoryGap>
  /** Logs that could not be read whole. The story lacks what they have lost. */
  broken: ReadonlyArray<BrokenLog>
}>
