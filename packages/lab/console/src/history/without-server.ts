import * as E from 'fp-ts/lib/Either.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { hsmActionPageIn, hsmKeyHistoryIn, isInSpan, keptLogs, keyPageIn } from '@hsmlab/audit/replay'
import type { Call } from '../operator/http-calls.ts'
import type { Answers, InstanceQuestion } from './questions.ts'

/** The playground has no history process, so its worker builds these responses from the HSM logs. */
export const answerWithoutServer = async (
  call: Call,
  { method, params }: InstanceQuestion,
): Promise<Answers['withoutServer']> => {
  const kept = keptLogs({ primitives: { sha256 } }, call)
  await kept.update(() => undefined)
  if (method === 'keys') return E.right({ page: await keyPageIn(kept.logs(), params) })
  if (method === 'actions') {
    const page = await hsmActionPageIn(kept.logs(), params)
    return E.isLeft(page) ? page : E.right({ page: page.right })
  }
  const found = await hsmKeyHistoryIn(kept.logs(), params.name)
  if (E.isLeft(found)) return found
  const story = { ...found.right, lines: found.right.lines.filter((line) => isInSpan(params, line)) }
  return E.right({ story, omitted: { keys: 0, grants: 0, lines: 0, totals: 0, dependants: 0 } })
}
