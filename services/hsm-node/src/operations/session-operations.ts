import * as E from 'fp-ts/lib/Either.js'
import {
  accountChangedAt,
  decideChangePassword,
  decideCreateUser,
  decideDeleteUser,
  decideLogin,
  findUser,
  HSM_RETURN,
  type HsmEvent,
  isLocked,
  type PasswordVerdict,
  type SealedVerifier,
} from '@hsmlab/domain/hsm'
import { type CommandId, UsernameCodec, CommandIdCodec, type Username } from '@hsmlab/domain'
import { LOGIN_CAUSES } from '@hsmlab/operator-api'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import { type PasswordRequest, userView } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { checkPassword, hashPassword, isPasswordAllowed, isPublished, pretendToCheck } from './passwords.ts'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler, Outcome } from './handler.ts'
import { done, MALFORMED, NOT_LOGGED_IN } from './reply.ts'
import { endLogin, type Session } from '../channel/session-table.ts'
import { enrolmentRefusal, hasFactor } from './signing-key-operations.ts'
import { CLOSED, goneSince, stillOpen } from './still-there.ts'
import { whenSettled } from './when-settled.ts'

/** A new session of a client application; the audit log shows it as an end-to-end encrypted session. */
export const openSession: Handler<'openSession'> = async (core, channel, { isOwn }) => {
  const session = core.sessions.open(channel)
  if (session === undefined) return refuse('CKR_SESSION_COUNT', 'The HSM has no session left.')
  if (isOwn) session.isOwn = true
  const reply = E.right({ session: session.handle })
  const type = isOwn ? 'OwnChannelOpened' : 'ChannelOpened'
  const committed = await core.log.commit({ events: [{ type, session: session.handle }], reply })
  if (E.isLeft(committed)) core.sessions.remove(session)
  return committed
}

/** Ends the session and its session keys. Without a logout before, the audit log shows CN_APP_FINALIZE. */
export const closeSession = async (core: HsmCore, session: Session): Promise<Outcome<'closeSession'>> => {
  const { user } = session
  const events: ReadonlyArray<HsmEvent> =
    user === undefined ? [] : [{ type: 'ApplicationFinalized', session: session.handle, ...user }]
  return core.log.commit({ events, reply: done }, () => core.sessions.remove(session))
}

/** The delay before retrying to log the end of a session when the log is busy. */
const END_AGAIN_MILLIS = 1000

/** Ends the session of a disconnected client. If the log is busy, it tries again. */
export const endSession = async (core: HsmCore, session: Session): Promise<void> => {
  const ended = await closeSession(core, session)
  if (E.isRight(ended) || ended.left.hsmReturn !== HSM_RETURN.busy) return
  core.clock.after(END_AGAIN_MILLIS, () => {
    if (stillOpen(core, session)) void endSession(core, session)
  })
}

type Credentials = Omit<PasswordRequest, 'commandId'> & Readonly<{ commandId: CommandId; username: Username }>

type PasswordOperation = 'login' | 'createUser' | 'changePassword'

/** Checks the ids that came with the password. */
const withCredentials =
  <Name extends PasswordOperation>(
    work: (core: HsmCore, session: Session, request: Credentials) => Promise<Outcome<Name>>,
  ) =>
  async (core: HsmCore, session: Session, request: PasswordRequest): Promise<Outcome<Name>> => {
    const commandId = CommandIdCodec.decode(request.commandId)
    const username = UsernameCodec.decode(request.username)
    if (E.isLeft(commandId) || E.isLeft(username)) return MALFORMED
    return work(core, session, { ...request, commandId: commandId.right, username: username.right })
  }

/**
 * Checks the credentials asynchronously. Every refusal costs a whole hash, so neither its duration nor the result reveals whether the user
 * exists, or whether the password or the signature was wrong.
 */
const verdictOn = async (
  core: HsmCore,
  session: Session,
  request: Credentials,
): Promise<PasswordVerdict | undefined> => {
  const user = findUser(core.log.state, request.username, request.role)
  if (user !== undefined && !isLocked(user) && (await hasFactor(core, session, user, request.factor))) {
    return { matches: await checkPassword(core, user, request.password), verifier: user.verifier }
  }
  await pretendToCheck(core, request.password)
  return user && { matches: false, verifier: user.verifier }
}

const USER_TYPE_NAMES = { PRECO: 'unactivated-admin', admin: 'admin', 'crypto-user': 'crypto-user' } as const

const ALREADY = refuse('CKR_USER_ALREADY_LOGGED_IN', 'A user is logged in on this session.')

/**
 * hsmlab's own clients know only the published passwords, and must never lock a user. Their refusal is therefore neither logged nor
 * counted. A check before the login would not do: it misses an HSM that returns later. No other password can be tried in this way.
 */
const uncounted = (core: HsmCore, { username, role }: Credentials, refusal: Rejection): Outcome<'login'> => {
  const user = findUser(core.log.state, username, role)
  const unlocked = user?.signer?.mfa === true ? 'second-factor' : 'changed'
  const cause = LOGIN_CAUSES[user === undefined ? 'missing' : isLocked(user) ? 'locked' : unlocked]
  return E.left({ ...refusal, message: `hsmlab needs the published password of ${username}, but ${cause}.` })
}

/** A refusal counts even if the session was closed in the meantime. A login needs an open session without a user. */
export const login = withCredentials<'login'>(async (core, session, request) => {
  const { role, username } = request
  if (session.user !== undefined) return ALREADY
  // A cached password must not overtake wrong guesses that are still being hashed, or concurrent guesses would escape the lockout.
  const checking = verdictOn(core, session, request)
  const verdict = await core.inLoginOrder(() => checking)
  const decision = decideLogin(core.log.state, { session: session.handle, username, role }, verdict)
  if (E.isLeft(decision.reply) && session.isOwn && isPublished(request.password))
    return uncounted(core, request, decision.reply.left)
  if (E.isRight(decision.reply) && !stillOpen(core, session)) return CLOSED
  if (E.isRight(decision.reply) && session.user !== undefined) return ALREADY
  const committed = await core.log.commit(decision, (user) => {
    session.user = user
  })
  if (E.isLeft(committed)) return committed
  return E.right(USER_TYPE_NAMES[committed.right.role as keyof typeof USER_TYPE_NAMES])
})

export const logout: Handler<'logout'> = async (core, session) => {
  const { user } = session
  if (user === undefined) return NOT_LOGGED_IN
  const event: HsmEvent = { type: 'LoggedOut', session: session.handle, ...user }
  return core.log.commit({ events: [event], reply: done }, () => endLogin(session))
}

type PasswordDecision = typeof decideChangePassword

/** Hashes the password asynchronously, and then decides on the current state. */
const withNewPassword = (decide: PasswordDecision) =>
  withCredentials<'createUser' | 'changePassword'>(
    async (core, session, { commandId, role, username, password, factor, changedAt }) => {
      if (!isPasswordAllowed(password)) {
        return refuse('CKR_PIN_LEN_RANGE', 'A password has 8 to 32 characters, and no colon.')
      }
      const { user } = session
      const command = { commandId, username, role, ...(changedAt !== undefined && { changedAt }) }
      // Decide once before hashing, so that a refused request does not cost a hash.
      const early = decide(core.log.state, approvedCaller(core, session), command, NO_VERIFIER, factor)
      if (E.isLeft(early.reply)) return early.reply
      const isRepeated = early.events.length === 0
      const refusal = isRepeated ? undefined : await enrolmentRefusal(core, session, factor)
      if (refusal !== undefined) return refusal
      const verifier = await hashPassword(core, username, password)
      const gone = goneSince(core, session, user)
      if (gone !== undefined) return gone
      const decision = decide(core.log.state, approvedCaller(core, session), command, verifier, factor)
      return commitApproved(core, session, decision)
    },
  )

const NO_VERIFIER = '' as SealedVerifier

export const createUser = withNewPassword(decideCreateUser)
export const changePassword = withNewPassword(decideChangePassword)

export const deleteUser: Handler<'deleteUser'> = (core, session, request) => {
  const isLoggedIn = core.sessions.isLoggedIn(request.username)
  const decision = decideDeleteUser(core.log.state, approvedCaller(core, session), request, isLoggedIn)
  return commitApproved(core, session, decision)
}

/** Needs no login ("HSM user permissions table for CloudHSM CLI"). */
export const listUsers: Handler<'listUsers'> = (core) =>
  whenSettled(core, () => {
    const users = [...core.log.state.users.values()]
      .sort((a, b) => (a.username < b.username ? -1 : 1))
      .map((user) => ({
        ...userView(user),
        ...(core.sessions.isLoggedIn(user.username) && { isLoggedIn: true }),
      }))
    return E.right({ users })
  })

/** Clients call this when HSMs disagree about a login. The HSM with the latest change is authoritative. */
export const userChange: Handler<'userChange'> = (core, _session, { username }) =>
  whenSettled(core, () => {
    const changedAt = accountChangedAt(core.log.state, username)
    return E.right(changedAt === undefined ? {} : { changedAt })
  })
