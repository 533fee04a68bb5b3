import * as E from 'fp-ts/lib/Either.js'
import { decideCreateKey, isExposed, type KeyOrigin, oneKey, withQuorum, withValue } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { CreateKeyRequest } from '@hsmlab/protocol'
import { findView, NO_KEY } from './find-operations.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { createKeys, type NewKeys } from '../keys/keep-keys.ts'
import { wipe } from '../keys/key-material.ts'
import { spendAll } from './key-approvals.ts'
import { findKey, type FoundKey, routeApprovals, routeRefusal } from './key-routes.ts'
import { keyOwnership } from '../keys/make-key.ts'
import type { UnsealedKey } from '../keys/masking-key.ts'
import type { Handler } from './handler.ts'
import type { Session } from '../channel/session-table.ts'
import { stampNow } from '../keys/stamp-now.ts'

const created = (key: UnsealedKey, origin: KeyOrigin): NewKeys => ({
  keys: [key],
  sessionEvent: (session) => ({
    type: 'SessionKeyCreated',
    session,
    origin,
    handle: key.handle,
    ...(origin.by === 'unwrap' && isExposed(key) && { isExposed: true }),
  }),
  decide: (state, command, mask) => decideCreateKey(state, command, origin, mask(key)),
})

/**
 * The handle and origin of the new key. CloudHSM's library imports secret values under a temporary AES key, which takes
 * a handle too.
 */
const arrival = (
  core: HsmCore,
  session: Session,
  { by, handle }: CreateKeyRequest,
  { key }: FoundKey,
): E.Either<Rejection, Readonly<{ handle: KeyHandle; origin: KeyOrigin }>> => {
  const hasTemporary = by === 'import' && key.fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY'
  const taken = core.handles.take(hasTemporary ? 2 : 1)
  if (E.isLeft(taken)) return taken
  if (hasTemporary) {
    return E.right({ handle: (taken.right + 1) as KeyHandle, origin: { by, through: taken.right, aesWrap: true } })
  }
  const through = core.openKeys.find(session, handle)
  const aesWrap = by === 'unwrap' && E.isRight(through) && through.right.fixed.CKA_KEY_TYPE === 'CKK_AES'
  return E.right({ handle: taken.right, origin: { by, through: handle, aesWrap } })
}

const make = async (
  core: HsmCore,
  session: Session,
  request: CreateKeyRequest,
): Promise<E.Either<Rejection, NewKeys>> => {
  const stamp = stampNow(core)
  if (E.isLeft(stamp)) return stamp
  const whose = keyOwnership(core, session, request, stamp.right)
  if (E.isLeft(whose)) return whose
  const found = await findKey(core, session, request)
  if (E.isLeft(found)) return found
  const { key, material } = found.right
  const arrived = arrival(core, session, request, found.right)
  if (E.isLeft(arrived)) {
    wipe(material)
    return arrived
  }
  const { handle, origin } = arrived.right
  const made = {
    handle,
    ...whose.right,
    ...withQuorum(withValue(key, core.engine, material), request.quorum),
    material,
  }
  // Public keys are visible to everybody, so they are not shared.
  return E.right(created(key.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY' ? { ...made, shares: {} } : made, origin))
}

/** Unwraps, derives, imports or copies a key. */
export const createKey: Handler<'createKey'> = async (core, session, request) => {
  const done = await createKeys(core, session, request, {
    event: 'KeyCreated',
    more: oneKey(request.template.CKA_CLASS ?? 'CKO_SECRET_KEY'),
    refusal: () => routeRefusal(core, session, request),
    make: () => make(core, session, request),
    kept: () => {
      const uses = routeApprovals(core, session, request)
      if (E.isRight(uses)) spendAll(session, uses.right)
    },
  })
  if (E.isLeft(done)) return done
  const [key] = done.right.map((handle) => findView(core, session, handle))
  return key === undefined ? NO_KEY : E.right({ key })
}
