import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { withControl } from '@hsmlab/adapter-node/local'
import { inTime } from '@hsmlab/ports'
import { REGION_LOGS } from '@hsmlab/region/services'
import type { ResetScope } from '../services/activity.ts'
import { hasCheckpointFiles } from './checkpoint-folder.ts'
import type { Restartable } from './restart-services.ts'

/** The number of records in each log. */
export type LogLengths = ReadonlyMap<string, number>

/** The instance right after a reset to checkpoint `id`. `isEvaluated`: the record of resets has the findings of that state. */
export type CleanState = Readonly<{ id: number; lengths: LogLengths; isEvaluated: boolean }>

/** A fault can hold the write of buffered records. */
const LENGTHS_MILLIS_MAX = 2000

/** `undefined`: the lengths are unknown. With `cut`, buffered records are written first. */
export const logLengths = async (root: string, cut = false): Promise<LogLengths | undefined> => {
  const listed = await inTime(
    systemClock,
    LENGTHS_MILLIS_MAX,
    withControl(root, ({ call }) => call('logs', { cut })),
  )
  return listed === undefined || E.isLeft(listed)
    ? undefined
    : new Map(listed.right.logs.map(({ log, length }) => [log, length]))
}

/** Background work and the configure tools change the state without a request, so the logs and files are compared too. */
export const scopeSince = async (
  { root, activity, memory }: Restartable,
  { id, lengths }: CleanState,
): Promise<ResetScope> => {
  const now = activity.scope() === 'all' || memory?.isAllInMemory() !== true ? undefined : await logLengths(root)
  if (now?.size !== lengths.size || !hasCheckpointFiles(root, id)) return 'all'
  const scope = activity.scope()
  const isCovered = ([log, length]: readonly [string, number]): boolean =>
    length === lengths.get(log) || (scope === 'region' && REGION_LOGS.includes(log))
  return [...now].every(isCovered) ? scope : 'all'
}

/** Logs whose services did not restart keep their earlier lengths, so that no change of theirs is forgotten. */
export const cleanStateAfter = async (
  root: string,
  id: number,
  restarted: ResetScope,
  before: CleanState | undefined,
): Promise<CleanState | undefined> => {
  if (restarted === 'nothing') return before && { ...before, isEvaluated: true }
  const now = await logLengths(root, true)
  const kept = restarted === 'all' ? [] : [...(before?.lengths ?? [])].filter(([log]) => !REGION_LOGS.includes(log))
  return now && { id, lengths: new Map([...now, ...kept]), isEvaluated: before?.isEvaluated === true }
}
