import type { AvailabilityZone } from '@hsmlab/domain'
import { listedZonesOf, zonesOf } from '@hsmlab/domain/cluster'

/** The zones that always have an hsm-node. */
export const DEFAULT_ZONES = listedZonesOf('us-east-1')

/** The default zones, and the zones of additional Regions. */
export const zonesWith = (regions: ReadonlyArray<string> = []): ReadonlyArray<AvailabilityZone> => [
  ...new Set([...DEFAULT_ZONES, ...regions.flatMap(zonesOf)]),
]
