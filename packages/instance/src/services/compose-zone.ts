import type { AvailabilityZone } from '@hsmlab/domain'
import { DEFAULT_HOME_REGION, homeZonesOf } from '@hsmlab/domain/cluster'
import { type Service, titleOf } from './service.ts'

/** Compose has no variables in the names of services, volumes and networks. They are named after these zones in every home Region. */
export const COMPOSE_ZONES = homeZonesOf(DEFAULT_HOME_REGION)

/** The name of a zone in docker-compose.yml, or `undefined` if a composition in this home Region lacks the zone. */
export const composeZoneOf = (region: string, zone: string | undefined): AvailabilityZone | undefined =>
  COMPOSE_ZONES[homeZonesOf(region).findIndex((each) => each === zone)]

/** The name of a service and of its volume in docker-compose.yml. */
export const composeNameOf = (region: string, service: Service): string => {
  const zone = composeZoneOf(region, service.zone)
  return titleOf({ ...service, ...(zone !== undefined && { zone }) })
}
