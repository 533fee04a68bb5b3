import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { type KeyRecord, USER_EXISTS } from '@hsmlab/domain/hsm'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { byRule } from '@hsmlab/ports'
import type { Role } from '@hsmlab/protocol'
import type { ClientResult, ClusterUser } from '../api.ts'
import { CALL_MILLIS, OUTCOME_TIMEOUT_MILLIS } from '../limits.ts'
import { type AskFailure, type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { isRefusedWith } from './combine-results.ts'
import { commandId } from './command-id.ts'
import { askFirstHolder, findTokenKey } from './first-holder.ts'
import { changeTime } from './latest-change.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { sessionsWhere } from './ready-sessions.ts'
import { extract, insert, noteStampsOf } from './replicate.ts'
import { isReady } from './hsm-sessions.ts'

const TIMEOUT = { silenceTimeout: OUTCOME_TIMEOUT_MILLIS }

/** Extracts a key in masked form, for a clone of the cluster. */
export const maskedKey = async (application: ApplicationState, handle: KeyHandle): ClientResult<KeyRecord> => {
  const deadline = application.cluster.now + CALL_MILLIS
  const holders = await findTokenKey(application, handle, deadline)
  if (E.isLeft(holders)) return holders
  const ask = (hsmSession: HsmSession) => extract(application, hsmSession, handle)
  const found = await askFirstHolder(application, handle, holders.right, deadline, ask, 'The key may have been read')
  return E.isLeft(found) ? found : E.right(found.right.answer.record)
}

const replicateFailure = (
  what: 'Key' | 'User',
  { hsmSessions: { length: total } }: ApplicationState,
  answers: ReadonlyArray<AskResult<unknown>>,
  fix?: string,
): Rejection => {
  const done = answers.filter(E.isRight).length
  const isUnknown = answers.some((answer) => E.isLeft(answer) && answer.left.fate === 'unknown')
  return {
    ...rejection('CKR_FUNCTION_FAILED', `${what} replicate failed on ${total - done} of ${total} connections`, fix),
    outcome: done > 0 ? 'partial' : isUnknown ? 'unknown' : 'refused',
  }
}

/** Combines the HSMs' results. A partial replication fails with CloudHSM's message ("Replicate a key with CloudHSM CLI"). */
const combineResults = (
  what: 'Key' | 'User',
  application: ApplicationState,
  answers: ReadonlyArray<AskResult<unknown>>,
): E.Either<Rejection, void> => {
  const done = answers.filter(E.isRight).length
  if (done === application.hsmSessions.length) return E.right(undefined)
  const [first] = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left] : []))
  if (done === 0 && first?.fate === 'refused') return E.left(first.failure)
  return E.left(replicateFailure(what, application, answers))
}

/** "Client SDK 5 key replicate failures". HSMs synchronize their keys, so all of them have the other version. */
const versionConflict = (hsmCount: number): Rejection =>
  rejection(
    'CKR_FUNCTION_FAILED',
    `Key replicate failed on ${hsmCount} of ${hsmCount} connections`,
    'The destination has a key with this reference and other attributes or users. Delete the unwanted version, and replicate the other one.',
  )

/** One HSM adopts the key and returns its record in this cluster. The other HSMs get that record. */
export const adoptKey = async (application: ApplicationState, record: KeyRecord): ClientResult<void> => {
  const { cluster, strictness } = application
  const hsmSessions = await sessionsWhere(application, isReady)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const [first, ...others] = hsmSessions.right
  const request = { commandId: commandId(cluster), record, keepsOutdated: strictness.enforces('replicate-changed-key') }
  const adopted = await persist(application, first, TIMEOUT, ({ link }, options) =>
    ask(cluster, link, 'adoptKey', request, options),
  )
  if (E.isLeft(adopted)) return combineResults('Key', application, [adopted])
  const { record: here, otherVersion } = adopted.right
  if (otherVersion === 'kept')
    return E.left(byRule('replicate-changed-key', versionConflict(application.hsmSessions.length)))
  if (otherVersion === 'replaced') strictness.refuses('replicate-changed-key')
  noteStampsOf(cluster, here)
  application.deletedKeys.delete(here.handle)
  const copies = await Promise.all(others.map((hsmSession) => insert(application, hsmSession, here)))
  const holders = [first, ...others.filter((_, place) => E.isRight(copies[place] ?? adopted))]
  for (const { link } of holders) addHolder(application, here.handle, link)
  return combineResults('Key', application, [adopted, ...copies])
}

/** Extracts an account with its credentials, encrypted for the HSMs of this cluster and its clones. */
export const maskedUser = async (
  application: ApplicationState,
  username: Username,
  role: Role,
): ClientResult<Base64> => {
  const hsmSessions = await sessionsWhere(application, isReady)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const [hsmSession] = hsmSessions.right
  const answer = await persist(application, hsmSession, TIMEOUT, ({ link }, options) =>
    ask(application.cluster, link, 'extractUser', { username, role }, options),
  )
  return E.isLeft(answer) ? E.left(answer.left.failure) : E.right(answer.right.user)
}

/** An HSM returns the same refusal if its user has another role. */
const OTHER_USER = E.left<AskFailure>({ fate: 'refused', failure: USER_EXISTS })
const OTHER_USER_HINT =
  'The destination has this user with another role, lock, quorum or MFA status. Delete the unwanted user, and replicate again.'

/** Fails if the HSM has the user with other attributes ("AWS CloudHSM Client SDK 5 user replicate failures"). */
const compareUser = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  source: ClusterUser,
): Promise<AskResult<unknown>> => {
  const listed = await persist(application, hsmSession, TIMEOUT, ({ link }, options) =>
    ask(application.cluster, link, 'listUsers', {}, options),
  )
  if (E.isLeft(listed)) return listed
  const here = listed.right.users.find(({ username }) => username === source.username)
  const isDifferent =
    here !== undefined &&
    (String(here.locked) !== source.locked || here.mfa !== source.mfa || here.quorum !== source.quorum)
  return isDifferent && application.strictness.refuses('user-attributes') ? OTHER_USER : listed
}

export const adoptUser = async (
  application: ApplicationState,
  user: Base64,
  source?: ClusterUser,
): ClientResult<void> => {
  const { cluster } = application
  const hsmSessions = await sessionsWhere(application, isReady)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const changedAt = changeTime(cluster)
  const answers = hsmSessions.right.map(async (hsmSession) => {
    const compared = source && (await compareUser(application, hsmSession, source))
    if (compared !== undefined && E.isLeft(compared)) return compared
    const request = { commandId: commandId(cluster), user, changedAt }
    return persist(application, hsmSession, TIMEOUT, ({ link }, options) =>
      ask(cluster, link, 'adoptUser', request, options),
    )
  })
  const results = await Promise.all(answers)
  const hasOtherUser = results.some((result) => E.isLeft(result) && isRefusedWith('user-exists', result.left))
  if (!hasOtherUser) return combineResults('User', application, results)
  const failure = replicateFailure('User', application, results, OTHER_USER_HINT)
  return E.left(results.includes(OTHER_USER) ? byRule('user-attributes', failure) : failure)
}
