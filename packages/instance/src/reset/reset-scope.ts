import { OPERATOR_LOG } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import type { ResetScope } from '../services/activity.ts'
import { hasCheckpointFiles } from './checkpoint-folder.ts'
import type { LogLengths } from './log-lengths.ts'
import type { Restartable } from './restart-services.ts'

/** The logs that a reset of the Region replaces. The operator restarts with it, and has recorded the faults of AWS calls. */
export const REGION_SCOPE_LOGS = [...REGION_LOGS, OPERATOR_LOG]

/** The instance right after a reset to checkpoint `id`. `isEvaluated`: the record of resets has the findings of that state. */
export type CleanState = Readonly<{ id: number; lengths: LogLengths; isEvaluated: boolean }>

/** Background work and the configure tools change the state without a request, so the logs and files are compared too. */
export const scopeSince = async (
  { root, activity, memory, logLengths }: Restartable,
  { id, lengths }: CleanState,
): Promise<ResetScope> => {
  const now = activity.scope() === 'all' || memory?.isAllInMemory() !== true ? undefined : await logLengths()
  if (now?.size !== lengths.size || !hasCheckpointFiles(root, id)) return 'all'
  const scope = activity.scope()
  const isCovered = ([log, length]: readonly [string, number]): boolean =>
    length === lengths.get(log) || (scope === 'region' && REGION_SCOPE_LOGS.includes(log))
  return [...now].every(isCovered) ? scope : 'all'
}

/** Logs whose services did not restart keep their earlier lengths, so that no change of theirs is forgotten. */
export const cleanStateAfter = async (
  { logLengths }: Restartable,
  id: number,
  restarted: ResetScope,
  before: CleanState | undefined,
): Promise<CleanState | undefined> => {
  if (restarted === 'nothing') return before && { ...before, isEvaluated: true }
  const now = await logLengths(true)
  const kept =
    restarted === 'all' ? [] : [...(before?.lengths ?? [])].filter(([log]) => !REGION_SCOPE_LOGS.includes(log))
  return now && { id, lengths: new Map([...now, ...kept]), isEvaluated: before?.isEvaluated === true }
}
