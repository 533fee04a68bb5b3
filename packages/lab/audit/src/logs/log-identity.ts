import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import type { LogName } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'

/** The name of the audit sink's log in results. */
export const SINK_LOG = 'audit'

/** `key-uses`, or the log of an additional client proxy: `key-uses-2`, `key-uses-3`, … */
export const isUsesLog = (log: LogName): boolean => /^key-uses(?:-[1-9]\d{0,8})?$/.test(log)

/** Whether this is the empty log of an AWS service. Text output leaves such a log out, unless it has a problem. */
export const isUnusedAwsLog = (log: LogName, records: number): boolean => records === 0 && REGION_LOGS.includes(log)

/** The name that is bound into a log's hash chain. A client proxy does not know its number. */
export const identityOf = (log: LogName): string => (isUsesLog(log) ? KEY_USES_LOG : log)
