import * as t from 'io-ts'
import { Base64Codec, oneOf, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'
import { KEY_SPECS, type KeySpec } from './specs.ts'

/** Keys, aliases and grants are identified by ARNs. Timestamps are in microseconds of the Region's time. */

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))
const Texts = t.readonlyArray(t.string)
const Context = t.readonly(t.record(t.string, t.string))

const KeyUsageCodec = oneOf(
  'ENCRYPT_DECRYPT',
  'SIGN_VERIFY',
  'GENERATE_VERIFY_MAC',
  'KEY_AGREEMENT',
  'ENCAPSULATE_DECAPSULATE',
)
const KeySpecCodec = oneOf(...(Object.keys(KEY_SPECS) as ReadonlyArray<KeySpec>))

/** One version of a key's material. `sealed` is encrypted under the Region's root key. */
export const Material = struct(
  { materialId: t.string, sealed: Base64Codec },
  { expiresAt: t.number, description: t.string },
)
export type Material = t.TypeOf<typeof Material>

/** A key in the HSMs of a key store. `backingId`: its CKA_ID, in hexadecimal. */
const Backing = t.strict({ storeId: t.string, clusterId: t.string, backingId: t.string, handle: t.number })

const KeyCreated = struct(
  {
    arn: t.string,
    account: t.string,
    region: t.string,
    keyId: t.string,
    spec: KeySpecCodec,
    usage: KeyUsageCodec,
    origin: oneOf('AWS_KMS', 'EXTERNAL', 'AWS_CLOUDHSM'),
    manager: oneOf('AWS', 'CUSTOMER'),
    description: t.string,
    policy: t.string,
    tags: Tags,
  },
  {
    materials: t.readonlyArray(Material),
    backing: Backing,
    /** The Region of the primary key. Only multi-Region keys have it. */
    primaryRegion: t.string,
  },
)

const GrantCreated = struct(
  { keyArn: t.string, grantId: t.string, grantee: t.string, operations: Texts, issuer: t.string },
  { name: t.string, retiring: t.string, contextEquals: Context, contextSubset: Context },
)

export const ConnectionErrorCode = oneOf(
  'CLUSTER_NOT_FOUND',
  'INSUFFICIENT_CLOUDHSM_HSMS',
  'INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET',
  'INTERNAL_ERROR',
  'INVALID_CREDENTIALS',
  'NETWORK_ERRORS',
  'SUBNET_NOT_FOUND',
  'USER_LOCKED_OUT',
  'USER_LOGGED_IN',
  'USER_NOT_FOUND',
)
export type ConnectionErrorCode = t.TypeOf<typeof ConnectionErrorCode>

/** The resources that KMS created in the cluster's VPC, with one network interface in each subnet of the cluster. */
export const Attachment = t.strict({
  groupId: t.string,
  interfaces: t.readonlyArray(t.strict({ eniId: t.string, subnetId: t.string, address: t.string })),
})
export type Attachment = t.TypeOf<typeof Attachment>

const EVENTS = {
  KeyCreated,
  KeyEnabled: t.strict({ arn: t.string }),
  KeyDisabled: t.strict({ arn: t.string }),
  KeyDescribed: t.strict({ arn: t.string, description: t.string }),
  KeyPolicyPut: t.strict({ arn: t.string, policy: t.string }),
  KeyTagged: t.strict({ arn: t.string, tags: Tags }),
  KeyUntagged: t.strict({ arn: t.string, tagKeys: Texts }),
  KeyDeletionScheduled: t.strict({ arn: t.string, days: t.number }),
  KeyDeletionCancelled: t.strict({ arn: t.string }),
  KeyDeleted: t.strict({ arn: t.string }),
  KeyRotationEnabled: t.strict({ arn: t.string, days: t.number, nextAt: t.number }),
  KeyRotationDisabled: t.strict({ arn: t.string }),
  KeyRotated: t.strict({ arn: t.string, material: Material, rotation: oneOf('AUTOMATIC', 'ON_DEMAND') }),
  /** `isPending`: the material becomes current at the next rotation. */
  KeyMaterialImported: t.strict({ arn: t.string, material: Material, isPending: t.boolean }),
  /** The material of a replica's primary key, oldest first. The replica needs all of it. */
  KeyMaterialsAwaited: t.strict({
    arn: t.string,
    materials: t.readonlyArray(struct({ materialId: t.string }, { rotatedAt: t.number })),
  }),
  KeyMaterialDeleted: t.strict({ arn: t.string, materialId: t.string }),
  KeyMaterialExpired: t.strict({ arn: t.string, materialId: t.string }),
  /** No HSM of the cluster has the key any more. */
  BackingKeyLost: t.strict({ arn: t.string }),
  PrimaryRegionUpdated: t.strict({ arn: t.string, primaryRegion: t.string }),
  KeysUsed: t.strict({
    uses: t.readonlyArray(t.strict({ arn: t.string, operation: t.string, usedAt: t.number, requestId: t.string })),
  }),
  AliasPointed: t.strict({
    aliasArn: t.string,
    account: t.string,
    region: t.string,
    name: t.string,
    keyArn: t.string,
  }),
  AliasDeleted: t.strict({ aliasArn: t.string }),
  GrantCreated,
  GrantRetired: t.strict({ keyArn: t.string, grantId: t.string }),
  GrantRevoked: t.strict({ keyArn: t.string, grantId: t.string }),
  KeyStoreCreated: t.strict({
    storeId: t.string,
    account: t.string,
    region: t.string,
    name: t.string,
    clusterId: t.string,
    trustAnchor: t.string,
    sealedPassword: Base64Codec,
  }),
  KeyStoreRenamed: t.strict({ storeId: t.string, name: t.string }),
  KeyStoreMoved: t.strict({ storeId: t.string, clusterId: t.string }),
  KeyStorePasswordGiven: t.strict({ storeId: t.string, sealedPassword: Base64Codec }),
  /** hsmlab has given this password to `kmsuser` in the ready-made cluster. Some HSMs may lack it until the set-up has ended. */
  KeyStoreSetUpBegun: t.strict({ storeId: t.string, sealedPassword: Base64Codec }),
  KeyStoreSetUpEnded: t.strict({ storeId: t.string }),
  KeyStoreConnecting: t.strict({ storeId: t.string }),
  KeyStoreAttached: t.strict({ storeId: t.string, attachment: Attachment }),
  /** KMS is about to change the password of `kmsuser` to this one. */
  KeyStorePasswordDrawn: t.strict({ storeId: t.string, sealedPassword: Base64Codec }),
  KeyStoreConnected: t.strict({ storeId: t.string }),
  KeyStoreFailed: t.strict({ storeId: t.string, errorCode: ConnectionErrorCode }),
  KeyStoreDisconnecting: t.strict({ storeId: t.string }),
  KeyStoreDisconnected: t.strict({ storeId: t.string }),
  KeyStoreDeleted: t.strict({ storeId: t.string }),
  /** The offset of the Region's time from the machine's clock. */
  TimeMoved: t.strict({ aheadMicros: t.number }),
  /** A move of the Region's time by `byMicros` does not count against STS sessions. */
  SessionsSpared: t.strict({ byMicros: t.number }),
  /** A fault has expired the role sessions with a lower serial. */
  RoleSessionsExpired: t.strict({ serialMin: t.number }),
} as const

type Codecs = typeof EVENTS
export type KmsEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type KmsEvent = EventOf<Codecs, keyof Codecs>

/** The codecs of the events in the KMS log. */
export const kmsFacts: TableFacts<KmsEvent> = tableFacts('a fact of KMS', EVENTS)
