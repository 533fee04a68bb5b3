import type { Either } from 'fp-ts/lib/Either.js'
import type { TypeOf } from 'io-ts'
import type { Base64, EventOf, Fact } from '@hsmlab/event-sourcing'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Username } from '../identifiers.ts'
import type { QuorumService } from '../quorum/quorum-service.ts'
import type { HSM_EVENTS, UserRecordCodec } from './codec.ts'

/** `PRECO` is the pre-crypto-officer, the only person on a HSM that was never activated. */
export type HsmRole = 'PRECO' | 'admin' | 'crypto-user' | 'appliance-user'
/** A password verifier (PBKDF2), sealed under the HSM's own key; the appliance user has none. */
export type SealedVerifier = Base64

/** The account as a backup carries it: what locks it travels too. */
export type UserRecord = Readonly<TypeOf<typeof UserRecordCodec>>

/** What enough others have approved, once; `key` is 0 for the services of admins. */
export type Approval = Readonly<{ service: QuorumService; key: number }>

/** Who asks: the session, the user logged in on it, and what others have approved for this login. */
export type Caller = Readonly<{
  session: number
  user: Readonly<{ username: Username; role: HsmRole }> | undefined
  approvals?: ReadonlyArray<Approval>
}>

/** How a key came onto this HSM: made here, copied by a client, repaired from a peer, or out of a backup. */
export type KeySource = 'client' | 'peer' | 'backup'

/**
 * How a key came to be that was not generated. `through` is the key that unwrapped it or that it was derived or copied
 * from; of one imported in the clear the temporary key that CloudHSM's library brings it in with, 0 for public keys.
 * `aesWrap`: an AES key opened the wrapping.
 */
export type KeyOrigin = Readonly<{ by: 'unwrap' | 'derive' | 'import' | 'copy'; through: number; aesWrap: boolean }>

export type HsmProvisioned = EventOf<typeof HSM_EVENTS, 'HsmProvisioned'>

export type HsmEvent = EventOf<typeof HSM_EVENTS>

/** An event with the moment it was decided, in wall microseconds. */
export type HsmFact = Fact<HsmEvent>

/**
 * A refusal can be a fact too: the events do not depend on the reply. `uses` is the approval that the
 * caller has no longer once this has happened.
 */
export type HsmDecision<Reply> = Readonly<{
  events: ReadonlyArray<HsmEvent>
  reply: Either<Rejection, Reply>
  uses?: Approval
}>
