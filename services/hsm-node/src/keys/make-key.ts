import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { materialOf } from '@hsmlab/crypto'
import {
  type KeyQuorum,
  keyQuorumRefusal,
  type KeyRecord,
  type KeyTemplate,
  newKeyPair,
  newSecretKey,
  pairMaterial,
  type Shares,
  withQuorum,
  withValue,
} from '@hsmlab/domain/hsm'
import type { KeyHandle, Stamp } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import type { UnsealedKey } from './masking-key.ts'
import type { Session } from '../channel/session-table.ts'

type SharingRequest = Readonly<{ sharedWith: ReadonlyArray<KeyRecord['owner']>; quorum?: KeyQuorum | undefined }>
type Request = SharingRequest & Readonly<{ mechanism: number }>

/** The owner of a new key, and the users with whom it is shared. */
export type KeyOwnership = Pick<UnsealedKey, 'owner' | 'shares'>

/**
 * New keys belong to the user of the session. They can be shared only with crypto users of this HSM, which also limits
 * the length of the list.
 */
export const keyOwnership = (
  { log }: HsmCore,
  { user }: Session,
  { sharedWith, quorum }: SharingRequest,
  stamp: Stamp,
): E.Either<Rejection, KeyOwnership> => {
  if (user === undefined) return E.left(rejection('CKR_USER_NOT_LOGGED_IN', 'Only crypto users make keys.'))
  if (!sharedWith.every((username) => log.state.users.get(username)?.role === 'crypto-user')) {
    return E.left(rejection('CKR_ATTRIBUTE_VALUE_INVALID', 'A key can be shared only with crypto users of this HSM.'))
  }
  const refused = quorum && keyQuorumRefusal(quorum, new Set([user.username, ...sharedWith]).size)
  if (refused !== undefined) return E.left(refused)
  const shares: Shares = Object.fromEntries(sharedWith.map((username) => [username, { shared: true, stamp }]))
  return E.right({ owner: user.username, shares })
}

export const makeSecretKey = (
  core: HsmCore,
  session: Session,
  request: Request & Readonly<{ template: KeyTemplate }>,
  stamp: Stamp,
): E.Either<Rejection, UnsealedKey> => {
  const wanted = newSecretKey(request.template, request.mechanism, core.mode())
  if (E.isLeft(wanted)) return wanted
  const whose = keyOwnership(core, session, request, stamp)
  if (E.isLeft(whose)) return whose
  const handle = core.handles.take(1)
  if (E.isLeft(handle)) return handle
  const { lengthBytes, ...made } = wanted.right
  const value = core.random.bytes(lengthBytes)
  const material = materialOf({ keyClass: 'CKO_SECRET_KEY', keyType: made.fixed.CKA_KEY_TYPE }, value)
  invariant(material !== undefined, 'a key generated alone is a secret key')
  value.fill(0)
  const key = withQuorum(withValue(made, core.engine, material), request.quorum)
  return E.right({ handle: handle.right, ...whose.right, ...key, material })
}

type PairRequest = Request & Readonly<{ publicTemplate: KeyTemplate; privateTemplate: KeyTemplate }>

/** Generates a key pair, and returns the public key first. */
export const makeKeyPair = async (
  core: HsmCore,
  session: Session,
  request: PairRequest,
  stamp: Stamp,
): Promise<E.Either<Rejection, readonly [UnsealedKey, UnsealedKey]>> => {
  const pair = newKeyPair(request.publicTemplate, request.privateTemplate, request.mechanism, core.mode())
  if (E.isLeft(pair)) return pair
  const whose = keyOwnership(core, session, request, stamp)
  if (E.isLeft(whose)) return whose
  const taken = core.handles.take(2)
  if (E.isLeft(taken)) return taken
  const handle = taken.right
  const { publicMaterial, privateMaterial } = await pairMaterial(core.engine, pair.right.parameters)
  const publicKey = withValue(pair.right.public, core.engine, publicMaterial)
  const privateKey = withQuorum(withValue(pair.right.private, core.engine, publicMaterial), request.quorum)
  return E.right([
    // Public keys are visible to everybody, so they are not shared.
    { handle, ...whose.right, shares: {}, ...publicKey, material: publicMaterial },
    { handle: (handle + 1) as KeyHandle, ...whose.right, ...privateKey, material: privateMaterial },
  ])
}
