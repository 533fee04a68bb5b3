import * as E from 'fp-ts/lib/Either.js'
import { checkMechanism, type MechanismFunction } from '@hsmlab/crypto'
import { mayUse, NO_OBJECT } from '@hsmlab/domain/hsm'
import { type Mechanism, reasonOf, type Rejection } from '@hsmlab/pkcs11'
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

/**
 * Why the key cannot be used with this mechanism, or `undefined` if it can. `denied` is the result of access control. An unsuitable
 * mechanism replaces the hint to set a usage flag, because that would not help.
 */
export const useRefusal = (
  core: HsmCore,
  { fixed }: Pick<UsableKey, 'fixed'>,
  { type }: Mechanism,
  fn: MechanismFunction,
  denied: Rejection | undefined,
): Rejection | undefined => {
  const unsuitable = checkMechanism(type, core.mode(), fixed.CKA_KEY_TYPE, fn)
  return unsuitable !== undefined && denied?._tag === 'CKR_KEY_FUNCTION_NOT_PERMITTED'
    ? { ...denied, cure: `The mechanism is refused too. ${reasonOf(unsuitable)}` }
    : (denied ?? unsuitable)
}
