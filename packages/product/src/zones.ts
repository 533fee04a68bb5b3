import type { AvailabilityZone } from '@hsmlab/domain'
import { listedZonesOf, zonesOf } from '@hsmlab/domain/cluster'

/** Where the product always has an hsm-node each. */
export const DEFAULT_ZONES = listedZonesOf('us-east-1')

/** The usual zones, and those of further Regions. */
export const zonesWith = (regions: ReadonlyArray<string> = []): ReadonlyArray<AvailabilityZone> => [
  ...new Set([...DEFAULT_ZONES, ...regions.flatMap(zonesOf)]),
]
