import type { Refusal } from '@hsmlab/aws-front'
import type { ServiceName } from './state/events.ts'
import type { Instance, Status } from './state/state.ts'

/** A short task on a server. It is not persisted, because the log already has its result. */
export type Phase = 'backing-up' | 'modifying' | 'rebooting' | 'rotating-keys' | 'starting' | 'stopping'

/** The state that a customer sees: the instance's phase if it has one, and otherwise its status. */
export type Condition = Phase | Status

/** The differences between RDS and Redshift. */
export type ServiceRules = Readonly<{
  name: ServiceName
  /** For log lines and messages: `RDS`, `DB instance`. */
  title: string
  noun: string
  /** AWS's status name for each condition. */
  statusNames: Readonly<Record<Condition, string>>
  /** The resource part of ARNs, from names in lower case. */
  resources: Readonly<{
    instance: (name: string) => string
    snapshot: (name: string, instance: string) => string
    group: (name: string) => string
  }>
  usualPort: number
  /** Quotas for each account and Region. `groupsOnAws` applies in strict mode. */
  quotas: Readonly<{ instances: number; snapshots: number; groups: number; groupsOnAws?: number }>
  /** The minimum number of Availability Zones in a subnet group. */
  zonesMin: number
  /** What happens when the KMS key of a running instance cannot be used. */
  withoutKey: Readonly<{
    /** Whether the server keeps running. */
    goesOn: (instance: Instance) => boolean
    /** The name of the snapshot to take. If omitted, no snapshot is taken. */
    backup?: (instance: Instance, atMicros: number) => string
    /** Whether the instance restarts automatically when the key is usable again. Otherwise the customer must start it. */
    returns: boolean
    days: number
    /** The instance's status once `days` have passed. */
    end: 'deleting' | 'key-lost'
  }>
  refusals: Readonly<{
    noSuchInstance: (name: string) => Refusal
    instanceExists: Refusal
    tooManyInstances: (most: number) => Refusal
    /** The current and the required condition are given as AWS's status names. */
    wrongState: (name: string, current: string, wanted: string) => Refusal
    noSuchSnapshot: (name: string) => Refusal
    snapshotExists: (name: string) => Refusal
    tooManySnapshots: (most: number) => Refusal
    wrongSnapshotState: (name: string, status: string) => Refusal
    noSuchGroup: (name: string) => Refusal
    groupExists: (name: string) => Refusal
    tooManyGroups: (most: number) => Refusal
    groupInUse: (name: string) => Refusal
    /** The error for an unknown ARN in a tagging request. */
    noSuchResource: (arn: string) => Refusal
    invalidTag: (message: string) => Refusal
    tooManyTags: (message: string) => Refusal
    /** The error for a key that KMS refused. `code` is the KMS error code. */
    unusableKey: (message: string, code: string) => Refusal
  }>
}>
