import * as t from 'io-ts'
import { MtlsLevel } from '@hsmlab/domain/hsm'
import { Cluster, inconsistent, Nothing, params } from './cluster-params.ts'

/** A trust anchor over all HSMs; mirrors `ClusterAnchor` of the client library. */
export const LocalAnchor = t.strict({
  reference: t.number,
  certificate: t.string,
  coverage: t.union([t.literal('full'), inconsistent]),
})

/** The mTLS methods for `cloudhsm-cli`. */
export const MTLS_METHODS = {
  mtls: {
    /** Only the enforcement level needs a login, so `listsAnchors` works without one. */
    params: t.intersection([Cluster, t.exact(t.partial({ listsAnchors: t.boolean }))]),
    result: t.strict({ level: t.union([MtlsLevel, inconsistent]), anchors: t.readonlyArray(LocalAnchor) }),
  },
  registerTrustAnchor: {
    /** `isDer` is true if the tool has converted the certificate from DER. */
    params: t.intersection([params({ certificate: t.string }), t.exact(t.partial({ isDer: t.boolean }))]),
    result: t.strict({ reference: t.number }),
  },
  deregisterTrustAnchor: { params: params({ reference: t.number }), result: Nothing },
  setMtlsLevel: { params: params({ level: MtlsLevel }), result: Nothing },
} as const
