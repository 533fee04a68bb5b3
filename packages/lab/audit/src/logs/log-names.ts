import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { AvailabilityZoneCodec, HsmIdCodec } from '@hsmlab/domain'
import type { LogName } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { isUsesLog } from './log-identity.ts'

const [PROXY, HSM_NODE] = ['client-proxy', 'hsm-node-']

/** An HSM's log, or a zone name. A zone name is a placeholder for the logs of that zone's HSMs while they are unreachable. */
export const isOfHsms = (log: LogName): boolean => HsmIdCodec.is(log) || AvailabilityZoneCodec.is(log)

/** The title of the service that owns a log. An HSM's id does not identify its zone. */
export const serviceOf = (log: LogName): string => {
  if (isUsesLog(log)) return log.replace(KEY_USES_LOG, PROXY)
  if (isOfHsms(log)) return HsmIdCodec.is(log) ? 'hsm-node' : `${HSM_NODE}${log}`
  return REGION_LOGS.includes(log) ? 'region' : log
}

/** The logs that the service with this title owns. */
export const logsOf = (service: string): ReadonlyArray<LogName> => {
  if (service === 'region') return REGION_LOGS
  if (service === 'controller') return [service]
  const log = service.replace(PROXY, KEY_USES_LOG).replace(HSM_NODE, '')
  return isUsesLog(log) || isOfHsms(log) ? [log] : []
}
