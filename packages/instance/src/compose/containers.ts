import { join } from 'node:path'
import { newNkeySeed } from '@hsmlab/adapter-nats'
import { readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import type { ServiceCredentials } from '@hsmlab/operator-api'
import { JOIN_PORT } from '../hosts/open-links.ts'
import { COMPOSE_OPERATOR_HOST } from '../link/greet-operator.ts'
import { nearestFirst, regionVariables } from '../processes/service-variables.ts'
import { type Service, titleOf } from '../services/service.ts'
import { COMPOSE_ZONES, composeZoneOf } from '../services/compose-zone.ts'
import { natsNearName, natsServerName } from './nats-configuration.ts'

export const OPERATOR_AT = { host: COMPOSE_OPERATOR_HOST, port: JOIN_PORT } as const

/** The folder for sockets that are used only inside the container. */
export const OWN_SOCKETS = '/tmp'

/** The nkey seed of a service's NATS user, from the operator's folder `root`. It is generated once. */
export const nkeySeedOf = async (root: string, service: Service): Promise<string> => {
  const path = join(root, 'nats', 'users', `${titleOf(service)}.nkey`)
  const kept = (await readFileIfAny(path))?.trim()
  if (kept !== undefined) return kept
  const drawn = newNkeySeed()
  await writeSecretFile(path, `${drawn}\n`)
  return drawn
}

/** A service's settings for the NATS servers of the composition. An HSM node reaches its zone's server over the zone's network. */
export const natsSettings = (
  region: string,
  service: Service,
  secrets: Readonly<{ ca: string; nkeySeed: string }>,
): Pick<ServiceCredentials, 'nats' | 'variables'> => {
  const zone = composeZoneOf(region, service.zone)
  const place = COMPOSE_ZONES.findIndex((each) => each === zone)
  const servers = COMPOSE_ZONES.map((each) => `tls://${each === zone ? natsNearName(each) : natsServerName(each)}:4222`)
  return {
    nats: { servers: nearestFirst(servers, place), ...secrets },
    variables: { ...regionVariables(region, place), ...(zone !== undefined && { HSMLAB_COMPOSE_ZONE: zone }) },
  }
}
