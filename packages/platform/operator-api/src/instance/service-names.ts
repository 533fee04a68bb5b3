/**
 * A service has one printed name: that of its folder in `services/`, and of its container. Faults in JSON and in stored events have
 * shorter names for two services, and name an HSM node by its zone. Input may use either name.
 */

import { AvailabilityZoneCodec } from '@hsmlab/domain'

/** The services other than the hsm-nodes, by their stored names. */
export const serviceNames = ['controller', 'proxy', 'audit', 'region'] as const

export type ServiceName = (typeof serviceNames)[number]

export const isServiceName = (value: unknown): value is ServiceName => serviceNames.some((name) => name === value)

const PRINTED_NAMES: Readonly<Record<ServiceName, string>> = {
  controller: 'controller',
  proxy: 'client-proxy',
  audit: 'audit-sink',
  region: 'region',
}

/** The name of a place in text. Zones and HSMs have only one name. */
export const printedName = (place: string): string => (isServiceName(place) ? PRINTED_NAMES[place] : place)

/** The name of a place in a fault: `audit` for `audit-sink`, and the zone for an HSM node. Other text is unchanged. */
export const storedName = (typed: string): string => {
  const zone = typed.replace(/^hsm-node-/, '')
  return AvailabilityZoneCodec.is(zone) ? zone : (serviceNames.find((name) => PRINTED_NAMES[name] === typed) ?? typed)
}

/** `one, two or three`. */
export const orList = (items: ReadonlyArray<string>): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} or ${items.at(-1)}`
