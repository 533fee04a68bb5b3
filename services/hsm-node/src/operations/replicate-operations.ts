import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import {
  adoptionRefusal,
  compareReplicas,
  decideReplicateUser,
  replicableUser,
  UserRecordCodec,
} from '@hsmlab/domain/hsm'
import { refuse } from '@hsmlab/pkcs11'
import { openedUser, resealedUser } from '../backup/content.ts'
import { entryAt, insertRecord } from '../keys/insert.ts'
import type { Handler } from './handler.ts'
import { NO_MASKING_KEY } from './reply.ts'
import { callerOf } from '../channel/session-table.ts'

const NO_CLONE = refuse('CKR_FUNCTION_FAILED', 'The source and destination clusters are not clones of each other.')

/** Stores a key of a clone cluster and returns its record in this cluster. The client sends it to the other HSMs. */
export const adoptKey: Handler<'adoptKey'> = async (core, session, { commandId, record, keepsOutdated }) => {
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  const refused = adoptionRefusal(core.log.state, callerOf(session), record)
  if (refused !== undefined) return E.left(refused)
  const adopted = masking.adopted(record, entryAt(core.log.state, record.handle))
  if (adopted === undefined) return NO_CLONE
  const before = core.log.state.keys.get(record.handle)
  const comparison = before === undefined ? 'same' : compareReplicas(before, adopted)
  if (before !== undefined && (comparison === 'conflicting' || (comparison === 'outdated' && keepsOutdated === true))) {
    return core.log.commit({ events: [], reply: E.right({ record: before, otherVersion: 'kept' as const }) })
  }
  const origin = { source: 'client', session: session.handle, commandId } as const
  const committed = await core.log.commit(insertRecord(core, adopted, origin))
  if (E.isLeft(committed)) return committed
  const standing = core.log.state.keys.get(record.handle) ?? adopted
  return E.right({ record: standing, ...(comparison === 'outdated' && { otherVersion: 'replaced' as const }) })
}

const USER = 'user'

/** An account with its credentials. Only HSMs of this cluster and its clones can open it. */
export const extractUser: Handler<'extractUser'> = async (core, session, request) => {
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  const user = replicableUser(core.log.state, callerOf(session), request.username, request.role)
  if (E.isLeft(user)) return user
  const bytes = utf8Bytes(canonicalJson(UserRecordCodec.encode(openedUser(core.sealer, user.right))))
  const masked = masking.accounts.seal(USER, bytes)
  bytes.fill(0)
  // The reply waits until the account is on the disk.
  return core.log.commit({ events: [], reply: E.right({ user: masked }) })
}

export const adoptUser: Handler<'adoptUser'> = async (core, session, request) => {
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  const bytes = masking.accounts.open(USER, request.user)
  const user = UserRecordCodec.decode(bytes === undefined ? undefined : parseJsonBytes(bytes))
  if (E.isLeft(user)) return NO_CLONE
  const { changedAt } = request
  const account = { ...resealedUser(core.sealer, user.right), ...(changedAt !== undefined && { changedAt }) }
  return core.log.commit(decideReplicateUser(core.log.state, callerOf(session), request.commandId, account))
}
