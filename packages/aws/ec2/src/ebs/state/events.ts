import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

/** Volumes, snapshots and instances have the ids of the EC2 API. Timestamps are microseconds of the Region's time, and sizes are in GiB. */

const yes = t.literal(true)
const Texts = t.readonly(t.record(t.string, t.string))

/** A data key encrypted by KMS. `context` is the volume or snapshot id in the encryption context `aws:ebs:id`. */
const Seal = t.strict({ keyArn: t.string, dataKey: Base64Codec, context: t.string })
export type Seal = t.TypeOf<typeof Seal>

/** A block of 512 KiB. `sum`: SHA-256 of its bytes on the disk, in Base64. */
const Block = t.strict({ index: t.number, file: t.string, sum: t.string })
export type Block = t.TypeOf<typeof Block>

const Tag = t.strict({ key: t.string, value: t.string })
const Tags = t.readonlyArray(Tag)

/** `token` is the client token that makes a repeated request idempotent. */
const Owned = struct({ account: t.string, region: t.string, tags: Tags }, { token: t.string })

const Performance = t.exact(t.partial({ iops: t.number, throughput: t.number, isShared: yes }))

/** `hostKey` is the file with the data key of the instance's host. `grantId` is the grant under which the host decrypted the key. */
const HostKey = t.exact(t.partial({ hostKey: t.string, grantId: t.string }))
export type HostKey = t.TypeOf<typeof HostKey>

const Groups = t.readonlyArray(t.strict({ id: t.string, name: t.string }))

const Reason = t.strict({ code: t.string, message: t.string })

const EVENTS = {
  /** `blocksOf` is the snapshot that provides the volume's initial blocks. */
  VolumeCreated: t.intersection([
    t.strict({ volumeId: t.string, zone: t.string, size: t.number, kind: t.string }),
    Owned,
    Performance,
    t.exact(t.partial({ snapshotId: t.string, seal: Seal, blocksOf: t.string })),
  ]),
  /** The new settings of the volume. */
  VolumeModified: t.intersection([t.strict({ volumeId: t.string, size: t.number, kind: t.string }), Performance]),
  VolumeDeleted: t.strict({ volumeId: t.string }),
  VolumeAttached: t.intersection([
    t.strict({ volumeId: t.string, instanceId: t.string, device: t.string }),
    t.exact(t.partial({ endsWithInstance: yes })),
    HostKey,
  ]),
  VolumeDetached: t.strict({ volumeId: t.string, instanceId: t.string }),
  /** An event without a key means that the instance has stopped and its host has discarded the key. */
  HostKeyChanged: t.intersection([t.strict({ volumeId: t.string, instanceId: t.string }), HostKey]),
  /** `id` is a volume, or a snapshot that is being written. */
  BlocksWritten: t.strict({ id: t.string, blocks: t.readonlyArray(Block) }),
  /**
   * `volumeId` is the volume that DescribeSnapshots reports. Snapshots with the same `line` can be compared. `blocksOf` is the volume or
   * snapshot whose blocks are shared. A snapshot from the direct APIs fails after `timeout` minutes without a write.
   */
  SnapshotStarted: t.intersection([
    t.strict({ snapshotId: t.string, volumeId: t.string, size: t.number, description: t.string, line: t.string }),
    Owned,
    t.exact(t.partial({ seal: Seal, blocksOf: t.string, timeout: t.number })),
  ]),
  SnapshotCompleted: t.strict({ snapshotId: t.string }),
  SnapshotFailed: t.strict({ snapshotId: t.string, message: t.string }),
  SnapshotDeleted: t.strict({ snapshotId: t.string }),
  /** `settings` are request values that descriptions echo, keyed by their names in the EC2 API. */
  InstanceLaunched: t.intersection([
    t.strict({
      instanceId: t.string,
      reservationId: t.string,
      index: t.number,
      zone: t.string,
      subnetId: t.string,
      vpcId: t.string,
      address: t.string,
      groups: Groups,
      imageId: t.string,
      kind: t.string,
      settings: Texts,
    }),
    Owned,
    t.exact(t.partial({ userData: Base64Codec })),
  ]),
  InstanceStarted: t.strict({ instanceId: t.string }),
  InstanceStopped: t.strict({ instanceId: t.string, reason: Reason }),
  InstanceTerminated: t.strict({ instanceId: t.string, reason: Reason }),
  /** An empty string removes a setting. */
  InstanceSet: t.strict({ instanceId: t.string, settings: Texts }),
  /** Omitted fields are unchanged. `userData` is sealed. */
  InstanceModified: struct({ instanceId: t.string }, { kind: t.string, groups: Groups, userData: Base64Codec }),
  AttachmentModified: t.strict({ volumeId: t.string, instanceId: t.string, endsWithInstance: t.boolean }),
  /** `publicKey` has the type and the key in OpenSSH format. The private key is never stored. */
  KeyPairAdded: t.intersection([
    t.strict({
      keyPairId: t.string,
      name: t.string,
      kind: t.keyof({ rsa: null, ed25519: null }),
      fingerprint: t.string,
      publicKey: t.string,
    }),
    Owned,
  ]),
  KeyPairDeleted: t.strict({ keyPairId: t.string }),
  /** The default encryption of new volumes in a Region. Without `keyId`, the AWS managed key for EBS is used. */
  DefaultsSet: struct({ account: t.string, region: t.string, isEncrypted: t.boolean }, { keyId: t.string }),
  Tagged: t.strict({ ids: t.readonlyArray(t.string), tags: Tags }),
  /** A tag without a value is removed whatever its value. If no tags are given, all tags are removed. */
  Untagged: t.strict({
    ids: t.readonlyArray(t.string),
    tags: t.readonlyArray(struct({ key: t.string }, { value: t.string })),
  }),
} as const

type Codecs = typeof EVENTS
export type EbsEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type EbsEvent = EventOf<Codecs, keyof Codecs>

/** The log encoding of EBS events. */
export const ebsFacts: TableFacts<EbsEvent> = tableFacts('a fact of EBS', EVENTS)
