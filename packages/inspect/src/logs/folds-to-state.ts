import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import type { LogName } from '@hsmlab/protocol/local'
import { isUsesLog } from './log-names.ts'

/** Records of AWS calls and counts of key uses fold to nothing, and there are many. */
export const foldsToState = (log: LogName): boolean => log !== EVENTS_LOG && !isUsesLog(log)
