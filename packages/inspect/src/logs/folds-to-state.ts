import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import type { LogName } from '@hsmlab/protocol/local'

/** Records of AWS calls and counts of key uses fold to nothing, and there are many. */
export const foldsToState = (log: LogName): boolean => log !== EVENTS_LOG && log !== KEY_USES_LOG
