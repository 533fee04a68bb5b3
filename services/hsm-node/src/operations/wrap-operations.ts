import * as E from 'fp-ts/lib/Either.js'
import { publicForm, wrappedForm } from '@hsmlab/crypto'
import { revealRefusal, wrapRefusal } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { WrapKeyRequest } from '@hsmlab/protocol'
import { KEY_UNUSABLE } from './crypto-refusal.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { keyApprovals, spendAll } from './key-approvals.ts'
import { withCurrentCheckValue } from '../keys/current-check-value.ts'
import { useRefusal, visibleKey } from '../keys/key-use-checks.ts'
import { materialOfKey, wipe } from '../keys/key-material.ts'
import type { UsableKey } from '../keys/open-keys.ts'
import type { Handler } from './handler.ts'
import type { Session } from '../channel/session-table.ts'
import { goneSince } from './still-there.ts'
import { whenSettled } from './when-settled.ts'

const UNUSABLE = refuse('CKR_FUNCTION_FAILED', KEY_UNUSABLE)

/** The wrapping key, if this session may wrap the other key under it. */
const wrappingKey = (
  core: HsmCore,
  session: Session,
  { handle, wrappingHandle, mechanism }: WrapKeyRequest,
): E.Either<Rejection, UsableKey> => {
  const wrapping = visibleKey(core, session, wrappingHandle)
  if (E.isLeft(wrapping)) return wrapping
  const payload = visibleKey(core, session, handle)
  if (E.isLeft(payload)) return payload
  // A stored CKA_WRAP_TEMPLATE may name either check value of the key.
  const denied =
    wrapRefusal(payload.right, wrapping.right, session.user) &&
    wrapRefusal(withCurrentCheckValue(core, payload.right), wrapping.right, session.user)
  const refused = useRefusal(core, wrapping.right, mechanism, 'wrap', denied)
  return refused === undefined ? wrapping : E.left(refused)
}

/** The key's value for wrapping or revealing, or `undefined` if it cannot be unsealed. */
const payloadOf = (core: HsmCore, session: Session, handle: KeyHandle): Uint8Array | undefined => {
  const material = materialOfKey(core, session, handle)
  if (material === undefined) return undefined
  const payload = wrappedForm(material) ?? publicForm(material)
  wipe(material)
  return payload
}

/** Wraps one key under another. The log has the event before the wrapped key leaves the HSM. A length query leaves no event. */
export const wrapKey: Handler<'wrapKey'> = async (core, session, request) => {
  const { user } = session
  const wrapping = wrappingKey(core, session, request)
  if (E.isLeft(wrapping)) return wrapping
  const [handle, through] = [request.handle as KeyHandle, request.wrappingHandle as KeyHandle]
  const approved = keyApprovals(core, session, 'key-management', [handle, through])
  if (E.isLeft(approved)) return approved
  const payload = payloadOf(core, session, handle)
  if (payload === undefined) return UNUSABLE
  const wrapped = await core.engine.wrap(wrapping.right.open, request.mechanism, payload)
  payload.fill(0)
  if (E.isLeft(wrapped)) return wrapped
  const gone = goneSince(core, session, user)
  if (gone !== undefined) return gone
  const still = wrappingKey(core, session, request)
  if (E.isLeft(still)) return still
  const uses = keyApprovals(core, session, 'key-management', [handle, through])
  if (E.isLeft(uses)) return uses
  if (wrapped.right.length > (request.room ?? Infinity)) return E.right(new Uint8Array(wrapped.right.length))
  const aesWrap = still.right.fixed.CKA_KEY_TYPE === 'CKK_AES'
  const event = { type: 'KeyWrapped', session: session.handle, handle, through, aesWrap } as const
  return core.log.commit({ events: [event], reply: wrapped }, () => spendAll(session, uses.right))
}

/** CKA_VALUE of a non-sensitive secret key, or the SubjectPublicKeyInfo of a public key. */
export const revealKey: Handler<'revealKey'> = (core, session, handle) =>
  whenSettled(core, () => {
    const key = visibleKey(core, session, handle)
    if (E.isLeft(key)) return key
    const refused = revealRefusal(key.right, session.user)
    if (refused !== undefined) return E.left(refused)
    const value = payloadOf(core, session, handle as KeyHandle)
    return value === undefined ? UNUSABLE : E.right(value)
  })
