import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { decodeKeyMaterial } from '@hsmlab/crypto'
import {
  decideBroughtChange,
  decideChangeKey,
  decideKeepKey,
  type HsmDecision,
  type KeyChange,
  keyChangeRefusal,
  type KeyRecord,
} from '@hsmlab/domain/hsm'
import type { Stamp } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { RequestOf } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { wipe } from '../keys/key-material.ts'
import type { MaskingKey } from '../keys/masking-key.ts'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import { keyApprovals, spendAll } from './key-approvals.ts'
import { NO_MASKING_KEY, NOT_LOGGED_IN } from './reply.ts'
import { callerOf, removeKey, type Session, type SessionKey } from '../channel/session-table.ts'
import { stampNow } from '../keys/stamp-now.ts'

/** Changes a session key in memory. The reply has the key in masked form, like that for a token key, but no HSM accepts it. */
const changeSessionKey = (
  core: HsmCore,
  session: Session,
  masking: MaskingKey,
  key: SessionKey,
  change: Exclude<KeyChange, { token: true }>,
): E.Either<Rejection, Readonly<{ record: KeyRecord }>> => {
  const refusal = keyChangeRefusal(core.log.state, key, callerOf(session), change)
  if (refusal !== undefined) return E.left(refusal)
  const uses = keyApprovals(core, session, 'key-management', [key.handle])
  if (E.isLeft(uses)) return uses
  const stamp = stampNow(core)
  if (E.isLeft(stamp)) return stamp
  const changed =
    'attributes' in change
      ? { ...key, mutable: { ...key.mutable, ...change.attributes } }
      : {
          ...key,
          shares: { ...key.shares, [change.share.username]: { shared: change.share.shared, stamp: stamp.right } },
        }
  const material = decodeKeyMaterial(key.value)
  invariant(material !== undefined, 'a session key has a value')
  const record = masking.mask({ ...changed, material })
  wipe(material)
  session.keys.set(key.handle, changed)
  spendAll(session, uses.right)
  return E.right({ record })
}

/** Turns a session key into a token key with the same handle. The key leaves the session when the log has the event. */
const keepKey = (
  core: HsmCore,
  session: Session,
  masking: MaskingKey,
  { commandId, handle }: RequestOf<'changeKey'>,
): Promise<E.Either<Rejection, KeyRecord>> => {
  const command = { caller: approvedCaller(core, session), commandId, handle }
  const key = session.keys.get(handle)
  const material = key && decodeKeyMaterial(key.value)
  if (key === undefined || material === undefined) {
    return core.log.commit(decideKeepKey(core.log.state, command, undefined))
  }
  const record = masking.mask({ ...key, fixed: { ...key.fixed, CKA_TOKEN: true }, material })
  wipe(material)
  return commitApproved(core, session, decideKeepKey(core.log.state, command, record), () => removeKey(session, key))
}

/** Attributes and shares of a key ("key set-attribute", "key share", CloudHSM CLI). */
export const changeKey: Handler<'changeKey'> = async (core, session, request) => {
  if (session.user === undefined) return NOT_LOGGED_IN
  const { commandId, handle, change, record, seen } = request
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  if ('token' in change) {
    const kept = await keepKey(core, session, masking, request)
    return E.isLeft(kept) ? kept : E.right({ record: kept.right })
  }
  const sessionKey = session.keys.get(handle)
  if (sessionKey !== undefined) return changeSessionKey(core, session, masking, sessionKey, change)
  const { state } = core.log
  const command = { caller: approvedCaller(core, session), commandId, handle, change }
  const decided = (): E.Either<Rejection, HsmDecision<KeyRecord>> => {
    if (record !== undefined) return E.right(decideBroughtChange(state, command, record, masking.lineage))
    return E.map((stamp: Stamp) => decideChangeKey(state, command, stamp, masking.lineage.hmac))(stampNow(core, seen))
  }
  const decision = decided()
  if (E.isLeft(decision)) return decision
  const committed = await commitApproved(core, session, decision.right)
  return E.isLeft(committed) ? committed : E.right({ record: committed.right })
}
