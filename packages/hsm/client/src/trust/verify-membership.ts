import * as E from 'fp-ts/lib/Either.js'
import { decodeJson, fromBase64, utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import { Membership, type SignedMembership } from '@hsmlab/protocol'
import type { TrustFailure } from './trust-failure.ts'

/** The most members that are accepted. A cluster has at most 28 HSMs (AWS CloudHSM quotas). */
const MEMBERS_MAX = 64

/** Verifies and reads a membership. The signature is checked before the content is read. */
export const verifyMembership = (
  { ed25519 }: Primitives,
  controllerKey: Uint8Array,
  { document, signature }: SignedMembership,
): E.Either<TrustFailure, Membership> => {
  if (!ed25519.verify(controllerKey, utf8Bytes(document), fromBase64(signature))) {
    return E.left({ _tag: 'MembershipForged' })
  }
  const membership = decodeJson(Membership, document)
  if (membership === undefined || membership.members.length > MEMBERS_MAX) {
    return E.left({ _tag: 'MembershipMalformed' })
  }
  return E.right(membership)
}
