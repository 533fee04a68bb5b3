import * as t from 'io-ts'
import { Base64Codec, type EventOf, struct, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

/** Volumes, snapshots and instances are named as in EC2's API. Moments are microseconds of the Region's time; sizes are GiB. */

const yes = t.literal(true)
const Texts = t.readonly(t.record(t.string, t.string))

/** The data key, as KMS encrypted it. `context`: the volume or snapshot that it was made for, in `aws:ebs:id`. */
const Seal = t.strict({ keyArn: t.string, dataKey: Base64Codec, context: t.string })
export type Seal = t.TypeOf<typeof Seal>

/** A block of 512 KiB. `sum`: SHA-256 of its bytes on the disk, in Base64. */
const Block = t.strict({ index: t.number, file: t.string, sum: t.string })
export type Block = t.TypeOf<typeof Block>

const Tag = t.strict({ key: t.string, value: t.string })
const Tags = t.readonlyArray(Tag)

/** `token`: with which the client makes sure that a repeated request makes nothing new. */
const Owned = struct({ account: t.string, region: t.string, tags: Tags }, { token: t.string })

const Performance = t.exact(t.partial({ iops: t.number, throughput: t.number, isShared: yes }))

/** `hostKey`: the file with the data key that the host of the instance has. `grantId`: the grant by which it got the key. */
const HostKey = t.exact(t.partial({ hostKey: t.string, grantId: t.string }))
export type HostKey = t.TypeOf<typeof HostKey>

const Groups = t.readonlyArray(t.strict({ id: t.string, name: t.string }))

const Reason = t.strict({ code: t.string, message: t.string })

const EVENTS = {
  /** `blocksOf`: the snapshot whose blocks are the first ones of the volume. */
  VolumeCreated: t.intersection([
    t.strict({ volumeId: t.string, zone: t.string, size: t.number, kind: t.string }),
    Owned,
    Performance,
    t.exact(t.partial({ snapshotId: t.string, seal: Seal, blocksOf: t.string })),
  ]),
  /** The volume as it is from now on. */
  VolumeModified: t.intersection([t.strict({ volumeId: t.string, size: t.number, kind: t.string }), Performance]),
  VolumeDeleted: t.strict({ volumeId: t.string }),
  VolumeAttached: t.intersection([
    t.strict({ volumeId: t.string, instanceId: t.string, device: t.string }),
    t.exact(t.partial({ endsWithInstance: yes })),
    HostKey,
  ]),
  VolumeDetached: t.strict({ volumeId: t.string, instanceId: t.string }),
  /** Without a key: the host has forgotten it, because the instance has stopped. */
  HostKeyChanged: t.intersection([t.strict({ volumeId: t.string, instanceId: t.string }), HostKey]),
  /** Of a volume, or of a snapshot that is being written. */
  BlocksWritten: t.strict({ id: t.string, blocks: t.readonlyArray(Block) }),
  /**
   * `volumeId`: what DescribeSnapshots calls so. `line`: the same in snapshots that can be compared. `blocksOf`: the volume or
   * snapshot whose blocks it has. `timeout`: minutes without a write after which a snapshot that is written block by block fails.
   */
  SnapshotStarted: t.intersection([
    t.strict({ snapshotId: t.string, volumeId: t.string, size: t.number, description: t.string, line: t.string }),
    Owned,
    t.exact(t.partial({ seal: Seal, blocksOf: t.string, timeout: t.number })),
  ]),
  SnapshotCompleted: t.strict({ snapshotId: t.string }),
  SnapshotFailed: t.strict({ snapshotId: t.string, message: t.string }),
  SnapshotDeleted: t.strict({ snapshotId: t.string }),
  /** `settings`: what clients asked for and get back, by the names of EC2's API. */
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
  /** An empty text takes a setting away. */
  InstanceSet: t.strict({ instanceId: t.string, settings: Texts }),
  /** What is left out stays. `userData` is sealed. */
  InstanceModified: struct({ instanceId: t.string }, { kind: t.string, groups: Groups, userData: Base64Codec }),
  AttachmentModified: t.strict({ volumeId: t.string, instanceId: t.string, endsWithInstance: t.boolean }),
  /** `publicKey`: type and key as in a line of OpenSSH. The private key is stored nowhere. */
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
  /** What new volumes of a Region are encrypted with. Without `keyId`: the AWS managed key of EBS. */
  DefaultsSet: struct({ account: t.string, region: t.string, isEncrypted: t.boolean }, { keyId: t.string }),
  Tagged: t.strict({ ids: t.readonlyArray(t.string), tags: Tags }),
  /** Without a value: whatever it is. Without any tags: all of them. */
  Untagged: t.strict({
    ids: t.readonlyArray(t.string),
    tags: t.readonlyArray(struct({ key: t.string }, { value: t.string })),
  }),
} as const

type Codecs = typeof EVENTS
export type EbsEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type EbsEvent = EventOf<Codecs, keyof Codecs>

/** How the facts of EBS lie on its log. */
export const ebsFacts: TableFacts<EbsEvent> = tableFacts('a fact of EBS', EVENTS)
