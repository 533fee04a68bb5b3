import { SESSION_KEY_TIMEOUT_MILLIS } from '../limits.ts'
import type { ApplicationState, Link, HsmSession } from '../state.ts'
import { chooseHsm } from './choose-hsm.ts'
import { hasSession, isReady } from './hsm-sessions.ts'

/** Returns the HSMs that can create a key now. */
const makersIn = (application: ApplicationState, holders: ReadonlyArray<Link> | undefined): ReadonlyArray<Link> =>
  application.hsmSessions
    .filter((hsmSession) => isReady(application, hsmSession) && hsmSession.link.serving)
    .map(({ link }) => link)
    .filter((link) => holders?.includes(link) ?? true)

/** Returns the HSMs that host the session keys of the fewest applications. This spreads the keys over all HSMs. */
const leastLoaded = ({ cluster }: ApplicationState, links: ReadonlyArray<Link>): ReadonlyArray<Link> => {
  const hostedCounts = new Map(links.map((link) => [link, 0]))
  for (const { sessionKeyHost } of cluster.applications) {
    const count = sessionKeyHost && hostedCounts.get(sessionKeyHost.hsmSession.link)
    if (sessionKeyHost !== undefined && count !== undefined) hostedCounts.set(sessionKeyHost.hsmSession.link, count + 1)
  }
  const fewest = Math.min(...hostedCounts.values())
  return links.filter((link) => hostedCounts.get(link) === fewest)
}

/**
 * Chooses the HSM that creates an application's session keys. A session key exists only on its HSM, and PKCS#11 lets a program use all of
 * its session keys together (v2.40 §2.6), so one HSM hosts them all. Another HSM takes over when the host times out or loses its session.
 * `holders` lists the HSMs that can create this key, and takes precedence. Returns `undefined` if no HSM is available now, as while the
 * host is briefly unresponsive.
 */
export const chooseSessionKeyHost = (
  application: ApplicationState,
  holders: ReadonlyArray<Link> | undefined,
): HsmSession | undefined => {
  const { sessionKeyHost, approvedOn } = application
  // Only the HSM with the quorum approval can run the operation.
  if (holders !== undefined && approvedOn !== undefined) return chooseHsm(application, holders, [])
  if (sessionKeyHost !== undefined) {
    const { hsmSession, incarnation } = sessionKeyHost
    const isAlive = !hsmSession.link.closed && hsmSession.incarnation === incarnation && hasSession(hsmSession)
    const canMakeIt = holders?.includes(hsmSession.link) ?? true
    if (isAlive && !canMakeIt) return chooseHsm(application, holders, [])
    if (isAlive && isReady(application, hsmSession) && hsmSession.link.serving) return hsmSession
    if (isAlive && !isReady(application, hsmSession) && hsmSession.link.silence < SESSION_KEY_TIMEOUT_MILLIS)
      return undefined
  }
  const host = chooseHsm(application, leastLoaded(application, makersIn(application, holders)), [])
  // Store the choice immediately, because another session may be creating a key concurrently.
  if (host !== undefined) application.sessionKeyHost = { hsmSession: host, incarnation: host.incarnation }
  return host
}
