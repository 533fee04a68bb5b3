import * as E from 'fp-ts/lib/Either.js'
import { decodeKeyMaterial } from '@hsmlab/crypto'
import {
  decideBroughtChange,
  decideChangeKey,
  decideKeepKey,
  type HsmDecision,
  type KeyRecord,
} from '@hsmlab/domain/hsm'
import type { Stamp } from '@hsmlab/domain'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { RequestOf } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { wipe } from '../keys/key-material.ts'
import type { MaskingKey } from '../keys/masking-key.ts'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import { NO_MASKING_KEY, NOT_LOGGED_IN } from './reply.ts'
import { removeKey, type Session } from '../channel/session-table.ts'
import { stampNow } from '../keys/stamp-now.ts'

const SESSION_KEY = refuse('CKR_ACTION_PROHIBITED', 'Session keys cannot be changed.')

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

/** Attributes and shares of a token key ("key set-attribute", "key share", CloudHSM CLI). */
export const changeKey: Handler<'changeKey'> = async (core, session, request) => {
  if (session.user === undefined) return NOT_LOGGED_IN
  const { commandId, handle, change, record, seen } = request
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  if ('token' in change) {
    const kept = await keepKey(core, session, masking, request)
    return E.isLeft(kept) ? kept : E.right({ record: kept.right })
  }
  if (session.keys.has(handle)) return SESSION_KEY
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
