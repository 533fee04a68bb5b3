import * as E from 'fp-ts/lib/Either.js'
import type { LoggedInRole, Role } from '@hsmlab/protocol'
import { stir } from '../cluster/stir.ts'
import { unreachableFailure } from '../failure.ts'
import { ABSENT_MILLIS, LOGIN_MILLIS, PASSWORD_REFUSALS, RECONNECT_BACKOFF, THROTTLED } from '../limits.ts'
import { type Answer, ask, type AskFailure, unsent } from '../link/ask.ts'
import type { SignedChallenge } from '../quorum-face.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { commandId } from './command-id.ts'
import { closeSession, hasSession, openSlot } from './slots.ts'
import { signatureFor } from './signature-for.ts'
import { waitsThrottled } from './throttled.ts'

export type Credentials = Readonly<{
  role: Role
  username: string
  password: Uint8Array
  /** Signatures for a login with MFA. */
  signed?: ReadonlyArray<SignedChallenge> | undefined
}>

/** True if the HSM has refused the password or the account. */
const isVerdict = ({ failure, fate }: AskFailure): boolean =>
  fate === 'refused' && (PASSWORD_REFUSALS.includes(failure.hsmReturn) || failure._tag.startsWith('CKR_PIN_'))

/** Sends the login again after throttling. A busy HSM has not checked the password. */
const askForLogin = async (
  application: ApplicationState,
  slot: SessionSlot,
  { role, username, password, signed }: Credentials,
): Promise<Answer<LoggedInRole>> => {
  const { cluster, loginNumber } = application
  const { link, session } = slot
  const factor = signed && { factor: signatureFor(slot, signed) }
  for (let throttled = 0; ; throttled += 1) {
    const request = { commandId: commandId(cluster), role, username, password, ...factor }
    const answer = await ask(cluster, link, 'login', request, {
      session,
      silenceTimeout: ABSENT_MILLIS,
      within: LOGIN_MILLIS,
    })
    if (E.isRight(answer) || !(await waitsThrottled(cluster, answer.left.failure, throttled))) return answer
    // A logout meanwhile has wiped the password.
    if (loginNumber !== application.loginNumber || session !== slot.session) return answer
  }
}

/**
 * Presents the password to one HSM, once. If the outcome is unknown, the session is closed. After a refusal the HSM is
 * left out until the next login. Returns the role of the login.
 */
export const presentPassword = async (
  application: ApplicationState,
  slot: SessionSlot,
  credentials: Credentials,
): Promise<Answer<LoggedInRole>> => {
  const { cluster, loginNumber } = application
  const isOpened = await openSlot(application, slot)
  if (!isOpened || loginNumber !== application.loginNumber) return unsent(unreachableFailure(application.cluster))
  const { incarnation } = slot
  const answer = await askForLogin(application, slot, credentials)
  const isCurrent = loginNumber === application.loginNumber && incarnation === slot.incarnation
  if (E.isRight(answer)) {
    if (isCurrent && hasSession(slot)) slot.loggedIn = true
    else if (incarnation === slot.incarnation) void closeSession(application, slot)
    stir(cluster)
    return answer
  }
  const why = answer.left
  if (isCurrent) {
    slot.retryAt = cluster.now + RECONNECT_BACKOFF.max
    if (isVerdict(why)) slot.refusedLogin = loginNumber
    else if (why.failure.hsmReturn !== THROTTLED) void closeSession(application, slot)
  }
  return E.left(why)
}

/**
 * Restores a session after its HSM was away. If the application is logged in, it logs in there too, with the password
 * that other HSMs have accepted, and never after a refusal.
 */
export const restoreSlot = async (application: ApplicationState, slot: SessionSlot): Promise<void> => {
  if (slot.restoring || application.closed) return
  slot.restoring = true
  const { identity, loginNumber } = application
  const isOpened = await openSlot(application, slot)
  const wantsLogin = isOpened && identity !== undefined && loginNumber === application.loginNumber && !slot.loggedIn
  if (wantsLogin && identity.isSigned) slot.refusedLogin = loginNumber
  if (wantsLogin && slot.refusedLogin !== loginNumber) {
    slot.retryAt = application.cluster.now + ABSENT_MILLIS
    const answer = await presentPassword(application, slot, identity)
    if (E.isLeft(answer) && slot.refusedLogin === loginNumber) {
      const { hsmId } = slot.link.member
      const { _tag, hsmReturn } = answer.left.failure
      application.cluster.env.logger.log('warn', 'HSM refused to log in again; it is left out until the next login', {
        hsmId,
        why: _tag,
        hsmReturn,
      })
    }
  }
  slot.restoring = false
}
