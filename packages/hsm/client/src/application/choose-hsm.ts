import { CALLS_IN_FRAME_MAX, CALLS_OF_LOOP } from '../limits.ts'
import type { ApplicationState, Link, HsmSession } from '../state.ts'
import { isReady } from './hsm-sessions.ts'

const fits = ({ link }: HsmSession, holders: ReadonlyArray<Link> | undefined, tried: ReadonlyArray<Link>): boolean =>
  link.serving && (holders === undefined || holders.includes(link)) && !tried.includes(link)

/**
 * Chooses the HSM with the fewest outstanding requests, round robin on a tie. The HSM must be serving, be in `holders` (`undefined` allows
 * any HSM) and not be in `tried`. An HSM with a quorum approval takes precedence, and then an HSM for which a `CallHold` waits.
 */
export const chooseHsm = (
  application: ApplicationState,
  holders: ReadonlyArray<Link> | undefined,
  tried: ReadonlyArray<Link>,
): HsmSession | undefined => {
  const { hsmSessions, approvedOn } = application
  if (approvedOn !== undefined && isReady(application, approvedOn) && fits(approvedOn, holders, tried)) {
    return approvedOn
  }
  const { hold } = application.cluster.env
  const first = application.turn++
  let best: HsmSession | undefined
  let bestLoad = Infinity
  for (let i = 0; i < hsmSessions.length; i += 1) {
    const hsmSession = hsmSessions[(first + i) % hsmSessions.length]
    if (hsmSession === undefined || !isReady(application, hsmSession)) continue
    const { link } = hsmSession
    if (hold?.attracts(link.member) === true && fits(hsmSession, holders, tried)) return hsmSession
    if (!link.serving || link.pending.size >= bestLoad) continue
    if (holders !== undefined && !holders.includes(link)) continue
    if (tried.length > 0 && tried.includes(link)) continue
    // An HSM that cannot take the call loses its turn. Otherwise its neighbour would get both shares.
    if (best === undefined) application.turn += i
    best = hsmSession
    bestLoad = link.pending.size
  }
  return best
}

/**
 * Chooses the HSM for a short call. Over a network, a frame costs more than a P-256 signature, so the call joins an unsent frame if one has
 * room. The next frame goes to the least busy HSM again.
 */
export const chooseHsmForCall: typeof chooseHsm = (application, holders, tried) => {
  if (application.cluster.env.bus.afterInput === undefined || application.approvedOn !== undefined) {
    return chooseHsm(application, holders, tried)
  }
  const hasRoom = ({ outbox }: Link): boolean => outbox[0]?._tag === 'call' && outbox.length < CALLS_IN_FRAME_MAX
  const filling = application.hsmSessions.find(
    (hsmSession) => hasRoom(hsmSession.link) && isReady(application, hsmSession) && fits(hsmSession, holders, tried),
  )
  if (filling !== undefined) return filling
  // The last HSM's process is still in the CPU caches, so a busy application switches HSMs once per tick, not once per call.
  const { cluster, calls, turnedAt } = application
  if (turnedAt === cluster.now && calls.done >= CALLS_OF_LOOP) application.turn -= 1
  application.turnedAt = cluster.now
  return chooseHsm(application, holders, tried)
}
