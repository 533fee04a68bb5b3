import { canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Ed25519KeyPair, Primitives } from '@hsmlab/crypto'
import { auditedKeyOf, type Cluster, hsmsOf, isMember, targetType } from '@hsmlab/domain/cluster'
import {
  type ClusterMemberships,
  type FormerHsms,
  Membership,
  type SignedMembership,
  trustAnchorStatement,
} from '@hsmlab/protocol'

const documentOf = (cluster: Cluster): string => {
  const { clusterId, membership, mode, hsmType, hsms } = cluster
  const { version } = membership
  const members = membership.members.flatMap((hsmId) => {
    const hsm = hsms[hsmId]
    if (hsm?.identityKey === undefined) return []
    const { identityKey, lane, incarnation, place } = hsm
    const { availabilityZone, eniIp } = place
    const member = { hsmId, availabilityZone, eniIp, lane, identityKey }
    return [incarnation === undefined ? member : { ...member, incarnation }]
  })
  const document = { clusterId, version, mode, hsmType, members }
  const isLimited = targetType(cluster) !== undefined
  return canonicalJson(Membership.encode(isLimited ? { ...document, limitedWrite: true } : document))
}

/** The current membership of a cluster. Ed25519 is deterministic: the same state gives the same signature. */
export const signedMembership = (
  { ed25519 }: Pick<Primitives, 'ed25519'>,
  { privateKey }: Ed25519KeyPair,
  cluster: Cluster,
): SignedMembership => {
  const document = documentOf(cluster)
  return { document, signature: toBase64(ed25519.sign(privateKey, utf8Bytes(document))) }
}

/** Each decommissioned HSM costs the audit sink a subscription to the feed, so only the last ones are listed. */
const DECOMMISSIONED_MAX = 200

/** The HSMs that are leaving or have left, and whose records the audit sink may lack. */
export const formerHsmsOf = (cluster: Cluster): FormerHsms['formerHsms'] => {
  const { clusterId, gone } = cluster
  const leaving = hsmsOf(cluster)
    .filter(({ hsmId, state }) => state === 'DELETE_IN_PROGRESS' && !isMember(cluster, hsmId))
    .map((hsm) => ({ ...hsm, ...hsm.place, identityKey: auditedKeyOf(cluster, hsm), decommissioned: false }))
  return [...Object.values(gone), ...leaving].flatMap(({ hsmId, availabilityZone, identityKey, decommissioned }) =>
    identityKey === undefined
      ? []
      : { clusterId, hsmId, availabilityZone, identityKey, isDecommissioned: decommissioned },
  )
}

export const signedFormerHsms = (
  { ed25519 }: Pick<Primitives, 'ed25519'>,
  { privateKey }: Ed25519KeyPair,
  clusters: ReadonlyArray<Cluster>,
): SignedMembership => {
  const all = clusters.flatMap(formerHsmsOf)
  const decommissioned = all.filter((hsm) => hsm.isDecommissioned).slice(-DECOMMISSIONED_MAX)
  const document = canonicalJson({ formerHsms: [...decommissioned, ...all.filter((hsm) => !hsm.isDecommissioned)] })
  return { document, signature: toBase64(ed25519.sign(privateKey, utf8Bytes(document))) }
}

/** The signed trust anchors of the initialized clusters except those in `known`. */
export const signedTrustAnchors = (
  { ed25519 }: Pick<Primitives, 'ed25519'>,
  { privateKey }: Ed25519KeyPair,
  clusters: ReadonlyArray<Cluster>,
  known: ReadonlyArray<string>,
): NonNullable<ClusterMemberships['trustAnchors']> =>
  clusters.flatMap(({ clusterId, trustAnchor: certificate }) => {
    if (certificate === undefined || known.includes(clusterId)) return []
    const signature = toBase64(ed25519.sign(privateKey, trustAnchorStatement(clusterId, certificate)))
    return [{ clusterId, certificate, signature }]
  })
