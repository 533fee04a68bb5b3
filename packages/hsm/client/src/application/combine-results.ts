import * as E from 'fp-ts/lib/Either.js'
import type { ReasonCode, Rejection } from '@hsmlab/pkcs11'
import { outcomeUnknownFailure } from '../failure.ts'
import type { AskResult, AskFailure } from '../link/ask.ts'
import type { ApplicationState } from '../state.ts'

type Change = Readonly<{
  /** Names the thing that a partial change leaves inconsistent, for the message. */
  subject?: 'the user' | 'the cluster'
  /** The application to warn when unreachable HSMs miss the change. */
  application?: ApplicationState
  /** The refusal of an HSM that already has the change. That refusal counts as success, so a retry completes a partial change. */
  alreadyApplied?: ReasonCode
}>

export const isRefusedWith = (reasonCode: ReasonCode, { failure: why, fate }: AskFailure): boolean =>
  fate === 'refused' && why.reasonCode === reasonCode

const repairHint = (subject: string, why: AskFailure | undefined): string =>
  why !== undefined && isRefusedWith('user-unknown', why)
    ? 'the user is inconsistent until it is created again'
    : `${subject} is inconsistent until this is repeated`

/**
 * Combines the HSMs' results of one change. HSMs do not synchronise users and policies, so a partial change stays partial until it is
 * repeated ("Keep HSM users in sync"). If all HSMs refuse, the first refusal is the result. A change that misses only unreachable HSMs
 * succeeds with a warning.
 */
export const combineResults = (
  what: string,
  answers: ReadonlyArray<AskResult<unknown>>,
  { subject = 'the user', application, alreadyApplied }: Change = {},
): E.Either<Rejection, void> => {
  const failures = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left] : []))
  const isAlreadyApplied = (why: AskFailure): boolean =>
    alreadyApplied !== undefined && isRefusedWith(alreadyApplied, why)
  const anySucceeded = failures.length < answers.length
  const missed = anySucceeded ? failures.filter((why) => !isAlreadyApplied(why)) : failures
  const total = Math.max(answers.length, application?.hsmSessions.length ?? 0)
  const away = total - answers.length
  if (missed.length + away === 0) return E.right(undefined)

  const [first] = missed
  const done = answers.length - missed.length
  const notAsked = away === 0 ? '' : ` ${away} of ${total} HSMs cannot be reached or refused the login.`
  if (done === 0 && first !== undefined) {
    if (first.fate === 'unknown') return E.left(outcomeUnknownFailure(application?.cluster, what, first.failure))
    const { message } = first.failure
    return E.left(isAlreadyApplied(first) ? { ...first.failure, message: `${message}${notAsked}` } : first.failure)
  }
  const why = first === undefined ? '' : ` ${first.failure.message}`
  const message = `${what} on ${done} of ${total} HSMs only; ${repairHint(subject, first)}.${why}${notAsked}`
  if (first === undefined) {
    application?.warn(message)
    return E.right(undefined)
  }
  return E.left({ ...first.failure, _tag: 'CKR_FUNCTION_FAILED', message, outcome: 'partial' })
}
