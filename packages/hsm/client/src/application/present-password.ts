import * as E from 'fp-ts/lib/Either.js'
import type { LoggedInRole, Role } from '@hsmlab/protocol'
import { notifyWaiters } from '../cluster/waiters.ts'
import { unreachableFailure } from '../failure.ts'
import { ABSENT_MILLIS, LOGIN_MILLIS, PASSWORD_REFUSALS, RECONNECT_BACKOFF, THROTTLED } from '../limits.ts'
import { type AskResult, ask, type AskFailure, unsent } from '../link/ask.ts'
import type { SignedChallenge } from '../quorum-api.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { commandId } from './command-id.ts'
import { closeSession, hasSession, openHsmSession } from './hsm-sessions.ts'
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
const isLoginRefusal = ({ failure, fate }: AskFailure): boolean =>
  fate === 'refused' && (PASSWORD_REFUSALS.includes(failure.hsmReturn) || failure._tag.startsWith('CKR_PIN_'))

/** Sends the login again after throttling. A busy HSM has not checked the password. */
const askForLogin = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  { role, username, password, signed }: Credentials,
): Promise<AskResult<LoggedInRole>> => {
  const { cluster, loginNumber } = application
  const { link, session } = hsmSession
  const factor = signed && { factor: signatureFor(hsmSession, signed) }
  for (let throttled = 0; ; throttled += 1) {
    const request = { commandId: commandId(cluster), role, username, password, ...factor }
    const answer = await ask(cluster, link, 'login', request, {
      session,
      silenceTimeout: ABSENT_MILLIS,
      within: LOGIN_MILLIS,
    })
    if (E.isRight(answer) || !(await waitsThrottled(cluster, answer.left.failure, throttled))) return answer
    // A concurrent logout has wiped the password.
    if (loginNumber !== application.loginNumber || session !== hsmSession.session) return answer
  }
}

/**
 * Sends the password to one HSM, once, and returns the role of the login. If the outcome is unknown, the session is closed. After a
 * refusal, the HSM is excluded until the next login.
 */
export const presentPassword = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  credentials: Credentials,
): Promise<AskResult<LoggedInRole>> => {
  const { cluster, loginNumber } = application
  const isOpened = await openHsmSession(application, hsmSession)
  if (!isOpened || loginNumber !== application.loginNumber) return unsent(unreachableFailure(application.cluster))
  const { incarnation } = hsmSession
  const answer = await askForLogin(application, hsmSession, credentials)
  const isCurrent = loginNumber === application.loginNumber && incarnation === hsmSession.incarnation
  if (E.isRight(answer)) {
    if (isCurrent && hasSession(hsmSession)) hsmSession.loggedIn = true
    else if (incarnation === hsmSession.incarnation) void closeSession(application, hsmSession)
    notifyWaiters(cluster)
    return answer
  }
  const why = answer.left
  if (isCurrent) {
    hsmSession.retryAt = cluster.now + RECONNECT_BACKOFF.max
    if (isLoginRefusal(why)) hsmSession.refusedLogin = loginNumber
    else if (why.failure.hsmReturn !== THROTTLED) void closeSession(application, hsmSession)
  }
  return E.left(why)
}

/**
 * Restores a session after its HSM reconnects. A logged-in application also logs in again, with the password that other HSMs accepted,
 * unless this HSM has refused it.
 */
export const restoreSession = async (application: ApplicationState, hsmSession: HsmSession): Promise<void> => {
  if (hsmSession.restoring || application.closed) return
  hsmSession.restoring = true
  const { identity, loginNumber } = application
  const isOpened = await openHsmSession(application, hsmSession)
  const wantsLogin =
    isOpened && identity !== undefined && loginNumber === application.loginNumber && !hsmSession.loggedIn
  if (wantsLogin && identity.isSigned) hsmSession.refusedLogin = loginNumber
  if (wantsLogin && hsmSession.refusedLogin !== loginNumber) {
    hsmSession.retryAt = application.cluster.now + ABSENT_MILLIS
    const answer = await presentPassword(application, hsmSession, identity)
    if (E.isLeft(answer) && hsmSession.refusedLogin === loginNumber) {
      const { hsmId } = hsmSession.link.member
      const { _tag, hsmReturn } = answer.left.failure
      application.cluster.env.logger.log('warn', 'HSM refused to log in again; it is left out until the next login', {
        hsmId,
        why: _tag,
        hsmReturn,
      })
    }
  }
  hsmSession.restoring = false
}
