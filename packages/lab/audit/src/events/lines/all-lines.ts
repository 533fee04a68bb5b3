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

/** The logs of all HSMs are of one kind, and so are those of all client proxies. */
export const logKindOf = (log: string): string => (isOfHsms(log) ? 'hsm' : identityOf(log))
