import type { Either } from 'fp-ts/lib/Either.js'
import type { TypeOf } from 'io-ts'
import type { Base64 } from '@hsmlab/base'
import type { EventOf, Fact } from '@hsmlab/event-sourcing'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Username } from '../identifiers.ts'
import type { QuorumService } from '../quorum/quorum-service.ts'
import type { HSM_EVENTS, UserRecordCodec } from './codec.ts'

/** `PRECO` is the pre-crypto officer, the only human user on an HSM that has not been activated. */
export type HsmRole = 'PRECO' | 'admin' | 'crypto-user' | 'appliance-user'
/** A password verifier (PBKDF2), sealed under the HSM's own key; the appliance user has none. */
export type SealedVerifier = Base64

/** An account as it is stored in a backup, including its lockout state. */
export type UserRecord = Readonly<TypeOf<typeof UserRecordCodec>>

/** A quorum approval, valid for one use. `key` is 0 for admin services. */
export type Approval = Readonly<{ service: QuorumService; key: number }>

/** The sender of a command: the session, its logged-in user, and the quorum approvals of this login. */
export type Caller = Readonly<{
  session: number
  user: Readonly<{ username: Username; role: HsmRole }> | undefined
  approvals?: ReadonlyArray<Approval>
}>

/** How a key reached this HSM: created or replicated by a client, synchronized from a peer, or restored from a backup. */
export type KeySource = 'client' | 'peer' | 'backup'

/**
 * The origin of a key that was not generated. `through` is the unwrapping key, the base key or the original of a copy. For a plaintext
 * import, it is the temporary key that CloudHSM's library uses, or 0 for a public key. `aesWrap` is true if the unwrapping key was an AES
 * key.
 */
export type KeyOrigin = Readonly<{ by: 'unwrap' | 'derive' | 'import' | 'copy'; through: number; aesWrap: boolean }>

export type HsmProvisioned = EventOf<typeof HSM_EVENTS, 'HsmProvisioned'>

export type HsmEvent = EventOf<typeof HSM_EVENTS>

/** An event with the moment it was decided, in wall microseconds. */
export type HsmFact = Fact<HsmEvent>

/** A refusal can produce events too, so the events are independent of the reply. `uses` is the approval that the command consumes. */
export type HsmDecision<Reply> = Readonly<{
  events: ReadonlyArray<HsmEvent>
  reply: Either<Rejection, Reply>
  uses?: Approval
}>
