import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import type { Base64 } from '@hsmlab/event-sourcing'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { Role } from '@hsmlab/protocol'
import { outcomeUnknownFailure } from '../failure.ts'
import type { ClientResult } from '../face.ts'
import { CALL_MILLIS, OUTCOME_TIMEOUT_MILLIS } from '../limits.ts'
import { type Answer, ask } from '../link/ask.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { commandId } from './command-id.ts'
import { askFirstHolder, findTokenKey } from './first-holder.ts'
import { changeTime } from './latest-change.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { slotsThat } from './ready-slots.ts'
import { extract, insert, noteStampsOf } from './replicate.ts'
import { isReady } from './slots.ts'

const TIMEOUT = { silenceTimeout: OUTCOME_TIMEOUT_MILLIS }

/** A masked key for a clone of the cluster. */
export const maskedKey = async (application: ApplicationState, handle: KeyHandle): ClientResult<KeyRecord> => {
  const deadline = application.cluster.now + CALL_MILLIS
  const holders = await findTokenKey(application, handle, deadline)
  if (E.isLeft(holders)) return holders
  const ask = (slot: SessionSlot) => extract(application, slot, handle)
  const found = await askFirstHolder(application, handle, holders.right, deadline, ask, 'The key may have been read')
  return E.isLeft(found) ? found : E.right(found.right.answer.record)
}

/** The message for a partial replication, in CloudHSM's words ("Replicate a key with CloudHSM CLI"). */
const judge = (
  what: 'Key' | 'User',
  { slots }: ApplicationState,
  answers: ReadonlyArray<Answer<unknown>>,
): E.Either<Rejection, void> => {
  const done = answers.filter(E.isRight).length
  if (done === slots.length) return E.right(undefined)
  const [first] = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left] : []))
  if (done === 0 && first?.fate === 'refused') return E.left(first.failure)
  const failed = `${what} replicate failed on ${slots.length - done} of ${slots.length} connections`
  return E.left(rejection('CKR_FUNCTION_FAILED', failed))
}

/** One HSM adopts the key and returns its record in this cluster. The other HSMs get that record. */
export const adoptKey = async (application: ApplicationState, record: KeyRecord): ClientResult<void> => {
  const { cluster } = application
  const slots = await slotsThat(application, isReady)
  if (E.isLeft(slots)) return slots
  const [first, ...others] = slots.right
  if (first === undefined) return E.left(outcomeUnknownFailure(application.cluster, 'The key was not replicated'))
  const request = { commandId: commandId(cluster), record }
  const adopted = await persist(application, first, TIMEOUT, ({ link }, options) =>
    ask(cluster, link, 'adoptKey', request, options),
  )
  if (E.isLeft(adopted)) return judge('Key', application, [adopted])
  const { record: here } = adopted.right
  noteStampsOf(cluster, here)
  cluster.deleted.delete(here.handle)
  const copies = await Promise.all(others.map((slot) => insert(application, slot, here)))
  const holders = [first, ...others.filter((_, place) => E.isRight(copies[place] ?? adopted))]
  for (const { link } of holders) addHolder(application, here.handle, link)
  return judge('Key', application, [adopted, ...copies])
}

/** An account with its credentials, sealed for the HSMs of this cluster and its clones. */
export const maskedUser = async (
  application: ApplicationState,
  username: Username,
  role: Role,
): ClientResult<Base64> => {
  const slots = await slotsThat(application, isReady)
  if (E.isLeft(slots)) return slots
  const [slot] = slots.right
  if (slot === undefined) return E.left(outcomeUnknownFailure(application.cluster, 'The user was not read'))
  const answer = await persist(application, slot, TIMEOUT, ({ link }, options) =>
    ask(application.cluster, link, 'extractUser', { username, role }, options),
  )
  return E.isLeft(answer) ? E.left(answer.left.failure) : E.right(answer.right.user)
}

export const adoptUser = async (application: ApplicationState, user: Base64): ClientResult<void> => {
  const { cluster } = application
  const slots = await slotsThat(application, isReady)
  if (E.isLeft(slots)) return slots
  const changedAt = changeTime(cluster)
  const answers = slots.right.map((slot) => {
    const request = { commandId: commandId(cluster), user, changedAt }
    return persist(application, slot, TIMEOUT, ({ link }, options) => ask(cluster, link, 'adoptUser', request, options))
  })
  return judge('User', application, await Promise.all(answers))
}
