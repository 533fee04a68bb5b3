import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { AvailabilityZoneCodec } from '@hsmlab/domain'

/** Raw Ed25519 or X25519 keys. */
export const KeyPair = t.strict({ privateKey: Base64Codec, publicKey: Base64Codec })
export type KeyPair = t.TypeOf<typeof KeyPair>

/**
 * The secrets of each service of an instance, one file per service. They are written when the instance is created. Signing keys are
 * Ed25519, channel keys X25519, all raw.
 */
export const ControllerKeys = t.strict({
  signingKey: KeyPair,
  channelKey: KeyPair,
  /** The hsm-nodes, one for each zone. The member keeps its old name, because key files have it. */
  racks: t.readonlyArray(t.strict({ availabilityZone: AvailabilityZoneCodec, publicKey: Base64Codec })),
  logMacKey: Base64Codec,
})
export type ControllerKeys = t.TypeOf<typeof ControllerKeys>

export const HsmNodeKeys = t.strict({
  availabilityZone: AvailabilityZoneCodec,
  channelKey: KeyPair,
  controllerPublicKey: Base64Codec,
  manufacturerKey: Base64Codec,
  awsKey: Base64Codec,
  /** The public key of the client proxy's TLS listener, which HSMs certify. */
  doorPublicKey: Base64Codec,
})
export type HsmNodeKeys = t.TypeOf<typeof HsmNodeKeys>

export const AuditSinkKeys = t.strict({ logMacKey: Base64Codec, controllerSigningKey: Base64Codec })
export type AuditSinkKeys = t.TypeOf<typeof AuditSinkKeys>

/** `doorKey` is an Ed25519 key, from which the key of the TLS listener is derived. */
export const ClientProxyKeys = t.strict({ controllerSigningKey: Base64Codec, doorKey: KeyPair })
export type ClientProxyKeys = t.TypeOf<typeof ClientProxyKeys>

/** The key file of a service names its logs. Files of earlier versions do not. */
export const LogsKept = t.type({ logs: t.readonlyArray(t.string) })

/** `logMacKey` seals temporary credentials. `rootKey` seals all data that KMS stores. */
export const RegionKeys = t.strict({ logMacKey: Base64Codec, rootKey: Base64Codec, controllerSigningKey: Base64Codec })
export type RegionKeys = t.TypeOf<typeof RegionKeys>

/** X25519, for calls of the region over the bus: its key, and the public keys of the services that it calls. */
export const CallerKeys = t.strict({ callKey: KeyPair, controllerCallKey: Base64Codec, auditCallKey: Base64Codec })

/** The X25519 keys of a service that the region calls: its own key pair, and the region's public key. */
export const CalledKeys = t.strict({ callKey: KeyPair, regionCallKey: Base64Codec })
