import type { Base64 } from '@hsmlab/base'
import type { AdminService, QuorumService, TokenTimeouts } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { LocalToken } from '@hsmlab/operator-api'
import type { ApprovalSignature } from '@hsmlab/protocol'
import type { Consensus, ClientResult } from './api.ts'

/** An HSM's challenge and the user's signature over it. */
export type SignedChallenge = Readonly<{ unsigned: Base64; signed: Base64 }>

/** A change of the user's signing key together with the password. `publicKey`: SubjectPublicKeyInfo for MFA. */
export type FactorChange = Readonly<{
  publicKey?: Base64
  changesQuorum?: boolean
  leavesQuorum?: boolean
  /** The signatures by the private key of `publicKey`, one for each HSM. */
  signed?: ReadonlyArray<SignedChallenge>
}>

export type ClusterToken = Readonly<LocalToken>

/** Quorum approval (M of N) and its signing keys, which MFA uses too. HSMs do not synchronise these settings. */
export interface Quorum {
  readonly values: () => ClientResult<Readonly<Record<AdminService, Consensus<number>>>>
  readonly setValue: (service: AdminService, value: number) => ClientResult<void>
  readonly timeouts: () => ClientResult<Readonly<Record<keyof TokenTimeouts, Consensus<number>>>>
  readonly setTimeouts: (timeouts: Partial<TokenTimeouts>) => ClientResult<void>
  /** Returns the `approval_data` of a new token, with a record of each HSM. `key` is 0 for the services of admins. */
  readonly issue: (service: QuorumService, key: KeyHandle | 0) => ClientResult<Base64>
  /** Approves this login's next operation of the token's service. */
  readonly approve: (approvalData: Base64, signatures: ReadonlyArray<ApprovalSignature>) => ClientResult<void>
  readonly tokens: () => ClientResult<ReadonlyArray<ClusterToken>>
  readonly deleteTokens: (scope: 'user' | 'all') => ClientResult<void>
  /** Registers a signing key of the logged-in user. */
  readonly register: (publicKey: Base64, approvalData: Base64, signature: Base64) => ClientResult<void>
  /** One challenge for each HSM, valid for the next `login` or `changePassword`. */
  readonly challenges: () => ClientResult<ReadonlyArray<Base64>>
}
