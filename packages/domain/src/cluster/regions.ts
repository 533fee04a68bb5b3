import type { AvailabilityZone } from '../identifiers.ts'

/** The Regions that every account has ("AWS Regions", AWS Regions and Availability Zones). Others work when they are named. */
export const DEFAULT_REGIONS: ReadonlyArray<string> = [
  'ap-northeast-1',
  'ap-northeast-2',
  'ap-northeast-3',
  'ap-south-1',
  'ap-southeast-1',
  'ap-southeast-2',
  'ca-central-1',
  'eu-central-1',
  'eu-north-1',
  'eu-west-1',
  'eu-west-2',
  'eu-west-3',
  'sa-east-1',
  'us-east-1',
  'us-east-2',
  'us-west-1',
  'us-west-2',
]

/** The zone letters that exist in these Regions, from the npm package aws-regions. All other Regions have three zones. */
const LETTERS: ReadonlyMap<string, string> = new Map([
  ['us-east-1', 'abcdef'],
  ['us-west-2', 'abcd'],
  ['ca-central-1', 'abcd'],
  ['ap-northeast-1', 'abcd'],
  ['ap-northeast-2', 'abcd'],
])

/** The Availability Zones that can be named in a Region. */
export const zonesOf = (region: string): ReadonlyArray<AvailabilityZone> =>
  Array.from(LETTERS.get(region) ?? 'abc', (letter) => `${region}${letter}` as AvailabilityZone)

/** The zones that a Region lists, each with a default subnet. In us-east-1, programs expect exactly three, each with an HSM node. */
export const listedZonesOf = (region: string): ReadonlyArray<AvailabilityZone> =>
  zonesOf(region).slice(0, region === 'us-east-1' ? 3 : undefined)
