import { constants, setPriority } from 'node:os'
import * as E from 'fp-ts/lib/Either.js'
import { parseJson } from '@hsmlab/event-sourcing'
import { answerSigning, findings, keyHistory } from '@hsmlab/inspect'
import { HISTORY_METHODS } from '@hsmlab/protocol/local'
import { EXIT, type Outcome, lazyResult } from '../outcome.ts'
import { boundedFindings, boundedStory } from './bounded.ts'

const told = (json: object): Outcome =>
  E.right(
    lazyResult(
      () => json,
      () => JSON.stringify(json),
      EXIT.done,
    ),
  )

/** The calls of programs come first. */
const stepBack = (): void => {
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
  } catch {
    // The priority is lower already.
  }
}

/** Answers one of the operator's `HISTORY_METHODS`, or `sign`. `params`: JSON. */
export const auditAnswer = async (dataDirectory: string, method: string, params: string): Promise<Outcome> => {
  stepBack()
  const given = parseJson(params)
  if (method === 'sign') {
    const signed = await answerSigning(dataDirectory, given)
    return E.isLeft(signed) ? signed : told(signed.right)
  }
  if (method === 'keyStory' && HISTORY_METHODS.keyStory.params.is(given)) {
    const story = await keyHistory(dataDirectory, given.name, { from: given.fromMicros, to: given.toMicros })
    return E.isLeft(story) ? story : told(boundedStory(story.right))
  }
  if (method === 'findings' && HISTORY_METHODS.findings.params.is(given)) {
    const { atMicros } = given
    const found = await findings(dataDirectory, atMicros === undefined ? {} : { at: { _tag: 'time', atMicros } })
    return E.isLeft(found) ? found : told(boundedFindings(found.right))
  }
  return E.left({ code: 'InvalidArgument', message: 'This command is for the console. See: hsmlab audit --help' })
}
