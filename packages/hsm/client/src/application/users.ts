import * as E from 'fp-ts/lib/Either.js'
import { mergeUsers, USER_EXISTS } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { HsmInfo, Role, SecondFactor } from '@hsmlab/protocol'
import type { ClientResult, ClusterUser } from '../api.ts'
import { isReachable } from '../cluster/reach.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { FactorChange } from '../quorum-api.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { commandId } from './command-id.ts'
import { combineResults, isRefusedWith } from './combine-results.ts'
import { changeTime } from './latest-change.ts'
import { persist } from './persist.ts'
import { sessionsWhere } from './ready-sessions.ts'
import { isOpen, isReady } from './hsm-sessions.ts'
import { signatureFor } from './signature-for.ts'

type Rights = typeof isReady

const TIMEOUT = { silenceTimeout: ABSENT_MILLIS }

/** Sends the same request to all HSMs. */
export const askAll = async <A>(
  application: ApplicationState,
  canSend: Rights,
  attempt: (hsmSession: HsmSession, within: number) => Promise<AskResult<A>>,
): ClientResult<ReadonlyArray<AskResult<A>>> => {
  const hsmSessions = await sessionsWhere(application, canSend)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const asked = hsmSessions.right.map((hsmSession) =>
    persist(application, hsmSession, { ...TIMEOUT, canSend }, (to, { within }) => attempt(to, within)),
  )
  return E.right(await Promise.all(asked))
}

/** Returns the successful responses, or a failure if no HSM succeeded. */
export const successfulAnswers = <A>(answers: ReadonlyArray<AskResult<A>>): E.Either<Rejection, ReadonlyArray<A>> => {
  const given = answers.flatMap((answer) => (E.isRight(answer) ? [answer.right] : []))
  const [why] = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left.failure] : []))
  return given.length === 0 && why !== undefined ? E.left(why) : E.right(given)
}

/** Returns one entry per HSM, in membership order ("cluster hsm-info"). */
export const hsmInfo = async (application: ApplicationState): ClientResult<ReadonlyArray<HsmInfo>> => {
  const answers = await askAll(application, isOpen, ({ link, session }, within) =>
    ask(application.cluster, link, 'hsmInfo', {}, { session, within, ...TIMEOUT }),
  )
  return E.isLeft(answers) ? answers : successfulAnswers(answers.right)
}

/** Returns when the longest current HSM outage began, in microseconds of Unix time. That HSM has missed every later change. */
const awaySince = ({ cluster, hsmSessions }: ApplicationState): number => {
  const now = cluster.env.clock.wallMicros()
  const silences = hsmSessions
    .map(({ link }) => link)
    .filter((link) => !isReachable(link) && Number.isFinite(link.silence))
  return Math.min(Infinity, ...silences.map(({ silence }) => now - silence * 1000))
}

/** Lists the users of all HSMs ("user list"). Differences are marked as `inconsistent`. */
export const listUsers = async (application: ApplicationState): ClientResult<ReadonlyArray<ClusterUser>> => {
  const answers = await askAll(application, isOpen, ({ link, session }, within) =>
    ask(application.cluster, link, 'listUsers', {}, { session, within, ...TIMEOUT }),
  )
  if (E.isLeft(answers)) return answers
  const given = successfulAnswers(answers.right)
  if (E.isLeft(given)) return given
  const lists = given.right.map(({ users }) => users)
  return E.right(mergeUsers(lists, awaySince(application)))
}

type Account = Readonly<{ username: Username; role: Role; password: Uint8Array; change?: FactorChange | undefined }>

/** Builds one HSM's request to change the signing key, with the signature over that HSM's challenge. */
const factorOf = (hsmSession: HsmSession, { signed, ...change }: FactorChange): SecondFactor => ({
  ...change,
  ...signatureFor(hsmSession, signed),
})

type Change = Readonly<{ operation: 'createUser' | 'changePassword'; changedAt: number }>

/** Sends a change to one HSM. Retries keep the command id. */
const passwordSender = (
  { cluster }: ApplicationState,
  { operation, changedAt }: Change,
  { username, role, password, change }: Account,
): ((hsmSession: HsmSession, within: number) => Promise<AskResult<unknown>>) => {
  const ids = new Map<HsmSession, ReturnType<typeof commandId>>()
  return (hsmSession, within) => {
    const id = ids.getOrInsertComputed(hsmSession, () => commandId(cluster))
    const factor = change && factorOf(hsmSession, change)
    const request = { commandId: id, role, username, password, changedAt, ...(factor && { factor }) }
    return ask(cluster, hsmSession.link, operation, request, { session: hsmSession.session, within, ...TIMEOUT })
  }
}

/**
 * Implements "user create". The caller wipes `password`. If only some HSMs have the user, the others create it, and all get this password.
 */
export const createUser = async (
  application: ApplicationState,
  username: Username,
  role: Role,
  password: Uint8Array,
): ClientResult<void> => {
  const account = { username, role, password }
  const changedAt = changeTime(application.cluster)
  const create = passwordSender(application, { operation: 'createUser', changedAt }, account)
  const have: HsmSession[] = []
  const answers = await askAll(application, isReady, async (hsmSession, within) => {
    const answer = await create(hsmSession, within)
    if (E.isLeft(answer) && isRefusedWith('user-exists', answer.left)) have.push(hsmSession)
    return answer
  })
  if (E.isLeft(answers)) return answers
  const change = passwordSender(application, { operation: 'changePassword', changedAt }, account)
  const isRepair = have.length > 0 && answers.right.some(E.isRight)
  const repaired = isRepair
    ? await Promise.all(
        have.map((hsmSession) => persist(application, hsmSession, TIMEOUT, (to, { within }) => change(to, within))),
      )
    : []
  const others = answers.right.filter(
    (answer) => !isRepair || E.isRight(answer) || !isRefusedWith('user-exists', answer.left),
  )
  // On that HSM, the name belongs to a user with another role.
  const named = repaired.map((answer) =>
    E.isLeft(answer) && isRefusedWith('user-unknown', answer.left)
      ? E.left({ ...answer.left, failure: USER_EXISTS })
      : answer,
  )
  return combineResults('The user was created', [...others, ...named], { application, alreadyApplied: 'user-exists' })
}

/** Implements "user delete". */
export const deleteUser = async (application: ApplicationState, username: Username, role: Role): ClientResult<void> => {
  const { cluster } = application
  const changedAt = changeTime(cluster)
  const ids = new Map<HsmSession, ReturnType<typeof commandId>>()
  const answers = await askAll(application, isReady, (hsmSession, within) => {
    const id = ids.getOrInsertComputed(hsmSession, () => commandId(cluster))
    const options = { session: hsmSession.session, within, ...TIMEOUT }
    return ask(cluster, hsmSession.link, 'deleteUser', { commandId: id, username, role, changedAt }, options)
  })
  if (E.isLeft(answers)) return answers
  return combineResults('The user was deleted', answers.right, { application, alreadyApplied: 'user-unknown' })
}

/** Implements "user change-password". If the logged-in user changes their own password, reconnecting HSMs get the new password at login. */
export const changePassword = async (
  application: ApplicationState,
  username: Username,
  role: Role,
  password: Uint8Array,
  change?: FactorChange,
): ClientResult<void> => {
  const account = { username, role, password, change }
  const kind = { operation: 'changePassword', changedAt: changeTime(application.cluster) } as const
  const answers = await askAll(application, isReady, passwordSender(application, kind, account))
  if (E.isLeft(answers)) return answers
  const { identity } = application
  if (answers.right.some(E.isRight) && identity?.username === username && identity.role === role) {
    identity.password.fill(0)
    application.identity = { ...identity, password: password.slice(), isSigned: change?.publicKey !== undefined }
  }
  return combineResults('The password was changed', answers.right, { application })
}

const ADMIN = 'admin' as Username

/**
 * Implements "cluster activate": sets the password of the PRECO `admin` on the first HSM, which promotes it to admin. No login is needed.
 */
export const activate = async (application: ApplicationState, password: Uint8Array): ClientResult<void> => {
  const users = await listUsers(application)
  if (E.isLeft(users)) return users
  if (!users.right.some(({ role }) => role === 'unactivated-admin')) {
    return E.left(rejection('CKR_FUNCTION_FAILED', 'Cluster has already been activated'))
  }
  const account = { username: ADMIN, role: 'admin', password } as const
  const kind = { operation: 'changePassword', changedAt: changeTime(application.cluster) } as const
  const answers = await askAll(application, isOpen, passwordSender(application, kind, account))
  if (E.isLeft(answers)) return answers
  return combineResults('The cluster was activated', answers.right, { application })
}
