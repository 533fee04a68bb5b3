import * as E from 'fp-ts/lib/Either.js'
import { allowed } from '@hsmlab/crypto'
import { type KeyFunction, mayUse, NO_OBJECT } from '@hsmlab/domain/hsm'
import type { Mechanism, Rejection } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import type { UsableKey } from './open-keys.ts'
import type { Session } from '../channel/session-table.ts'

/** On this refusal, clients try another HSM. A hidden key and a missing key get the same refusal. */
const NOT_HERE = E.left(NO_OBJECT)

/** Finds a key that this session can see. The session may still lack the right to use it. */
export const visibleKey = (core: HsmCore, session: Session, handle: number): E.Either<Rejection, UsableKey> => {
  const key = core.openKeys.find(session, handle)
  if (E.isLeft(key)) return key.left._tag === 'CKR_KEY_HANDLE_INVALID' ? NOT_HERE : key
  return mayUse(key.right, session.user, 'read') === undefined ? key : NOT_HERE
}

/** Why the mechanism cannot be used for this function and key type in this cluster, or `undefined` if it can. */
export const mechanismRefusal = (
  core: HsmCore,
  { fixed }: Pick<UsableKey, 'fixed'>,
  { type }: Mechanism,
  fn: 'wrap' | 'unwrap' | 'derive',
): Rejection | undefined => allowed(type, core.mode(), fixed.CKA_KEY_TYPE, fn)

/** Finds a key that this session may use for `fn` now. */
export const keyFor = (
  core: HsmCore,
  session: Session,
  handle: number,
  fn: KeyFunction,
): E.Either<Rejection, UsableKey> => {
  const key = visibleKey(core, session, handle)
  const refused = E.isLeft(key) ? undefined : mayUse(key.right, session.user, fn)
  return refused === undefined ? key : E.left(refused)
}
