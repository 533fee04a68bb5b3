/**
 * Looks up which HSMs hold a key, and caches the answer for the application (`placements.ts`). Such an HSM is a holder.
 *
 * One HSM's answer is not enough, because the HSMs of a cluster can disagree. An HSM may not have received a new key yet, or may have
 * missed a deletion. Nor can silence count as "no": a program that is told that its key does not exist may create another one. The look-up
 * therefore asks all HSMs that are ready, and takes the first rule that applies:
 *
 * 1. An HSM has it as a session key: found. Session keys are not replicated.
 * 2. An HSM has a tombstone (the record of a deletion), or this application has deleted the key: absent, whatever the others hold.
 * 3. No HSM answered: undecided.
 * 4. An HSM holds it, or a silent HSM is cached as a holder: found. But if the holders are too few for CloudHSM's availability check, which
 *    needs two, and another HSM may still respond: undecided.
 * 5. Every HSM has denied it, except those that refused the login: absent.
 * 6. Otherwise a silent HSM may hold it: undecided, or out of reach once all such HSMs have been silent for `CALL_MILLIS`.
 *
 * The caller repeats an undecided look-up until its own deadline. "Found" does not mean usable: the caller applies the availability check.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { isReachable, isReachSettled, mayConnect } from '../cluster/reach.ts'
import { CALL_MILLIS } from '../limits.ts'
import type { ApplicationState, Cluster, Link, HsmSession } from '../state.ts'
import { askPage } from './ask-keys.ts'
import { forgetKey, isAvailable, passesCheck, setHolders, staysDeleted } from './placements.ts'
import { isExcluded, isReady } from './hsm-sessions.ts'
import { isTokenKey } from './session-keys.ts'

type KeyPresence = 'token' | 'session' | 'none' | 'deleted' | 'unanswered'

/**
 * - `absent`: no HSM has the key.
 * - `undecided`: an HSM that may have the key is not responding, and will be queried again.
 * - `out-of-reach`: that HSM has been unresponsive for too long.
 */
export type LookUpResult = 'found' | 'absent' | 'undecided' | 'out-of-reach'

export type Purpose = 'use' | 'change'

/** True if the availability check refuses the key for this purpose. */
export const isShort = (application: ApplicationState, handle: number, purpose: Purpose): boolean => {
  const placement = application.placements.get(handle)
  if (placement === undefined || !application.keyAvailabilityCheck) return false
  return !(purpose === 'use' ? passesCheck(application, handle, placement) : isAvailable(placement))
}

const presenceOn = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  handle: number,
): Promise<KeyPresence> => {
  const answer = await askPage(application, hsmSession, { filter: { handle: handle as KeyHandle }, after: 0, limit: 1 })
  if (E.isLeft(answer)) return 'unanswered'
  if (answer.right.isDeleted === true) return 'deleted'
  const [key] = answer.right.keys
  if (key === undefined || key.handle !== handle) return 'none'
  return isTokenKey(key) ? 'token' : 'session'
}

const isLongUnreachable = (cluster: Cluster, { silence }: Link): boolean =>
  silence >= CALL_MILLIS && isReachSettled(cluster)

/** At least one HSM has the key. If that is too few, the result stays undecided while another HSM may still respond. */
const handleTooFewHolders = (
  application: ApplicationState,
  handle: number,
  purpose: Purpose,
  undecided: ReadonlyArray<Link>,
): LookUpResult => {
  const mayRespond = (link: Link): boolean => isReachable(link) || mayConnect(application.cluster, link)
  return isShort(application, handle, purpose) && undecided.some(mayRespond) ? 'undecided' : 'found'
}

/** No HSM has reported the key. It counts as absent only when every HSM has confirmed that. */
const handleNoHolder = (cluster: Cluster, undecided: ReadonlyArray<Link>): LookUpResult => {
  if (undecided.length === 0) return 'absent'
  return undecided.every((link) => isLongUnreachable(cluster, link)) ? 'out-of-reach' : 'undecided'
}

/**
 * Queries all reachable HSMs for the key and caches the result. Unresponsive HSMs keep their cached state. An HSM that refused the login is
 * ignored, because the application cannot use its replica. One tombstone outweighs the replicas of HSMs that missed the deletion.
 */
export const findHolders = async (
  application: ApplicationState,
  handle: number,
  purpose: Purpose,
): Promise<LookUpResult> => {
  const { cluster } = application
  const askedAt = cluster.now
  const hsmSessions = application.hsmSessions.filter(
    (hsmSession) => isReady(application, hsmSession) && hsmSession.link.serving,
  )
  const presences = await Promise.all(hsmSessions.map((hsmSession) => presenceOn(application, hsmSession, handle)))
  const sessionsWhere = (presence: KeyPresence): ReadonlyArray<HsmSession> =>
    hsmSessions.filter((_, i) => presences[i] === presence)
  const [host] = sessionsWhere('session')
  if (host !== undefined) {
    application.sessionKeys.set(handle, { hsmSession: host, incarnation: host.incarnation, tag: 0 })
    return 'found'
  }
  const holders = sessionsWhere('token').map(({ link }) => link)
  const nonHolders = sessionsWhere('none').map(({ link }) => link)
  if (presences.includes('deleted') || staysDeleted(application, handle, holders.length, askedAt)) {
    forgetKey(application, handle)
    return 'absent'
  }
  if (holders.length + nonHolders.length === 0) return 'undecided'

  const isUndecided = (link: Link): boolean => !link.closed && !holders.includes(link) && !nonHolders.includes(link)
  const stillCached = (application.placements.get(handle)?.holders ?? []).filter(isUndecided)
  setHolders(application, handle, [...holders, ...stillCached])
  const undecided = application.hsmSessions.filter(
    (hsmSession) => isUndecided(hsmSession.link) && !isExcluded(application, hsmSession),
  )
  const links = undecided.map(({ link }) => link)
  return holders.length + stillCached.length > 0
    ? handleTooFewHolders(application, handle, purpose, links)
    : handleNoHolder(cluster, links)
}
