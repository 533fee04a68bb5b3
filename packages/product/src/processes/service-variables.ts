import type { OwnKey } from '@hsmlab/aws-front'
import type { Chaos } from '@hsmlab/operator'
import { FaultState } from '@hsmlab/protocol/local'
import { placeVariables } from '@hsmlab/reachability'
import type { Instance } from '../instance/instance-folder.ts'
import { listenAddressText } from '../part/listen-address.ts'
import { type Part, titleOf } from '../part/part.ts'
import { DEFAULT_ZONES } from '../zones.ts'
import type { ProcessesOptions } from './start-processes.ts'

type Variables = Readonly<Record<string, string>>

/** Each zone has a server of its own where there are enough; the others are for when that one is away. */
const nearestFirst = (each: ReadonlyArray<string>, zone: number): ReadonlyArray<string> => {
  const nearest = zone % each.length
  return [...each.slice(nearest), ...each.slice(0, nearest)]
}

const textOf = (value: string | number | undefined): string => (value === undefined ? '' : String(value))

/** What every service is told by its environment of how the product was started. */
const commonVariables = (options: ProcessesOptions, root: string): Variables => ({
  HSMLAB_DATA: root,
  HSMLAB_NATS_URL: options.nats.servers.join(','),
  HSMLAB_NATS_MONITOR_URL: (options.nats.monitors ?? []).join(','),
  HSMLAB_ZONES: DEFAULT_ZONES.join(','),
  HSMLAB_TIME_SCALE: options.timeScale,
  HSMLAB_STRICT: String(options.strict === true),
  HSMLAB_CAPACITY: options.capacity ?? '',
  HSMLAB_ML_DSA_IN_FIPS: String(options.mlDsaInFips === true),
  HSMLAB_HSM_QUOTA: textOf(options.hsmQuota),
  HSMLAB_ALLOW_HSM1: String(options.allowHsm1 === true),
  HSMLAB_BACKUP_DAY: textOf(options.backupDay),
  HSMLAB_PKCS11_USERS: options.sharedFolder === undefined ? 'owner' : 'everybody',
  HSMLAB_LISTEN: options.listen === undefined ? '' : listenAddressText(options.listen),
  ...placeVariables(options.clientPlace),
  ...(options.logLevel === undefined ? {} : { HSMLAB_LOG_LEVEL: options.logLevel }),
  ...(options.otlpUrl === undefined ? {} : { HSMLAB_OTLP_URL: options.otlpUrl }),
})

type Own = Readonly<{ socket: (name: string) => string; ownKey: OwnKey | undefined }>

/** The environment of each part's process, apart from what changes while the product runs. */
export const serviceVariables = (options: ProcessesOptions, instance: Instance, { socket, ownKey }: Own) => {
  const { zones, parts, logsToMake, paths } = instance
  const common = commonVariables(options, paths.root)
  const withMetrics = parts.filter(({ hasMetricsAtEndpoint }) => hasMetricsAtEndpoint !== true)

  const inZone = ({ zone }: Part): Variables => {
    if (zone === undefined) return {}
    const place = zones.indexOf(zone)
    return {
      HSMLAB_ZONE: zone,
      HSMLAB_NATS_URL: nearestFirst(options.nats.servers, place).join(','),
      HSMLAB_ZONES: nearestFirst(DEFAULT_ZONES, place).join(','),
    }
  }
  const ofEndpoint = ({ hasEndpoint }: Part): Variables => {
    if (hasEndpoint !== true) return {}
    return {
      HSMLAB_EMPTY: String(options.empty),
      HSMLAB_ALLOW_ORIGIN: (options.allowedOrigins ?? []).join(','),
      ...(options.host === undefined ? {} : { HSMLAB_HOST: options.host }),
      ...(ownKey === undefined
        ? {}
        : { HSMLAB_IAM: options.iamFile ?? '', HSMLAB_OWN_KEY: `${ownKey.accessKeyId}:${ownKey.secretAccessKey}` }),
    }
  }
  const ofMetrics = (part: Part): Variables => {
    const place = withMetrics.indexOf(part)
    return options.metricsPort === undefined || place < 0
      ? {}
      : { HSMLAB_METRICS_PORT: String(options.metricsPort + place) }
  }

  return (part: Part): Variables => {
    const sockets = Object.entries(part.sockets ?? {}).map(([variable, name]) => [variable, socket(name)])
    return {
      ...common,
      [part.socketVariable ?? 'HSMLAB_SOCKET']: socket(`${titleOf(part)}.sock`),
      ...Object.fromEntries(sockets),
      HSMLAB_NEW: logsToMake.flatMap((log) => (log.part === part ? [log.folder] : [])).join(','),
      ...inZone(part),
      ...ofEndpoint(part),
      ...ofMetrics(part),
    }
  }
}

/** The injected faults now, for a process that starts. */
export const faultVariables = (chaos: Chaos | undefined): Variables =>
  chaos === undefined ? {} : { HSMLAB_FAULTS: JSON.stringify(FaultState.encode(chaos.state())) }
