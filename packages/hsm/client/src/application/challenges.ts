import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState } from '../state.ts'
import { isOpen } from './hsm-sessions.ts'
import { successfulAnswers, askAll } from './users.ts'

/** Requests a challenge from each HSM, and stores it in the session with that HSM. */
export const challenges = async (application: ApplicationState): ClientResult<ReadonlyArray<Base64>> => {
  const answers = await askAll(application, isOpen, async (hsmSession, within) => {
    const options = { session: hsmSession.session, within, silenceTimeout: ABSENT_MILLIS }
    const answer = await ask(application.cluster, hsmSession.link, 'challenge', {}, options)
    hsmSession.challenge = E.isRight(answer) ? answer.right.challenge : undefined
    return answer
  })
  if (E.isLeft(answers)) return answers
  return E.map((given: ReadonlyArray<Readonly<{ challenge: Base64 }>>) => given.map(({ challenge }) => challenge))(
    successfulAnswers(answers.right),
  )
}
