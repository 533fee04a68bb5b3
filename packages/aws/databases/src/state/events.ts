import * as t from 'io-ts'
import { Base64Codec, oneOf, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

/**
 * An instance is one database server: an RDS DB instance or a Redshift cluster. Instances, snapshots and subnet groups are identified by
 * their ARNs. Timestamps are microseconds of the Region's time.
 */

const ServiceName = oneOf('rds', 'redshift')
export type ServiceName = t.TypeOf<typeof ServiceName>

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))
/** Settings that are echoed in descriptions and have no effect, such as `StorageType` and `MultiAZ`. */
const EchoedSettings = t.readonly(t.record(t.string, t.unknown))

/** The encrypted file key. `dataKey` is encrypted under the KMS key, with the encryption context `context`. */
const Seal = struct(
  { keyArn: t.string, dataKey: Base64Codec, context: t.readonly(t.record(t.string, t.string)) },
  {
    /** The grant that lets the service use the KMS key for the lifetime of the instance. */
    grantId: t.string,
    /** Redshift only. `dataKey` is the cluster key, which encrypts the database key. The database key encrypts the block key. */
    tiers: t.strict({ databaseKey: Base64Codec, blockKey: Base64Codec }),
  },
)
export type Seal = t.TypeOf<typeof Seal>

/** A folder of database files. Without `seal` the files are not encrypted. */
const Storage = struct({ files: t.string }, { seal: Seal })
export type Storage = t.TypeOf<typeof Storage>

/** The fields that instances and snapshots have in common. */
const Common = t.intersection([
  t.strict({
    arn: t.string,
    service: ServiceName,
    account: t.string,
    region: t.string,
    /** The name that the customer chose, in lower case. */
    identifier: t.string,
    /** The instance's id, which does not change when the instance is renamed. */
    resourceId: t.string,
    /** The instance class or node type, such as `db.t4g.micro` or `ra3.large`. */
    class: t.string,
    /** The PostgreSQL version. */
    version: t.string,
    port: t.number,
    masterUser: t.string,
    tags: Tags,
    shown: EchoedSettings,
  }),
  t.exact(t.partial({ database: t.string, storageGib: t.number })),
  Storage,
])

/** The source of a new instance's files: the sealed verifier of the master password, or the files of a snapshot. */
const Origin = t.union([t.strict({ verifier: Base64Codec }), t.strict({ files: t.string, isEncrypted: t.boolean })])
export type Origin = t.TypeOf<typeof Origin>

/** `key-away`: the KMS key is unusable, but the instance can recover. `key-lost`: the key was unusable for too long. */
const StableStatus = oneOf('available', 'stopped', 'failed', 'key-away', 'key-lost')
export type StableStatus = t.TypeOf<typeof StableStatus>

const EVENTS = {
  InstanceCreationStarted: t.intersection([
    t.strict({ address: t.string, backupDays: t.number, origin: Origin }),
    t.exact(t.partial({ subnetGroup: t.string })),
    Common,
  ]),
  /** Changes by the customer. `newArn` and `identifier` rename the instance. */
  InstanceModified: struct(
    { arn: t.string },
    {
      class: t.string,
      version: t.string,
      storageGib: t.number,
      backupDays: t.number,
      port: t.number,
      address: t.string,
      subnetGroup: t.string,
      shown: EchoedSettings,
      newArn: t.string,
      identifier: t.string,
    },
  ),
  /** `why` describes a failure. This event also aborts an unfinished migration. */
  InstanceSettled: struct({ arn: t.string, status: StableStatus }, { why: t.string }),
  /** The instance's files are being copied to `target`, with different keys or without encryption. */
  InstanceMigrationStarted: t.strict({ arn: t.string, target: Storage }),
  InstanceMigrated: t.strict({ arn: t.string }),
  /** `lastSnapshot` must be complete before the instance is deleted. */
  InstanceDeletionStarted: struct({ arn: t.string }, { lastSnapshot: t.string }),
  InstanceDeleted: t.strict({ arn: t.string }),
  /** Applies to an instance or a snapshot. The files are not rewritten. */
  KeysRotated: t.strict({ arn: t.string, seal: Seal }),
  /** `instance` and `instanceCreatedAt` are the name and creation time of the source instance. */
  SnapshotStarted: t.intersection([
    t.strict({ instance: t.string, instanceCreatedAt: t.number }),
    t.exact(
      t.partial({
        /** The source snapshot, if this snapshot is a copy. */
        source: t.strict({ arn: t.string, files: t.string }),
        /** An automated snapshot is taken by the service, and deleted with its instance. */
        isAutomated: t.boolean,
        /** If omitted, the snapshot is kept until it is deleted. */
        keptDays: t.number,
      }),
    ),
    Common,
  ]),
  SnapshotSettled: t.strict({ arn: t.string, status: oneOf('available', 'failed') }),
  SnapshotDeleted: t.strict({ arn: t.string }),
  /** A subnet group was created or changed. */
  SubnetGroupSet: t.strict({
    arn: t.string,
    identifier: t.string,
    description: t.string,
    vpcId: t.string,
    subnets: t.readonlyArray(t.strict({ subnetId: t.string, zone: t.string })),
    tags: Tags,
  }),
  SubnetGroupDeleted: t.strict({ arn: t.string }),
  /** Replaces the tags of the resource with this ARN. */
  TagsSet: t.strict({ arn: t.string, tags: Tags }),
} as const

type Codecs = typeof EVENTS
export type DatabaseEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type DatabaseEvent = EventOf<Codecs, keyof Codecs>

/** The log encoding of RDS and Redshift events. */
export const databaseFacts: TableFacts<DatabaseEvent> = tableFacts('a fact of databases', EVENTS)
