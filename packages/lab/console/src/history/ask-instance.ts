import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, HistoryMethods, ParamsOf } from '@hsmlab/operator-api'
import type { Call } from '../operator/http-calls.ts'
import type { Ask } from './ask.ts'
import type { InstanceAnswers, InstanceQuestion } from './questions.ts'

/** Asks the instance about its history. The playground has no server, so its worker answers from the HSM logs. */
export const askInstance = async <Method extends keyof InstanceAnswers>(
  { call, ask }: Readonly<{ call: Call; ask: Ask }>,
  method: Method,
  params: ParamsOf<HistoryMethods[Method]>,
  until: AbortSignal,
): AsyncResult<InstanceAnswers[Method]> => {
  const result = await call(method, params, undefined, until)
  const hasServer = E.isRight(result) || result.left.code !== 'NoServer'
  const answer = hasServer ? result : await ask({ kind: 'withoutServer', ...({ method, params } as InstanceQuestion) })
  return answer as Awaited<AsyncResult<InstanceAnswers[Method]>>
}
