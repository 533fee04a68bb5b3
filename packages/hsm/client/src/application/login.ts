import * as E from 'fp-ts/lib/Either.js'
import { UsernameCodec } from '@hsmlab/domain'
import { HSM_RETURN, loginRefusalText } from '@hsmlab/domain/hsm'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { Role } from '@hsmlab/protocol'
import { isReachable } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/waiters.ts'
import { unreachableFailure } from '../failure.ts'
import type { ClientResult, LoggedIn } from '../api.ts'
import { ABSENT_MILLIS, CALL_MILLIS, PASSWORD_REFUSALS } from '../limits.ts'
import { type AskFailure, ask } from '../link/ask.ts'
import type { SignedChallenge } from '../quorum-api.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { callCountOf } from './call-counts.ts'
import { abandonSessionKeys } from './session-keys.ts'
import { isOutdated } from './latest-change.ts'
import { presentPassword, restoreSession } from './present-password.ts'
import { reachSettled } from './ready-sessions.ts'
import { closeSession, hasSession } from './hsm-sessions.ts'

const alreadyLoggedIn = ({ identity }: ApplicationState, role: Role, username: string): Rejection =>
  identity?.role === role && identity.username === username.toLowerCase()
    ? rejection('CKR_USER_ALREADY_LOGGED_IN', 'The user is logged in already.')
    : rejection('CKR_USER_ANOTHER_ALREADY_LOGGED_IN', 'Another user is logged in.', 'Log out first.')

/** People type passwords in place of the name, so a name is listed only if an HSM has that user. */
const UNKNOWN_USER = 'an unknown user'

const INVALID_NAME: Rejection = {
  _tag: 'CKR_PIN_INCORRECT',
  hsmReturn: HSM_RETURN.userUnknown,
  message: 'The user name is not valid.',
  cure: 'A name has 1 to 31 letters, digits and underscores.',
  login: { caller: UNKNOWN_USER, cause: 'The user name is not valid.' },
}

const isWrong = ({ failure: why, fate }: AskFailure): boolean =>
  fate === 'refused' && why._tag !== 'CKR_PIN_LOCKED' && PASSWORD_REFUSALS.includes(why.hsmReturn)

const explained = (refusal: Rejection, username: string): Rejection => ({
  ...refusal,
  login: {
    caller: refusal.hsmReturn === HSM_RETURN.loginFailure ? username : UNKNOWN_USER,
    cause: loginRefusalText(refusal.hsmReturn, refusal._tag === 'CKR_PIN_LOCKED'),
  },
})

/** Builds the error for a login that no HSM has accepted. */
const loginFailure = (
  application: ApplicationState,
  username: string,
  failures: ReadonlyArray<AskFailure>,
): Rejection => {
  const refused = failures.filter(({ fate }) => fate === 'refused').map(({ failure: why }) => why)
  const locked = refused.find(({ _tag }) => _tag === 'CKR_PIN_LOCKED')
  const wrong = failures.find(isWrong)?.failure
  if (locked !== undefined) return explained(locked, username)
  if (wrong !== undefined) return explained({ ...wrong, _tag: 'CKR_PIN_INCORRECT' }, username)
  return refused[0] ?? unreachableFailure(application.cluster)
}

const reportExcluded = (
  { cluster }: ApplicationState,
  hsmSession: HsmSession,
  { failure: why, fate }: AskFailure,
): void =>
  cluster.env.logger.log('warn', 'an HSM is left out of this login', {
    hsmId: hsmSession.link.member.hsmId,
    fate,
    why: why._tag,
    hsmReturn: why.hsmReturn,
  })

const loginEverywhere = async (
  application: ApplicationState,
  role: Role,
  username: string,
  password: Uint8Array,
  signed: ReadonlyArray<SignedChallenge> | undefined,
): Promise<E.Either<Rejection, LoggedIn>> => {
  const { cluster } = application
  const name = UsernameCodec.decode(username)
  if (E.isLeft(name)) return E.left(INVALID_NAME)
  const deadline = cluster.now + CALL_MILLIS
  await reachSettled(application)
  const reachable = (): ReadonlyArray<HsmSession> =>
    application.hsmSessions.filter(({ link }) => isReachable(link) && link.channel !== undefined)
  await waitUntil(cluster, () => application.closed || reachable().length > 0, deadline)

  application.loginNumber += 1
  const { loginNumber } = application
  const hsmSessions = reachable()
  const credentials = { role, username: name.right, password, signed }
  const answers = await Promise.all(
    hsmSessions.map((hsmSession) => presentPassword(application, hsmSession, credentials)),
  )
  const accepted = answers.find(E.isRight)
  const failures = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left] : []))
  const isCurrent = (): boolean => !application.closed && loginNumber === application.loginNumber
  if (accepted === undefined || !isCurrent()) return E.left(loginFailure(application, name.right, failures))
  const having = (wanted: (answer: (typeof answers)[number]) => boolean): ReadonlyArray<HsmSession> =>
    hsmSessions.filter((_, i) => answers[i] !== undefined && wanted(answers[i]))
  const sides = { accepted: having(E.isRight), refused: having((answer) => E.isLeft(answer) && isWrong(answer.left)) }
  if ((await isOutdated(application, name.right, sides)) || !isCurrent()) {
    for (const hsmSession of sides.accepted) void closeSession(application, hsmSession)
    return E.left(loginFailure(application, name.right, failures))
  }
  for (const [i, hsmSession] of hsmSessions.entries()) {
    const answer = answers[i]
    if (answer !== undefined && E.isLeft(answer)) reportExcluded(application, hsmSession, answer.left)
  }
  application.identity = {
    username: name.right,
    role,
    loggedInAs: accepted.right,
    password,
    isSigned: signed !== undefined,
  }
  application.calls = callCountOf(application.cluster, application.name, name.right)
  application.needs?.loggedIn(name.right)
  for (const hsmSession of application.hsmSessions)
    if (!hsmSession.loggedIn) void restoreSession(application, hsmSession)
  return E.right({ username: name.right, role: accepted.right })
}

/**
 * Logs in on all reachable HSMs in parallel, and succeeds if one accepts. An HSM that refuses the password is excluded until the next
 * login. An unreachable HSM gets the login when it reconnects. The client takes ownership of `password`, and wipes it when the login fails,
 * at `logout` and at `close`.
 */
export const login = async (
  application: ApplicationState,
  role: Role,
  username: string,
  password: Uint8Array,
  signed?: ReadonlyArray<SignedChallenge>,
): ClientResult<LoggedIn> => {
  const refused =
    application.identity !== undefined
      ? alreadyLoggedIn(application, role, username)
      : application.loggingIn && rejection('CKR_OPERATION_ACTIVE', 'Another login is in progress.')
  if (refused) {
    password.fill(0)
    return E.left(refused)
  }
  application.loggingIn = true
  const result = await loginEverywhere(application, role, username, password, signed)
  application.loggingIn = false
  if (application.closed || E.isLeft(result)) password.fill(0)
  return result
}

/** Forgets the user and wipes the password. */
export const forgetIdentity = (application: ApplicationState): void => {
  application.loginNumber += 1
  application.identity?.password.fill(0)
  application.identity = undefined
  application.calls = callCountOf(application.cluster, application.name)
  application.approvedOn = undefined
  application.placements.clear()
  abandonSessionKeys(application)
}

const logoutFrom = async (application: ApplicationState, hsmSession: HsmSession): Promise<void> => {
  const { session, incarnation } = hsmSession
  const answer = await ask(
    application.cluster,
    hsmSession.link,
    'logout',
    {},
    { session, silenceTimeout: ABSENT_MILLIS },
  )
  if (incarnation !== hsmSession.incarnation) return
  if (E.isLeft(answer)) void closeSession(application, hsmSession)
}

/** Logs out on all HSMs, which destroys the session keys. The session on an unreachable HSM is closed when that HSM reconnects. */
export const logout = async (application: ApplicationState): ClientResult<void> => {
  if (application.identity === undefined) {
    return E.left(rejection('CKR_USER_NOT_LOGGED_IN', 'Nobody is logged in.'))
  }
  forgetIdentity(application)
  const hsmSessions = application.hsmSessions.filter((hsmSession) => hsmSession.loggedIn && hasSession(hsmSession))
  for (const hsmSession of hsmSessions) hsmSession.loggedIn = false
  const [near, far] = [hsmSessions.filter(({ link }) => link.alive), hsmSessions.filter(({ link }) => !link.alive)]
  for (const hsmSession of far) void closeSession(application, hsmSession)
  await Promise.all(near.map((hsmSession) => logoutFrom(application, hsmSession)))
  return E.right(undefined)
}
