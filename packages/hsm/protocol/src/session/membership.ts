import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'

/** One HSM in the membership document. The controller assigns `lane`, the high bits of the handles that the HSM allocates. */
export const Member = t.intersection([
  t.strict({
    hsmId: HsmIdCodec,
    availabilityZone: AvailabilityZoneCodec,
    eniIp: t.string,
    lane: t.number,
    /** Ed25519: signs the heads of its log. */
    identityKey: Base64Codec,
  }),
  /** How often the cluster had been restored from an old backup when the HSM joined. Only HSMs of the same incarnation sync. */
  t.exact(t.partial({ incarnation: t.number })),
])
export type Member = t.TypeOf<typeof Member>

/** The HSMs of a cluster, signed by the controller (Ed25519 over the canonical JSON). `version` only increases. */
export const Membership = t.intersection([
  t.strict({
    clusterId: ClusterIdCodec,
    version: t.number,
    mode: t.keyof({ FIPS: null, NON_FIPS: null }),
    hsmType: t.string,
    members: t.readonlyArray(Member),
  }),
  /** Set while the HSM type of the cluster changes: token keys, their attributes and users are read-only. */
  t.exact(t.partial({ limitedWrite: t.boolean })),
])
export type Membership = t.TypeOf<typeof Membership>

/** The HSMs that are not members any more, for the audit sink. The controller signs the list like a membership. */
export const FormerHsms = t.strict({
  formerHsms: t.readonlyArray(
    t.strict({
      clusterId: ClusterIdCodec,
      hsmId: HsmIdCodec,
      availabilityZone: AvailabilityZoneCodec,
      identityKey: Base64Codec,
      isDecommissioned: t.boolean,
    }),
  ),
})
export type FormerHsms = t.TypeOf<typeof FormerHsms>
