import type { Dependant } from '@hsmlab/aws-kit'
import type { Reference } from '../keys/reference.ts'
import type { Action, ActionTotal, Coverage } from '../actions/action.ts'
import type { Custody } from './custody.ts'
import type { Access } from './holder.ts'

/** All times are microseconds since 1970, on the Region's clock. */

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
  /** The number of approvals that the key needs, or 0. Missing for a session key, and in the bundles of earlier releases. */
  quorum?: Readonly<{ manage: number; use: number }>
  /** Covers all copies. `null`: unknown, as for an imported value. Missing where `quorum` is, and for a public key. */
  everExtractable?: boolean | null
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

/** Data that would be lost with the key, or a setting that would stop working. For a wrapped key, it includes the record of the last wrap. */
export type HistoryDependant = Readonly<{
  kind: Dependant['kind'] | 'wrapped key'
  name: string
  reference?: Reference
}>

/** The history of one key. A KMS key and its HSM key, both halves of a pair, and copies in other clusters share one history. */
export type KeyHistory = Coverage &
  Readonly<{
    keys: ReadonlyArray<HistoryKmsKey | HistoryHsmKey>
    /** Who could have the key now, whatever the period. Missing in the bundles of earlier releases. */
    custody?: Custody
    /** Who could use the key in the period. Missing for a KMS key outside a key store, and in the bundles of earlier releases. */
    access?: Access
    /** The period of `access`, `lines` and `totals`, with an exclusive end. Keys and dependants show the current state. */
    fromMicros?: number
    toMicros?: number
    /** Oldest first. */
    lines: ReadonlyArray<Action>
    totals: ReadonlyArray<ActionTotal>
    dependants: ReadonlyArray<HistoryDependant>
    /** `lines` and `dependants` with each session key, for a CSV file. Set only with the option `withUncounted`. */
    uncounted?: Readonly<{ lines: ReadonlyArray<Action>; dependants: ReadonlyArray<HistoryDependant> }>
    /** Other keys that have or had the requested name. */
    namesakes: ReadonlyArray<string>
    /** The requested name, if it names a dependant and not the key. */
    askedDependant?: string
  }>
