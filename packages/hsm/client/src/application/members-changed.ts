import { RECONNECT_MILLIS } from '../limits.ts'
import type { Cluster, Link, HsmSession } from '../state.ts'
import { logout } from './login.ts'
import { forgetLink } from './placements.ts'
import { restoreSession } from './present-password.ts'
import { hasSession, isExcluded, createHsmSession } from './hsm-sessions.ts'

/** Every application gets a session on an HSM that has joined. */
export const linkJoined = ({ applications }: Cluster, link: Link): void => {
  for (const application of applications) {
    if (!application.closed) application.hsmSessions = [...application.hsmSessions, createHsmSession(link)]
  }
}

/** Removes the sessions and key placements of an HSM that has left the cluster. */
export const linkLeft = ({ applications }: Cluster, link: Link): void => {
  for (const application of applications) {
    application.hsmSessions = application.hsmSessions.filter((hsmSession) => hsmSession.link !== link)
    forgetLink(application, link)
  }
}

/** Reopens the sessions and repeats the logins on a new channel. */
export const linkOpened = ({ applications }: Cluster, link: Link): void => {
  for (const application of applications) {
    for (const hsmSession of application.hsmSessions)
      if (hsmSession.link === link) void restoreSession(application, hsmSession)
  }
}

const keepsLogin = (hsmSession: HsmSession): boolean =>
  hsmSession.loggedIn && hasSession(hsmSession) && hsmSession.link.silence < RECONNECT_MILLIS

/** Retries sessions and logins that could not be restored immediately, and drops logins that must not be repeated. */
export const restoreSessions = ({ applications, now }: Cluster): void => {
  for (const application of applications) {
    const { identity, loggingIn } = application
    if (application.closed || loggingIn) continue
    const endsWithConnection = identity?.endsWithConnection === true && identity !== application.keptIdentity
    if (endsWithConnection && !application.hsmSessions.some(keepsLogin)) {
      if (application.strictness.refuses('explicit-login')) {
        void logout(application)
        continue
      }
      application.keptIdentity = identity
    }
    for (const hsmSession of application.hsmSessions) {
      if (!hsmSession.link.alive || hsmSession.restoring || now < hsmSession.retryAt) continue
      const lacksLogin = identity !== undefined && !hsmSession.loggedIn && !isExcluded(application, hsmSession)
      if (!hasSession(hsmSession) || lacksLogin) void restoreSession(application, hsmSession)
    }
  }
}
