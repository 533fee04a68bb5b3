import { refuse } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import type { Refused } from './reply.ts'
import type { Session } from '../channel/session-table.ts'

export const CLOSED = refuse('CKR_SESSION_CLOSED', 'The session was closed.')
const LOGGED_OUT = refuse('CKR_USER_NOT_LOGGED_IN', 'The user has logged out since the request.')

export const stillOpen = ({ sessions }: HsmCore, session: Session): boolean =>
  sessions.find(session.channel, session.handle) === session

/**
 * The refusal of a request whose session has been closed, or whose login has ended, since it came. `user`: the login at
 * that time. Each login puts a new object into the session. `undefined`: session and login are unchanged.
 */
export const goneSince = (core: HsmCore, session: Session, user: Session['user']): Refused | undefined => {
  if (!stillOpen(core, session)) return CLOSED
  return session.user === user ? undefined : LOGGED_OUT
}
