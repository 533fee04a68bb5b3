import * as t from 'io-ts'

/** `cluster`: clients must present a certificate that chains to a trust anchor. */
export const MtlsLevel = t.keyof({ none: null, cluster: null })
export type MtlsLevel = t.TypeOf<typeof MtlsLevel>

/** PEM: a root, or intermediates with their root last. */
export const TrustAnchor = t.strict({ reference: t.number, certificate: t.string })
export type TrustAnchor = t.TypeOf<typeof TrustAnchor>

/** Which clients an HSM accepts ("Set up mutual TLS between client and AWS CloudHSM"). */
export const MtlsPolicy = t.strict({ level: MtlsLevel, anchors: t.readonlyArray(TrustAnchor) })
export type MtlsPolicy = t.TypeOf<typeof MtlsPolicy>

export const INITIAL_MTLS_POLICY: MtlsPolicy = { level: 'none', anchors: [] }
export const TRUST_ANCHORS_MAX = 2
