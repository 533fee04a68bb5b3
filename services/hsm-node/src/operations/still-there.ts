import { refuse } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import type { Refusal } from './reply.ts'
import type { Session } from '../channel/session-table.ts'

export const CLOSED = refuse('CKR_SESSION_CLOSED', 'The session was closed.')
const LOGGED_OUT = refuse('CKR_USER_NOT_LOGGED_IN', 'The user has logged out since the request.')

export const stillOpen = ({ sessions }: HsmCore, session: Session): boolean =>
  sessions.find(session.channel, session.handle) === session

/**
 * The refusal for a request whose session was closed or logged out while it ran, or `undefined`. `user` is the session's user object when
 * the request arrived. Each login creates a new object, so identity comparison detects a new login.
 */
export const goneSince = (core: HsmCore, session: Session, user: Session['user']): Refusal | undefined => {
  if (!stillOpen(core, session)) return CLOSED
  return session.user === user ? undefined : LOGGED_OUT
}
