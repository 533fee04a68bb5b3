import * as E from 'fp-ts/lib/Either.js'
import { decideDestroyKey, decideExtractKey, deletableGeneration, mayUse, type Tombstone } from '@hsmlab/domain/hsm'
import type { KeyHandle, Stamp } from '@hsmlab/domain'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { RequestOf } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { insertRecord } from '../keys/insert.ts'
import type { Handler, Outcome } from './handler.ts'
import { done, MALFORMED, NO_MASKING_KEY, NOT_LOGGED_IN } from './reply.ts'
import { callerOf, rememberCommand, removeKey, type Session, type SessionKey } from '../channel/session-table.ts'
import { stampNow } from '../keys/stamp-now.ts'

export const extractKey: Handler<'extractKey'> = async (core, session, { handle }) => {
  const committed = await core.log.commit(decideExtractKey(core.log.state, callerOf(session), handle))
  return E.isLeft(committed) ? committed : E.right({ record: committed.right })
}

/** Any user may insert a replica. The HSM accepts only replicas sealed under the cluster's masking key. */
export const insertKey: Handler<'insertKey'> = async (core, session, { commandId, record }) => {
  if (session.user === undefined) return NOT_LOGGED_IN
  const decision = insertRecord(core, record, { source: 'client', session: session.handle, commandId })
  const committed = await core.log.commit(decision)
  return E.isLeft(committed) ? committed : done
}

const newTombstone = (
  core: HsmCore,
  session: Session,
  handle: KeyHandle,
  seen: Stamp | undefined,
): E.Either<Rejection, Tombstone> => {
  const generation = deletableGeneration(core.log.state, callerOf(session), handle)
  if (E.isLeft(generation)) return generation
  const stamp = stampNow(core, seen)
  if (E.isLeft(stamp)) return stamp
  const masking = core.maskingKey()
  if (masking === undefined) return NO_MASKING_KEY
  return E.right(masking.tombstone({ handle, generation: generation.right, stamp: stamp.right }))
}

const DESTROYED: Outcome<'destroyKey'> = E.right({})

const destroySessionKey = async (
  core: HsmCore,
  session: Session,
  { commandId }: RequestOf<'destroyKey'>,
  key: SessionKey,
): Promise<Outcome<'destroyKey'>> => {
  const refused = mayUse(key, session.user, 'delete')
  if (refused !== undefined) return E.left(refused)
  const { handle } = key
  const event = { type: 'SessionKeyDestroyed', session: session.handle, handle } as const
  return core.log.commit({ events: [event], reply: DESTROYED }, () => {
    removeKey(session, key)
    rememberCommand(session, commandId, { type: 'SessionKeyDestroyed', handles: [handle] })
  })
}

const destroyTokenKey = async (
  core: HsmCore,
  session: Session,
  { commandId, handle, tombstone: brought, seen }: RequestOf<'destroyKey'>,
): Promise<Outcome<'destroyKey'>> => {
  if (brought !== undefined && brought.handle !== handle) return MALFORMED
  if (brought !== undefined && core.maskingKey()?.holds(brought) !== true) {
    return refuse('CKR_FUNCTION_FAILED', 'The tombstone was not made in this cluster.')
  }
  const tombstone = brought === undefined ? newTombstone(core, session, handle, seen) : E.right(brought)
  if (E.isLeft(tombstone)) return tombstone
  const decision = decideDestroyKey(core.log.state, callerOf(session), commandId, tombstone.right)
  const committed = await core.log.commit(decision)
  return E.isLeft(committed) ? committed : E.right({ tombstone: committed.right })
}

export const destroyKey: Handler<'destroyKey'> = async (core, session, request) => {
  const isEverybodys = core.log.state.certificates.has(request.handle)
  if (!isEverybodys && session.user?.role !== 'crypto-user')
    return refuse('CKR_USER_NOT_LOGGED_IN', 'Only its owner can delete a key.')
  const sessionKey = session.keys.get(request.handle)
  if (sessionKey !== undefined) return destroySessionKey(core, session, request, sessionKey)
  if (session.commands.get(request.commandId)?.type === 'SessionKeyDestroyed') {
    return core.log.commit({ events: [], reply: DESTROYED })
  }
  return destroyTokenKey(core, session, request)
}

/** Closes a PKCS#11 session, and destroys the session keys that it created. */
export const endTag: Handler<'endTag'> = (_core, session, { tag }) => {
  for (const key of session.keys.values()) if (key.tag === tag) removeKey(session, key)
  return done
}
