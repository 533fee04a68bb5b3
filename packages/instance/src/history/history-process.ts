import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, systemErrorMessage } from '@hsmlab/adapter-node/local'
import {
  answerSigning,
  backupContents,
  checkEvidence,
  clockLosses,
  faultLosses,
  findings,
  keyHistory,
  searchActions,
  searchCauses,
  searchKeys,
} from '@hsmlab/audit'
import { HISTORY_METHODS, type Problem } from '@hsmlab/operator-api'
import { boundedFindings, boundedHistory, boundedPage } from './bounded.ts'
import { lowerPriority } from './lower-priority.ts'
import { type HistoryCrash, type HistoryRequest, isUrgent } from './messages.ts'

/** The program that the operator starts for each request of the console or the HTTP API about the history. */

const resultOf = async ({ dataDirectory, method, params }: HistoryRequest): Promise<E.Either<Problem, object>> => {
  if (method === 'sign') return answerSigning(dataDirectory, params)
  if (method === 'evidence') return checkEvidence(dataDirectory)
  if (method === 'keyStory' && HISTORY_METHODS.keyStory.params.is(params)) {
    const period = { from: params.fromMicros, to: params.toMicros }
    return E.map(boundedHistory)(await keyHistory(dataDirectory, params.name, period))
  }
  if (method === 'actions' && HISTORY_METHODS.actions.params.is(params))
    return E.map(boundedPage)(await searchActions(dataDirectory, params))
  if (method === 'keys' && HISTORY_METHODS.keys.params.is(params))
    return E.map(boundedPage)(await searchKeys(dataDirectory, params))
  if (method === 'findings' && HISTORY_METHODS.findings.params.is(params)) {
    const { atMicros } = params
    const found = await findings(dataDirectory, atMicros === undefined ? {} : { at: { _tag: 'time', atMicros } })
    return E.map(boundedFindings)(found)
  }
  if (method === 'faultLosses' && HISTORY_METHODS.faultLosses.params.is(params))
    return faultLosses(dataDirectory, params.faults)
  if (method === 'clockLosses' && HISTORY_METHODS.clockLosses.params.is(params))
    return clockLosses(dataDirectory, params.millis)
  if (method === 'backupContents') return backupContents(dataDirectory)
  if (method === 'searchCauses' && HISTORY_METHODS.searchCauses.params.is(params))
    return E.right({ causes: await searchCauses(dataDirectory, params.searches) })
  return E.left({ code: 'InvalidArgument', message: `The parameters of ${method} are invalid.` })
}

const respond = async (request: HistoryRequest): Promise<void> => {
  if (!isUrgent(request.method)) lowerPriority()
  const result = await resultOf(request).catch((cause: unknown) => {
    if (!isSystemError(cause)) throw cause
    return E.left({ code: cause.code, message: systemErrorMessage(cause) })
  })
  const json = E.isRight(result) ? result.right : { error: { code: result.left.code, message: result.left.message } }
  process.stdout.write(`${JSON.stringify(json)}\n`)
}

process.once('uncaughtException', (error) => {
  process.send?.({ crash: String(error) } satisfies HistoryCrash, () => process.exit(1))
})
process.once('message', (request: HistoryRequest) => void respond(request))
