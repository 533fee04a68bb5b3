import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { type LogName, OPERATOR_LOG } from '@hsmlab/operator-api'
import { isUsesLog } from './log-identity.ts'

/** The logs of AWS calls, key uses and faults are records only. No service's state is folded from them. */
export const foldsToState = (log: LogName): boolean => log !== EVENTS_LOG && log !== OPERATOR_LOG && !isUsesLog(log)
