import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { OPERATOR_LOG } from '@hsmlab/operator-api'
import { identityOf } from '../../logs/log-identity.ts'
import { isOfHsms } from '../../logs/log-names.ts'
import { AWS_CALL_LINES, KEY_USE_LINES } from './call-lines.ts'
import { CONTROLLER_LINES } from './controller-lines.ts'
import { HSM_LINES } from './hsm-lines.ts'
import type { LineTable } from './line.ts'
import { OPERATOR_LINES } from './operator-lines.ts'
import { REGION_LINES } from './region-lines.ts'

/** The lines of each kind of log. */
export const EVENT_LINES: ReadonlyMap<string, LineTable> = new Map([
  ['hsm', HSM_LINES],
  ['controller', CONTROLLER_LINES],
  [OPERATOR_LOG, OPERATOR_LINES],
  [KEY_USES_LOG, KEY_USE_LINES],
  [EVENTS_LOG, AWS_CALL_LINES],
  ...Object.entries(REGION_LINES),
])

type LogDescription = readonly [service: string, content: string]

/** The service that writes each kind of log, and what the log records, for the manual. */
export const LOG_DESCRIPTIONS: Readonly<Record<string, LogDescription>> = {
  hsm: ['hsm-node', 'users, keys, sessions and settings of one HSM. The log is named after the HSM'],
  controller: ['controller', 'clusters, HSMs, backups, networks and the clock'],
  [OPERATOR_LOG]: ['operator', 'faults and outages'],
  [KEY_USES_LOG]: ['client-proxy', 'counts of key uses. The log of a second proxy is key-uses-2'],
  [EVENTS_LOG]: ['region', 'all AWS calls'],
  kms: ['region', 'KMS keys, aliases, grants and key stores'],
  s3: ['region', 'buckets and objects'],
  ebs: ['region', 'volumes, snapshots and EC2 instances'],
  cloudtrail: ['region', 'trails, and the losses and repairs of logs'],
  databases: ['region', 'RDS and Redshift'],
  iam: ['region', 'roles, users and policies'],
  'log-groups': ['region', 'log groups and metric filters'],
  cloudwatch: ['region', 'alarms'],
}

/** The logs of all HSMs are of one kind, and so are those of all client proxies. */
export const logKindOf = (log: string): string => (isOfHsms(log) ? 'hsm' : identityOf(log))
