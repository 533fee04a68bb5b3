import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejectionFor } from '@hsmlab/pkcs11'
import type { CommandId, Username } from '../identifiers.ts'
import { done, refused, refusedAs } from './decision.ts'
import { HSM_RETURN } from './hsm-return.ts'
import type { Caller, HsmDecision, HsmRole, SealedVerifier, UserRecord } from './messages.ts'
import { adminClearance, type Clearance } from './quorum-approval.ts'
import { repetition } from './repetition.ts'
import { type SignerChange, signerAfter } from './signer-change.ts'
import type { HsmState } from './state.ts'
import { typeRules } from './type-rules.ts'

/** More wrong passwords than this in a row lock a user, on this HSM ("HSM user management requirements"). */
export const LOGIN_FAILURES_MAX = 5

export const isLocked = (user: Pick<UserRecord, 'failures'>): boolean => user.failures > LOGIN_FAILURES_MAX

/** The result of the asynchronous check of the password and, with MFA, the signature. `verifier` is the verifier that was used. */
export type PasswordVerdict = Readonly<{ matches: boolean; verifier: SealedVerifier }>

type LoginReply = Readonly<{ username: Username; role: HsmRole }>

/** The messages are those of AWS's logs. The name is left out: people type passwords in its place. */
const unknownUser = ({ role }: LoginCommand): Rejection => ({
  _tag: 'CKR_PIN_INCORRECT',
  hsmReturn: HSM_RETURN.userUnknown,
  message: "user isn't initialized or user with this name doesn't exist",
  cure: `Log in as a user with the role ${role}. To see the users: cloudhsm-cli user list`,
})
const lockedUser = ({ username, role }: LoginCommand): Rejection => ({
  _tag: 'CKR_PIN_LOCKED',
  hsmReturn: HSM_RETURN.loginFailure,
  message: 'user is locked',
  cure: `There were more than ${LOGIN_FAILURES_MAX} wrong passwords in a row. An admin unlocks the user with: cloudhsm-cli user change-password --username ${username} --role ${role}`,
})
const WRONG_PASSWORD: Rejection = {
  _tag: 'CKR_PIN_INCORRECT',
  hsmReturn: HSM_RETURN.loginFailure,
  message: 'RET_USER_LOGIN_FAILURE',
  cure: `Check the password, and the signed token of a user with MFA. More than ${LOGIN_FAILURES_MAX} failures in a row lock the user.`,
}

const refusedLogin = ({ session, username, role }: LoginCommand, refusal: Rejection): HsmDecision<LoginReply> => ({
  events: [{ type: 'LoginRefused', session, username, role, hsmReturn: refusal.hsmReturn }],
  reply: E.left(refusal),
})

export type LoginCommand = Readonly<{ session: number; username: Username; role: 'admin' | 'crypto-user' }>

/** The account that `username` and `role` name; the PRECO logs in as admin. */
export const findUser = (
  state: HsmState,
  username: Username,
  role: 'admin' | 'crypto-user',
): UserRecord | undefined => {
  const user = state.users.get(username)
  return user?.role === role || (user?.role === 'PRECO' && role === 'admin') ? user : undefined
}

/**
 * A refused login is logged too, and counts towards the lockout. `verdict` is undefined if the account does not exist. The login is refused
 * if the password changed during the check.
 */
export const decideLogin = (
  state: HsmState,
  command: LoginCommand,
  verdict: PasswordVerdict | undefined,
): HsmDecision<LoginReply> => {
  const user = findUser(state, command.username, command.role)
  if (user === undefined || verdict === undefined) {
    return refusedLogin(command, unknownUser(command))
  }
  if (isLocked(user)) return refusedLogin(command, lockedUser(command))
  if (!verdict.matches || verdict.verifier !== user.verifier) return refusedLogin(command, WRONG_PASSWORD)
  const { username, role } = user
  return {
    events: [{ type: 'LoginSucceeded', session: command.session, username, role }],
    reply: E.right({ username, role }),
  }
}

const isAdmin = ({ user }: Caller): boolean => user?.role === 'admin'

/** The refusals for an account that already exists or does not exist. Clients use them to recognize HSMs that already have a change. */
export const USER_EXISTS = rejectionFor('user-exists', 'CKR_FUNCTION_FAILED', 'User already exists.')
export const USER_UNKNOWN = rejectionFor('user-unknown', 'CKR_FUNCTION_FAILED', 'User does not exist.')

/** `changedAt`: the client's time, the same on all HSMs. */
type UserCommand = Readonly<{
  commandId: CommandId
  username: Username
  role: 'admin' | 'crypto-user'
  changedAt?: number
}>

const withChangedAt = ({ changedAt }: UserCommand) => (changedAt === undefined ? {} : { changedAt })

/** Only admins can create users. A username is unique on an HSM across all roles. */
export const decideCreateUser = (
  state: HsmState,
  caller: Caller,
  command: UserCommand,
  verifier: SealedVerifier,
): HsmDecision<void> => {
  const { commandId, username, role } = command
  const before = repetition(state, commandId, 'UserCreated', () => undefined)
  if (before !== undefined) return before
  if (!isAdmin(caller)) return refusedAs('CKR_USER_NOT_LOGGED_IN', 'Only an admin may create users.')
  const cleared = adminClearance(state, caller, 'user')
  if (E.isLeft(cleared)) return { events: [], reply: cleared }
  if (state.users.has(username)) return refused(USER_EXISTS)
  const { usersMax } = typeRules(state)
  if (state.users.size >= usersMax) return refusedAs('CKR_FUNCTION_FAILED', `The HSM holds at most ${usersMax} users.`)
  const created = { session: caller.session, commandId, username, role, verifier, ...withChangedAt(command) }
  return done({ type: 'UserCreated', ...created }, cleared.right)
}

const ownsKeys = (state: HsmState, username: Username): boolean => {
  for (const record of state.keys.values()) if (record.owner === username) return true
  return false
}

const isLastAdmin = (state: HsmState, username: Username): boolean =>
  ![...state.users.values()].some((other) => other.role === 'admin' && other.username !== username)

/** Refused for the user itself, for an owner of keys, and for the last admin ("Delete HSM users"). */
export const decideDeleteUser = (
  state: HsmState,
  caller: Caller,
  command: UserCommand,
  isLoggedIn: boolean,
): HsmDecision<void> => {
  const { commandId, username, role } = command
  const before = repetition(state, commandId, 'UserDeleted', () => undefined)
  if (before !== undefined) return before
  if (!isAdmin(caller)) return refusedAs('CKR_USER_NOT_LOGGED_IN', 'Only an admin may delete users.')
  const cleared = adminClearance(state, caller, 'user')
  if (E.isLeft(cleared)) return { events: [], reply: cleared }
  const user = state.users.get(username)
  if (user === undefined || user.role !== role) return refused(USER_UNKNOWN)
  if (isLoggedIn) return refusedAs('CKR_FUNCTION_FAILED', 'A user that is logged in cannot be deleted.')
  if (ownsKeys(state, username)) return refusedAs('CKR_FUNCTION_FAILED', 'The user owns keys; delete them first.')
  if (role === 'admin' && isLastAdmin(state, username)) {
    return refusedAs('CKR_FUNCTION_FAILED', 'The last admin cannot be deleted.')
  }
  const deleted = { session: caller.session, commandId, username, role, ...withChangedAt(command) }
  return done({ type: 'UserDeleted', ...deleted }, cleared.right)
}

const OWN: Clearance = E.right(undefined)

/**
 * Users change their own password. Admins can change any password, with quorum approval if that is required. Changing the PRECO's password
 * needs no login, and activates the cluster.
 */
export const decideChangePassword = (
  state: HsmState,
  caller: Caller,
  command: UserCommand,
  verifier: SealedVerifier,
  signerChange: SignerChange = {},
): HsmDecision<void> => {
  const { commandId, username, role } = command
  const before = repetition(state, commandId, 'PasswordChanged', () => undefined)
  if (before !== undefined) return before
  const user = findUser(state, username, role)
  if (user?.role === 'PRECO') {
    if (state.phase !== 'INITIALIZED') return refusedAs('CKR_FUNCTION_FAILED', 'The cluster is not initialized.')
    const activated = { session: caller.session, commandId, username, verifier, ...withChangedAt(command) }
    return done({ type: 'PasswordChanged', ...activated, role: 'PRECO' })
  }
  const isOwn = caller.user?.username === username
  if (!isOwn && !isAdmin(caller)) {
    return refusedAs('CKR_USER_NOT_LOGGED_IN', 'Only an admin may change the password of another user.')
  }
  const cleared = isOwn ? OWN : adminClearance(state, caller, 'user')
  if (E.isLeft(cleared)) return { events: [], reply: cleared }
  if (user === undefined) return refused(USER_UNKNOWN)
  const signer = signerAfter(user.signer, signerChange)
  if (E.isLeft(signer)) return { events: [], reply: signer }
  const changed = { session: caller.session, commandId, username, role, verifier, ...withChangedAt(command) }
  return done({ type: 'PasswordChanged', ...changed, ...(signer.right && { signer: signer.right }) }, cleared.right)
}
