import { closest } from '@hsmlab/base'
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

/**
 * The zones that a Region lists, each with a default subnet. In us-east-1, programs expect exactly three, each with an HSM node.
 * ca-central-1c does not exist on AWS, but stored resources may be in it.
 */
export const listedZonesOf = (region: string): ReadonlyArray<AvailabilityZone> =>
  zonesOf(region)
    .slice(0, region === 'us-east-1' ? 3 : undefined)
    .filter((zone) => zone !== 'ca-central-1c')

/** The home Region has the ready-made cluster, and is the default of programs and fixtures. An instance can have another one. */
export const DEFAULT_HOME_REGION = 'us-east-1'

/** Accounts see these zones instead of a to c (output of DescribeAvailabilityZones in aws-cloudformation/cfn-lint#1447). */
const HOME_LETTERS: ReadonlyMap<string, string> = new Map([
  ['ap-northeast-1', 'acd'],
  ['ca-central-1', 'abd'],
])

export type HomeZones = readonly [AvailabilityZone, AvailabilityZone, AvailabilityZone]

/** The zones of the ready-made cluster in a home Region. */
export const homeZonesOf = (region: string): HomeZones => {
  const zone = (index: number) => `${region}${(HOME_LETTERS.get(region) ?? 'abc').charAt(index)}` as AvailabilityZone
  return [zone(0), zone(1), zone(2)]
}

/** The opt-in Regions, and those of China and GovCloud (partitions.json of botocore 1.43.107). */
const OTHER_REGIONS = [
  'af-south-1',
  'ap-east-1',
  'ap-east-2',
  'ap-south-2',
  'ap-southeast-3',
  'ap-southeast-4',
  'ap-southeast-5',
  'ap-southeast-6',
  'ap-southeast-7',
  'ca-west-1',
  'cn-north-1',
  'cn-northwest-1',
  'eu-central-2',
  'eu-south-1',
  'eu-south-2',
  'il-central-1',
  'me-central-1',
  'me-south-1',
  'mx-central-1',
  'us-gov-east-1',
  'us-gov-west-1',
]

/** The error message for a name that is not a Region, or `undefined` for a Region. */
export const regionProblem = (name: string): string | undefined => {
  const known = [...DEFAULT_REGIONS, ...OTHER_REGIONS]
  if (known.includes(name)) return undefined
  const near = closest(name.toLowerCase(), known)
  return near === undefined ? 'A Region, such as eu-west-1.' : `hsmlab knows no such Region. Did you mean ${near}?`
}

/** A warning for a Region that "AWS CloudHSM endpoints and quotas" does not list, or `undefined`. */
export const regionWarning = (name: string): string | undefined =>
  name.startsWith('cn-') || name === 'ap-east-2' || name === 'ap-southeast-4'
    ? `AWS does not offer CloudHSM in ${name}. Clusters and their key stores work there only in hsmlab.`
    : undefined
