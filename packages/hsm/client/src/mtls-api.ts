import type { MtlsLevel, TrustAnchor } from '@hsmlab/domain/hsm'
import type { Consensus, ClientResult } from './api.ts'

/** A trust anchor, and whether all HSMs have it. */
export type ClusterAnchor = TrustAnchor & Readonly<{ coverage: 'full' | 'inconsistent' }>

/** The mTLS settings of the HSMs. HSMs do not synchronise them; repeating a change completes it. */
export interface Mtls {
  readonly policy: () => ClientResult<Readonly<{ level: Consensus<MtlsLevel>; anchors: ReadonlyArray<ClusterAnchor> }>>
  /** `certificate` is PEM. Returns the anchor's reference. */
  readonly register: (certificate: string) => ClientResult<number>
  readonly deregister: (reference: number) => ClientResult<void>
  /** The level `cluster` disconnects all clients without a certificate. */
  readonly setLevel: (level: MtlsLevel) => ClientResult<void>
}
