import * as t from 'io-ts'
import { Base64Codec, struct, utf8Bytes } from '@hsmlab/base'
import { ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'

/** Canonical JSON of a `Membership`, and the controller's Ed25519 signature over its UTF-8 bytes. */
export const SignedMembership = t.strict({ document: t.string, signature: Base64Codec })
export type SignedMembership = t.TypeOf<typeof SignedMembership>

/**
 * Also requests the customer's CA of every cluster except the listed clusters. `heldAt` makes the request a long poll: the controller holds
 * it while its log has this length.
 */
export const MembershipsRequest = struct(
  { trustAnchorsBut: t.readonlyArray(t.string) },
  { heldAt: t.number, withFormer: t.boolean },
)

/** The statement that the controller signs to attest which CA initialized a cluster. A cluster's CA never changes. */
export const trustAnchorStatement = (clusterId: string, certificate: string): Uint8Array =>
  utf8Bytes(`hsmlab trust anchor\n${clusterId}\n${certificate}`)

const SignedTrustAnchor = t.strict({ clusterId: ClusterIdCodec, certificate: t.string, signature: Base64Codec })

/**
 * The response at `subjects.memberships`: one membership per cluster, as canonical JSON. `fullDisks` lists the HSMs that are stopped
 * because their disk is full. That list is not signed, and only affects the text of an error. `subnets` has the CIDR blocks of the
 * HSMs outside the default subnets. `position` is the length of the controller's log, and answers only a `MembershipsRequest`.
 * `former` answers `withFormer`. Its document is a `FormerHsms`.
 */
export const ClusterMemberships = struct(
  { memberships: t.readonlyArray(SignedMembership) },
  {
    position: t.number,
    former: SignedMembership,
    subnets: t.readonlyArray(t.string),
    fullDisks: t.readonlyArray(t.string),
    trustAnchors: t.readonlyArray(SignedTrustAnchor),
  },
)
export type ClusterMemberships = t.TypeOf<typeof ClusterMemberships>

/**
 * The public greeting of an HSM. The receiver must verify it. `clusterCertificate` must chain to the customer's CA.
 * `staticSignature` is the cluster key's signature over `staticKeyStatement` (SHA-256, with RSA PKCS#1 v1.5 or ECDSA in
 * DER). The controller has signed `membership`.
 */
export const HsmHello = t.strict({
  clusterId: ClusterIdCodec,
  hsmId: HsmIdCodec,
  clusterCertificate: t.string,
  staticKey: Base64Codec,
  staticSignature: Base64Codec,
  membership: SignedMembership,
})
export type HsmHello = t.TypeOf<typeof HsmHello>

/** The text that the cluster key signs. It binds an X25519 key to an HSM and its cluster. */
export const staticKeyStatement = (clusterId: string, hsmId: string, staticKey: string): string =>
  `hsmlab static key 1\n${clusterId}\n${hsmId}\n${staticKey}\n`

/** The Noise prologue: binds a channel to the protocol's version, the cluster and the HSM. */
export const channelPrologue = (clusterId: string, hsmId: string): string =>
  `hsmlab channel 1\n${clusterId}\n${hsmId}\n`

/** The first message of a client with mTLS: its certificate and the intermediate ones, as PEM. */
export const ClientProof = t.strict({ certificates: t.string, signature: Base64Codec })
export type ClientProof = t.TypeOf<typeof ClientProof>

/**
 * The text that a client's key signs (SHA-256, RSA PKCS#1 v1.5 or ECDSA in DER). It binds the client to this handshake
 * with this HSM.
 */
export const clientStatement = (clusterId: string, hsmId: string, ephemeralKey: string): string =>
  `hsmlab client 1\n${clusterId}\n${hsmId}\n${ephemeralKey}\n`

/**
 * The text that the TLS listener's key signs in the place of a client's key. The listener has verified in its own handshake that a program
 * on the network holds the key of `certificates`. `statement` is the `clientStatement`.
 */
export const listenerStatement = (statement: Uint8Array, certificates: string): Uint8Array =>
  Uint8Array.from([...utf8Bytes(`hsmlab listener 1\n${certificates}\n`), ...statement])

/**
 * Handshake request: `proxyId` (16 bytes, chosen by the proxy) and Noise message 1. Reply: channel number (8 bytes) and
 * Noise message 2. `proxyId` is also the name under which the proxy listens for the HSM's frames. An HSM that refuses the
 * client's certificate opens no channel, and sends its `ListenerIdentity` as the payload of message 2.
 */
export const PROXY_ID_SIZE = 16
export const CHANNEL_ID_SIZE = 8
