import * as E from 'fp-ts/lib/Either.js'
import { sha256 } from '@noble/hashes/sha2.js'
import {
  byTime,
  countSessionKeys,
  hsmActivityIn,
  hsmKeyHistoryIn,
  isCloneRoutine,
  keptLogs,
  type Logs,
  namedAction,
} from '@hsmlab/audit/replay'
import type { Call } from '../operator/http-calls.ts'
import type { Answers } from './questions.ts'

/** The playground has no history process, so its worker builds these responses from the HSM logs. */

type Period = Readonly<{ fromMicros?: number; toMicros?: number }>

const logsOf = async (call: Call): Promise<Logs> => {
  const kept = keptLogs({ primitives: { sha256 } }, call)
  await kept.update(() => undefined)
  return kept.logs()
}

const isIn =
  ({ fromMicros = 0, toMicros = Infinity }: Period) =>
  ({ atMicros }: Readonly<{ atMicros: number }>): boolean =>
    fromMicros <= atMicros && atMicros < toMicros

export const keyHistoryOf = async (call: Call, name: string, period: Period): Promise<Answers['keyStory']> => {
  const found = await hsmKeyHistoryIn(await logsOf(call), name)
  return E.isLeft(found) ? found : E.right({ ...found.right, lines: found.right.lines.filter(isIn(period)) })
}

export const allActionsOf = async (call: Call, period: Period): Promise<Answers['allActions']> => {
  const activity = await hsmActivityIn(await logsOf(call))
  const actions = activity.actions
    .filter((action) => !action.isSecondLine && !isCloneRoutine(activity.index, action) && isIn(period)(action))
    .sort(byTime)
  const lines = countSessionKeys(activity.index, actions).map((action) => namedAction(activity, action))
  return { lines, usesCountedSinceMicros: null, gaps: [], broken: activity.index.broken }
}
