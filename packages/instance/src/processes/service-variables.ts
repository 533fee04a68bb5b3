import { type ListenAddress, listenAddressText } from '@hsmlab/adapter-node/local'
import type { InternalAccessKey } from '@hsmlab/aws-front'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import type { Chaos } from '@hsmlab/operator'
import { FaultState, type ServiceCredentials } from '@hsmlab/operator-api'
import { placeVariables } from '@hsmlab/reachability'
import type { Instance } from '../data-folder/instance-folder.ts'
import { ownKeyVariable } from '../services/open-iam.ts'
import type { Service } from '../services/service.ts'
import { strictVariables } from '../strict-mode.ts'
import type { ProcessesOptions } from './start-processes.ts'

export type Variables = Readonly<Record<string, string>>

/** Each zone prefers its own server, if there are enough servers. The others are fallbacks. */
export const nearestFirst = (each: ReadonlyArray<string>, zone: number): ReadonlyArray<string> => {
  const nearest = Math.max(zone, 0) % each.length
  return [...each.slice(nearest), ...each.slice(0, nearest)]
}

/** The home Region, and the zone of each NATS server for a service that prefers the server at index `place`. */
export const regionVariables = (region: string, place: number): Variables => ({
  HSMLAB_REGION: region,
  HSMLAB_ZONES: nearestFirst(homeZonesOf(region), place).join(','),
})

const textOf = (value: string | number | undefined): string => (value === undefined ? '' : String(value))

const commonVariables = (options: ProcessesOptions): Variables => ({
  HSMLAB_TIME_SCALE: options.timeScale,
  ...strictVariables(options),
  HSMLAB_CAPACITY: options.capacity ?? '',
  HSMLAB_HSM_QUOTA: textOf(options.hsmQuota),
  HSMLAB_ALLOW_HSM1: String(options.allowHsm1 === true),
  HSMLAB_BACKUP_DAY: textOf(options.backupDay),
  ...placeVariables(options.clientPlace),
  ...(options.logLevel === undefined ? {} : { HSMLAB_LOG_LEVEL: options.logLevel }),
  ...(options.otlpUrl === undefined ? {} : { HSMLAB_OTLP_URL: options.otlpUrl }),
})

/** The name and text of the IAM file, and the access key for hsmlab's own calls to the AWS endpoint. */
export type IamSettings = Readonly<{ name: string; text: string; ownKey: InternalAccessKey }>

const endpointVariables = (
  { empty, allowedOrigins = [] }: ProcessesOptions,
  iam: IamSettings | undefined,
): Variables => ({
  HSMLAB_EMPTY: String(empty),
  HSMLAB_ALLOW_ORIGIN: allowedOrigins.join(','),
  HSMLAB_IAM: iam?.name ?? '',
  HSMLAB_IAM_TEXT: iam?.text ?? '',
  ...ownKeyVariable(iam?.ownKey),
})

/** The settings of a service that apply on every host. */
export const commonSettings = (
  options: ProcessesOptions,
  { region, zones }: Instance,
  iam: IamSettings | undefined,
  service: Service,
): Pick<ServiceCredentials, 'nats' | 'variables'> => {
  const place = service.zone === undefined ? 0 : zones.indexOf(service.zone)
  return {
    nats: { ...options.nats, servers: nearestFirst(options.nats.servers, place) },
    variables: {
      ...commonVariables(options),
      ...regionVariables(region, place),
      ...(service.hasEndpoint === true && endpointVariables(options, iam)),
    },
  }
}

/** The options that each host sets for its own services. */
export type HostOptions = Readonly<{
  /** Address and port of the AWS endpoint. */
  host?: string | undefined
  port: number
  listen?: ListenAddress | undefined
  sharedFolder?: string | undefined
  metricsPort?: number | undefined
}>

/** The environment of a service's process. `socket` maps a socket's name in the data folder `root` to its path. */
export const hostVariables = (
  { host, port, listen, sharedFolder, metricsPort }: HostOptions,
  root: string,
  socket: (name: string) => string,
  service: Service,
): Variables => ({
  HSMLAB_DATA: root,
  HSMLAB_ZONE: service.zone ?? '',
  HSMLAB_PKCS11_USERS: sharedFolder === undefined ? 'owner' : 'everybody',
  HSMLAB_HTTP_USERS: sharedFolder === undefined ? 'owner' : 'everybody',
  HSMLAB_LISTEN: listen === undefined ? '' : listenAddressText(listen),
  HSMLAB_PORT: String(port),
  ...(service.hasEndpoint === true && host !== undefined && { HSMLAB_HOST: host }),
  ...(metricsPort !== undefined && { HSMLAB_METRICS_PORT: String(metricsPort) }),
  ...Object.fromEntries(Object.entries(service.sockets ?? {}).map(([variable, name]) => [variable, socket(name)])),
})

/** Passes the active faults to a starting process. */
export const faultVariables = (chaos: Chaos | undefined): Variables =>
  chaos === undefined ? {} : { HSMLAB_FAULTS: JSON.stringify(FaultState.encode(chaos.state())) }
