import * as E from 'fp-ts/lib/Either.js'
import { notifyWaiters } from '../cluster/waiters.ts'
import { ABSENT_MILLIS, RECONNECT_BACKOFF, SESSIONS_TO_CLOSE_MAX } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState, Link, HsmSession } from '../state.ts'

export const createHsmSession = (link: Link): HsmSession => ({
  link,
  session: 0,
  generation: 0,
  incarnation: 0,
  loggedIn: false,
  refusedLogin: -1,
  opening: undefined,
  restoring: false,
  retryAt: 0,
  challenge: undefined,
})

/** True if the session is open on the link's current channel. */
export const hasSession = ({ session, generation, link }: HsmSession): boolean =>
  session !== 0 && generation === link.generation

/** True if the HSM can take a request that needs the application's login. */
export const isReady = ({ identity }: ApplicationState, hsmSession: HsmSession): boolean =>
  hsmSession.link.alive && hasSession(hsmSession) && (identity === undefined || hsmSession.loggedIn)

/** True if the HSM can take a request that needs no login. */
export const isOpen = (_application: ApplicationState, hsmSession: HsmSession): boolean =>
  hsmSession.link.alive && hasSession(hsmSession)

/** True if the HSM has refused the password of this login. */
export const isExcluded = ({ loginNumber }: ApplicationState, hsmSession: HsmSession): boolean =>
  hsmSession.refusedLogin === loginNumber

/** Forgets the session. Its session keys are lost. */
export const dropSession = (hsmSession: HsmSession): void => {
  hsmSession.session = 0
  hsmSession.loggedIn = false
}

/** Closes the session on the HSM, as soon as the HSM can be reached. */
export const closeSession = async ({ cluster }: ApplicationState, hsmSession: HsmSession): Promise<void> => {
  const { session, link } = hsmSession
  const isThere = hasSession(hsmSession)
  dropSession(hsmSession)
  if (!isThere || link.pending.size >= SESSIONS_TO_CLOSE_MAX) return
  // Without timeouts this fails only if the session or its channel is gone, and the client has forgotten the session anyway.
  void (await ask(cluster, link, 'closeSession', {}, { session, silenceTimeout: Infinity, within: Infinity }))
}

const openNow = async (application: ApplicationState, hsmSession: HsmSession): Promise<boolean> => {
  const { cluster, name, isOwn } = application
  const { link } = hsmSession
  const { generation } = link
  const answer = await ask(
    cluster,
    link,
    'openSession',
    { application: name, ...(isOwn && { isOwn }) },
    { session: 0, silenceTimeout: ABSENT_MILLIS },
  )
  if (E.isLeft(answer) || answer.right.session === 0 || generation !== link.generation) {
    hsmSession.retryAt = cluster.now + RECONNECT_BACKOFF.max
    return false
  }
  hsmSession.session = answer.right.session
  hsmSession.generation = generation
  hsmSession.incarnation += 1
  hsmSession.loggedIn = false
  if (application.closed || link.closed) {
    void closeSession(application, hsmSession)
    return false
  }
  notifyWaiters(cluster)
  return true
}

/** Opens the session unless it is already open. Resolves to false if that is not possible now. */
export const openHsmSession = (application: ApplicationState, hsmSession: HsmSession): Promise<boolean> => {
  if (hasSession(hsmSession)) return Promise.resolve(true)
  if (hsmSession.link.channel === undefined || application.closed) return Promise.resolve(false)
  hsmSession.opening ??= openNow(application, hsmSession).finally(() => {
    hsmSession.opening = undefined
  })
  return hsmSession.opening
}
