import * as E from 'fp-ts/lib/Either.js'
import { rejection } from '@hsmlab/pkcs11'
import type { CommandId } from '../identifiers.ts'
import { type MtlsLevel, TRUST_ANCHORS_MAX, type TrustAnchor } from '../mtls/mtls-policy.ts'
import { refused } from './decision.ts'
import type { Caller, HsmDecision } from './messages.ts'
import { adminClearance } from './quorum-approval.ts'
import { repetition } from './repetition.ts'
import { type HsmState, mtlsPolicyOf } from './state.ts'
import { mtlsRefusal } from './type-rules.ts'

const already = <Reply>(reply: Reply): HsmDecision<Reply> => ({ events: [], reply: E.right(reply) })

const NO_ADMIN = rejection('CKR_USER_NOT_LOGGED_IN', 'Only an admin may do this.')
const FULL = rejection('CKR_FUNCTION_FAILED', `The HSM holds at most ${TRUST_ANCHORS_MAX} trust anchors.`)
const LAST = rejection('CKR_FUNCTION_FAILED', 'While mTLS is enforced, the last trust anchor stays.')

const freeReference = (anchors: ReadonlyArray<TrustAnchor>, wanted = 1): number => {
  const isFree = (reference: number): boolean => !anchors.some((anchor) => anchor.reference === reference)
  if (Number.isSafeInteger(wanted) && wanted > 0 && isFree(wanted)) return wanted
  let reference = 1
  while (!isFree(reference)) reference += 1
  return reference
}

/**
 * Repeating the command repairs a cluster in which only some HSMs have the anchor. `reference` is the client's preferred reference: either
 * one that is free on the other HSMs, or the one that the anchor has there.
 */
export const decideRegisterTrustAnchor = (
  state: HsmState,
  caller: Caller,
  command: Readonly<{ commandId: CommandId; certificate: string; reference?: number }>,
): HsmDecision<number> => {
  const { commandId, certificate } = command
  const { session, user } = caller
  if (user?.role !== 'admin') return refused(NO_ADMIN)
  const unknown = mtlsRefusal(state)
  if (unknown !== undefined) return refused(unknown)
  const { anchors } = mtlsPolicyOf(state)
  const standing = anchors.find((anchor) => anchor.certificate === certificate)
  if (standing !== undefined) return already(standing.reference)
  const cleared = adminClearance(state, caller, 'cluster')
  if (E.isLeft(cleared)) return refused(cleared.left)
  if (anchors.length >= TRUST_ANCHORS_MAX) return refused(FULL)
  const reference = freeReference(anchors, command.reference)
  return {
    events: [{ type: 'TrustAnchorRegistered', session, ...user, commandId, anchor: { reference, certificate } }],
    reply: E.right(reference),
    ...(cleared.right && { uses: cleared.right }),
  }
}

export const decideDeregisterTrustAnchor = (
  state: HsmState,
  caller: Caller,
  { commandId, reference }: Readonly<{ commandId: CommandId; reference: number }>,
): HsmDecision<void> => {
  const { session, user } = caller
  if (user?.role !== 'admin') return refused(NO_ADMIN)
  const { anchors, level } = mtlsPolicyOf(state)
  if (!anchors.some((anchor) => anchor.reference === reference)) return already(undefined)
  const cleared = adminClearance(state, caller, 'cluster')
  if (E.isLeft(cleared)) return refused(cleared.left)
  if (level === 'cluster' && anchors.length === 1) return refused(LAST)
  return {
    events: [{ type: 'TrustAnchorDeregistered', session, ...user, commandId, reference }],
    reply: E.right(undefined),
    ...(cleared.right && { uses: cleared.right }),
  }
}

/** `isMutual` is true if the caller has presented a client certificate, so that enforcing mTLS cannot lock the caller out. */
export const decideSetMtlsLevel = (
  state: HsmState,
  caller: Caller,
  { commandId, level }: Readonly<{ commandId: CommandId; level: MtlsLevel }>,
  isMutual: boolean,
): HsmDecision<void> => {
  const before = repetition(state, commandId, 'MtlsLevelSet', () => undefined)
  if (before !== undefined) return before
  const { session, user } = caller
  if (user?.role !== 'admin' || user.username !== 'admin') {
    return refused(rejection('CKR_USER_NOT_LOGGED_IN', 'Only the user admin sets the enforcement of mTLS.'))
  }
  // A repetition updates HSMs that missed the change. An HSM that already has the level needs no second approval.
  if (mtlsPolicyOf(state).level === level) return already(undefined)
  if (!isMutual) {
    return refused(rejection('CKR_FUNCTION_FAILED', 'Enforcement is set over a connection that uses mTLS itself.'))
  }
  const cleared = adminClearance(state, caller, 'cluster')
  if (E.isLeft(cleared)) return refused(cleared.left)
  return {
    events: [{ type: 'MtlsLevelSet', session, ...user, commandId, level }],
    reply: E.right(undefined),
    ...(cleared.right && { uses: cleared.right }),
  }
}
