import type { DatabaseEventOf, StableStatus, Storage } from './events.ts'

/** The work for `creating`, `migrating` and `deleting` is resumed after a restart. */
export type Status = StableStatus | 'creating' | 'deleting' | 'migrating'

/** A DB instance of RDS, or a cluster of Redshift. */
export type Instance = Readonly<
  Omit<DatabaseEventOf<'InstanceCreationStarted'>, 'type'> & {
    createdAt: number
    status: Status
    /** The time at which the instance entered this status. */
    statusAt: number
    /** The most recent failure. */
    why?: string
    /** The destination of the files, while the status is `migrating`. */
    target?: Storage
    /** The ARN of the final snapshot, while the status is `deleting`. */
    lastSnapshot?: string
  }
>
export type Snapshot = Readonly<
  Omit<DatabaseEventOf<'SnapshotStarted'>, 'type'> & { createdAt: number; status: 'available' | 'creating' | 'failed' }
>
export type SubnetGroup = Readonly<Omit<DatabaseEventOf<'SubnetGroupSet'>, 'type'>>

/** Each map is keyed by ARN. */
export type DatabasesState = Readonly<{
  instances: Map<string, Instance>
  snapshots: Map<string, Snapshot>
  subnetGroups: Map<string, SubnetGroup>
}>

export const emptyState = (): DatabasesState => ({
  instances: new Map(),
  snapshots: new Map(),
  subnetGroups: new Map(),
})

const filesOfInstance = ({ files, status, origin, target }: Instance): ReadonlyArray<string> => [
  files,
  ...(target === undefined ? [] : [target.files]),
  ...(status === 'creating' && 'files' in origin ? [origin.files] : []),
]

const filesOfSnapshot = ({ files, status, source }: Snapshot): ReadonlyArray<string> => [
  ...(status === 'failed' ? [] : [files]),
  ...(status === 'creating' && source !== undefined ? [source.files] : []),
]

/** The folders that instances and snapshots use, including the sources of unfinished copies. */
export const namedFiles = ({ instances, snapshots }: DatabasesState): ReadonlySet<string> =>
  new Set([...[...instances.values()].flatMap(filesOfInstance), ...[...snapshots.values()].flatMap(filesOfSnapshot)])
