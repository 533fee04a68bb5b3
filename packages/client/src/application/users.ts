import * as E from 'fp-ts/lib/Either.js'
import { USER_EXISTS, USER_UNKNOWN } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { HsmInfo, Role, SecondFactor } from '@hsmlab/protocol'
import type { ClientResult, ClusterUser } from '../face.ts'
import { isReachable } from '../cluster/reach.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { type Answer, ask } from '../link/ask.ts'
import type { FactorChange } from '../quorum-face.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { commandId } from './command-id.ts'
import { judge, says } from './judge.ts'
import { changeTime } from './latest-change.ts'
import { mergeUsers } from './merge-users.ts'
import { persist } from './persist.ts'
import { slotsThat } from './ready-slots.ts'
import { isOpen, isReady } from './slots.ts'
import { signatureFor } from './signature-for.ts'

type Rights = typeof isReady

const TIMEOUT = { silenceTimeout: ABSENT_MILLIS }

/** Sends the same request to all HSMs. */
export const askAll = async <A>(
  application: ApplicationState,
  canSend: Rights,
  attempt: (slot: SessionSlot, within: number) => Promise<Answer<A>>,
): ClientResult<ReadonlyArray<Answer<A>>> => {
  const slots = await slotsThat(application, canSend)
  if (E.isLeft(slots)) return slots
  const asked = slots.right.map((slot) =>
    persist(application, slot, { ...TIMEOUT, canSend }, (to, { within }) => attempt(to, within)),
  )
  return E.right(await Promise.all(asked))
}

/** The successful answers; a failure if there is none. */
export const anyAnswers = <A>(answers: ReadonlyArray<Answer<A>>): E.Either<Rejection, ReadonlyArray<A>> => {
  const given = answers.flatMap((answer) => (E.isRight(answer) ? [answer.right] : []))
  const [why] = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left.failure] : []))
  return given.length === 0 && why !== undefined ? E.left(why) : E.right(given)
}

/** One line per HSM, in the order of the membership ("cluster hsm-info"). */
export const hsmInfo = async (application: ApplicationState): ClientResult<ReadonlyArray<HsmInfo>> => {
  const answers = await askAll(application, isOpen, ({ link, session }, within) =>
    ask(application.cluster, link, 'hsmInfo', {}, { session, within, ...TIMEOUT }),
  )
  return E.isLeft(answers) ? answers : anyAnswers(answers.right)
}

/**
 * The start of the longest current absence of an HSM, in microseconds of Unix time. The HSM misses every later change.
 */
const awaySince = ({ cluster, slots }: ApplicationState): number => {
  const now = cluster.env.clock.wallMicros()
  const silences = slots.map(({ link }) => link).filter((link) => !isReachable(link) && Number.isFinite(link.silence))
  return Math.min(Infinity, ...silences.map(({ silence }) => now - silence * 1000))
}

/** The users of all HSMs ("user list"). Differences are marked as `inconsistent`. */
export const listUsers = async (application: ApplicationState): ClientResult<ReadonlyArray<ClusterUser>> => {
  const answers = await askAll(application, isOpen, ({ link, session }, within) =>
    ask(application.cluster, link, 'listUsers', {}, { session, within, ...TIMEOUT }),
  )
  if (E.isLeft(answers)) return answers
  const given = anyAnswers(answers.right)
  if (E.isLeft(given)) return given
  const lists = given.right.map(({ users }) => users)
  return E.right(mergeUsers(lists, awaySince(application)))
}

type Account = Readonly<{ username: Username; role: Role; password: Uint8Array; change?: FactorChange | undefined }>

/** The part of a change of the signing key for this HSM. */
const factorOf = (slot: SessionSlot, { signed, ...change }: FactorChange): SecondFactor => ({
  ...change,
  ...signatureFor(slot, signed),
})

type Change = Readonly<{ operation: 'createUser' | 'changePassword'; changedAt: number }>

/** Sends a change to one HSM. Repetitions keep the command id. */
const passwordSender = (
  { cluster }: ApplicationState,
  { operation, changedAt }: Change,
  { username, role, password, change }: Account,
): ((slot: SessionSlot, within: number) => Promise<Answer<unknown>>) => {
  const ids = new Map<SessionSlot, ReturnType<typeof commandId>>()
  return (slot, within) => {
    const id = ids.get(slot) ?? commandId(cluster)
    ids.set(slot, id)
    const factor = change && factorOf(slot, change)
    const request = { commandId: id, role, username, password, changedAt, ...(factor && { factor }) }
    return ask(cluster, slot.link, operation, request, { session: slot.session, within, ...TIMEOUT })
  }
}

/**
 * "user create". The caller wipes `password`. If only some HSMs have the user, the others create it, and all get this
 * password.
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
  const have: SessionSlot[] = []
  const answers = await askAll(application, isReady, async (slot, within) => {
    const answer = await create(slot, within)
    if (E.isLeft(answer) && says(USER_EXISTS, answer.left)) have.push(slot)
    return answer
  })
  if (E.isLeft(answers)) return answers
  const change = passwordSender(application, { operation: 'changePassword', changedAt }, account)
  const isRepair = have.length > 0 && answers.right.some(E.isRight)
  const repaired = isRepair
    ? await Promise.all(have.map((slot) => persist(application, slot, TIMEOUT, (to, { within }) => change(to, within))))
    : []
  const others = answers.right.filter((answer) => !isRepair || E.isRight(answer) || !says(USER_EXISTS, answer.left))
  // On that HSM a user of another role has the name.
  const named = repaired.map((answer) =>
    E.isLeft(answer) && says(USER_UNKNOWN, answer.left)
      ? E.left({ ...answer.left, failure: { ...answer.left.failure, message: USER_EXISTS } })
      : answer,
  )
  return judge('The user was created', [...others, ...named], { application, alreadySo: USER_EXISTS })
}

/** "user delete". */
export const deleteUser = async (application: ApplicationState, username: Username, role: Role): ClientResult<void> => {
  const { cluster } = application
  const changedAt = changeTime(cluster)
  const ids = new Map<SessionSlot, ReturnType<typeof commandId>>()
  const answers = await askAll(application, isReady, (slot, within) => {
    const id = ids.get(slot) ?? commandId(cluster)
    ids.set(slot, id)
    const options = { session: slot.session, within, ...TIMEOUT }
    return ask(cluster, slot.link, 'deleteUser', { commandId: id, username, role, changedAt }, options)
  })
  if (E.isLeft(answers)) return answers
  return judge('The user was deleted', answers.right, { application, alreadySo: USER_UNKNOWN })
}

/** "user change-password". Logins on returning HSMs use the new password if it is the user's own. */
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
  return judge('The password was changed', answers.right, { application })
}

const ADMIN = 'admin' as Username

/**
 * "cluster activate": sets the password of the PRECO `admin` on the first HSM, which makes it an admin. It needs no
 * login.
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
  return judge('The cluster was activated', answers.right, { application })
}
