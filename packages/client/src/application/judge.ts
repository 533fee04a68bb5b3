import * as E from 'fp-ts/lib/Either.js'
import { USER_UNKNOWN } from '@hsmlab/domain/hsm'
import type { Rejection } from '@hsmlab/pkcs11'
import { outcomeUnknownFailure } from '../failure.ts'
import type { Answer, AskFailure } from '../link/ask.ts'
import type { ApplicationState } from '../state.ts'

type Change = Readonly<{
  /** The subject that stays inconsistent. */
  subject?: 'the user' | 'the cluster'
  /** The application to warn when absent HSMs miss the change. */
  application?: ApplicationState
  /**
   * The message of an HSM that already has the change. Such an HSM counts as done, so a repetition completes the
   * change.
   */
  alreadySo?: string
}>

export const says = (message: string, { failure: why, fate }: AskFailure): boolean =>
  fate === 'refused' && why.message === message

const cureFor = (subject: string, why: AskFailure | undefined): string =>
  why !== undefined && says(USER_UNKNOWN, why)
    ? 'the user is inconsistent until it is created again'
    : `${subject} is inconsistent until this is repeated`

/**
 * HSMs do not synchronise users and policies. A partial change stays partial until it is repeated ("Keep HSM users in
 * sync"). If all HSMs give the same refusal, that is the result. A change that misses only absent HSMs succeeds with a
 * warning.
 */
export const judge = (
  what: string,
  answers: ReadonlyArray<Answer<unknown>>,
  { subject = 'the user', application, alreadySo }: Change = {},
): E.Either<Rejection, void> => {
  const failures = answers.flatMap((answer) => (E.isLeft(answer) ? [answer.left] : []))
  const isAlreadySo = (why: AskFailure): boolean => alreadySo !== undefined && says(alreadySo, why)
  const isNews = failures.length < answers.length
  const missed = isNews ? failures.filter((why) => !isAlreadySo(why)) : failures
  const total = Math.max(answers.length, application?.slots.length ?? 0)
  const away = total - answers.length
  if (missed.length + away === 0) return E.right(undefined)

  const [first] = missed
  const done = answers.length - missed.length
  const notAsked = away === 0 ? '' : ` ${away} of ${total} HSMs cannot be reached or refused the login.`
  if (done === 0 && first !== undefined) {
    if (first.fate === 'unknown') return E.left(outcomeUnknownFailure(application?.cluster, what, first.failure))
    const { message } = first.failure
    return E.left(isAlreadySo(first) ? { ...first.failure, message: `${message}${notAsked}` } : first.failure)
  }
  const why = first === undefined ? '' : ` ${first.failure.message}`
  const message = `${what} on ${done} of ${total} HSMs only; ${cureFor(subject, first)}.${why}${notAsked}`
  if (first === undefined) {
    application?.warn(message)
    return E.right(undefined)
  }
  return E.left({ ...first.failure, _tag: 'CKR_FUNCTION_FAILED', message })
}
