import * as E from 'fp-ts/lib/Either.js'
import { instancePaths } from '@hsmlab/adapter-node/local'
import type { AvailabilityZone } from '@hsmlab/domain'
import { DEFAULT_HOME_REGION, homeZonesOf, listedZonesOf, regionProblem, zonesOf } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import { homeRegionOf, storedZones } from './instance-folder.ts'

export type RegionRequest = Readonly<{
  /** The values of `--region`. The first one is the home Region. */
  regions?: ReadonlyArray<string> | undefined
  /** The value of `HSMLAB_REGION`, which applies without `--region`. */
  variable?: string | undefined
  /** Over NATS, an HSM node cannot start on demand. */
  isOverNats?: boolean
}>

/** For the refusal of another Region: the name of the data, and how to start without it. */
export type DataOrigin = Readonly<{ name: string; fix: string }>

/**
 * Returns the zones that get an HSM node at the start of `folder`. The first three are those of the ready-made cluster. A folder with data
 * keeps its home Region (decision 44).
 */
export const chooseZones = async (
  folder: string,
  { regions = [], variable = '', isOverNats = false }: RegionRequest,
  origin: DataOrigin,
): Promise<E.Either<Problem, ReadonlyArray<AvailabilityZone>>> => {
  const problem = regions.length > 0 || variable === '' ? undefined : regionProblem(variable)
  if (problem !== undefined) return E.left({ code: 'RegionInvalid', message: `HSMLAB_REGION: ${variable}. ${problem}` })
  const wanted = regions[0] ?? (variable || undefined)
  // `openInstance` reports keys that are lost or unreadable.
  const read = await storedZones(instancePaths(folder)).catch(E.left)
  const stored = E.isRight(read) ? read.right : []
  const home = stored.length > 0 ? homeRegionOf(stored) : (wanted ?? DEFAULT_HOME_REGION)
  // For a folder in us-east-1, `--region` may name only the further Regions.
  const onlyAddsNodes =
    home === DEFAULT_HOME_REGION &&
    regions.length > 0 &&
    (isOverNats || regions.flatMap(zonesOf).every((zone) => stored.includes(zone)))
  if (wanted !== undefined && wanted !== home && !regions.includes(home) && !onlyAddsNodes) {
    const setting = regions.length > 0 ? `--region ${home}` : `HSMLAB_REGION=${home}`
    const message = `${origin.name} has the home Region ${home}, and its clusters and keys cannot move. Start it with ${setting}. For ${wanted}, ${origin.fix}`
    return E.left({ code: 'OtherRegion', message })
  }
  // With `--region`, a new folder also gets HSM nodes in us-east-1.
  const defaultZones = regions.length > 0 && stored.length === 0 ? homeZonesOf(DEFAULT_HOME_REGION) : []
  const further = isOverNats
    ? [...listedZonesOf(home), ...regions.flatMap(zonesOf), ...defaultZones]
    : regions.filter((region) => region !== home).flatMap(zonesOf)
  return E.right([...new Set([...homeZonesOf(home), ...further])])
}
