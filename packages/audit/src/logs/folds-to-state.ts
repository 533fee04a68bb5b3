import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import type { LogName } from '@hsmlab/protocol/local'
import { isUsesLog } from './log-identity.ts'

/** The logs of AWS calls and of key uses are large, and replaying them produces no state. */
export const foldsToState = (log: LogName): boolean => log !== EVENTS_LOG && !isUsesLog(log)
