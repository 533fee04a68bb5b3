import * as E from 'fp-ts/lib/Either.js'
import { type Refusal, refuse } from '@hsmlab/aws-front'
import { DEFAULT_REGIONS, listedZonesOf, zonesOf } from '@hsmlab/domain/cluster'
import type { OperationHandler } from './ec2-call.ts'
import { chosen, type FilterValues } from './filters.ts'

const OPT_IN = 'opt-in-not-required' as const

const refused = (message: string): Refusal => refuse('InvalidParameterValue', message)

type Region = Readonly<{ name: string; endpoint: string }>

/** Lists the default Regions, the caller's Region, and the Regions with HSM nodes. */
export const describeRegions: OperationHandler<'DescribeRegions'> = async ({ controller, accountRegion }, input) => {
  const names = [...new Set([...DEFAULT_REGIONS, accountRegion.region, ...controller.regions()])].sort()
  const all = names.map((name): Region => ({ name, endpoint: `ec2.${name}.amazonaws.com` }))
  const { RegionNames: named = [] } = input
  const unknown = named.filter((name) => !all.some((region) => region.name === name))
  if (unknown.length > 0) return refused(`Invalid region names: [${unknown.join(', ')}]`)
  const filters: FilterValues<Region> = {
    'region-name': ({ name }) => name,
    endpoint: ({ endpoint }) => endpoint,
    'opt-in-status': () => OPT_IN,
  }
  const found = chosen(
    input.Filters,
    named.length === 0 ? all : all.filter(({ name }) => named.includes(name)),
    filters,
  )
  if (E.isLeft(found)) return found
  const views = found.right.map(({ name, endpoint }) => ({
    RegionName: name,
    Endpoint: endpoint,
    OptInStatus: OPT_IN,
  }))
  return E.right({ Regions: views })
}

/** `use1-az1` for us-east-1a. On AWS, which letter has which id differs from account to account. */
export const zoneIdOf = (zone: string): string => {
  const [, area = '', gov = '', direction = '', number = '', letter = 'a'] =
    /^([a-z]+)(-gov)?-([a-z]+)-(\d)([a-z])$/.exec(zone) ?? []
  const short = direction.replace(
    /^(north|south)(east|west)$/,
    (_all, one: string, two: string) => `${one[0]}${two[0]}`,
  )
  const isCombined = short !== direction
  const place = `${area}${gov === '' ? '' : 'g'}${isCombined ? short : direction.slice(0, 1)}${number}`
  return `${place}-az${letter.charCodeAt(0) - 96}`
}

/** A zone that is not listed by default is still described if the request names it. */
export const describeAvailabilityZones: OperationHandler<'DescribeAvailabilityZones'> = async (
  { accountRegion: { region } },
  input,
) => {
  const { ZoneNames: names = [], ZoneIds: ids = [] } = input
  const zones = names.length + ids.length > 0 ? zonesOf(region) : listedZonesOf(region)
  const all = zones.map((zone) => ({ zone, id: zoneIdOf(zone) }))
  type Zone = (typeof all)[number]
  const unknown =
    names.find((name) => !all.some(({ zone }) => zone === name)) ?? ids.find((id) => !all.some((one) => one.id === id))
  if (unknown !== undefined) return refused(`Invalid availability zone: [${unknown}]`)
  const named = all.filter(
    ({ zone, id }) => (names.length === 0 || names.includes(zone)) && (ids.length === 0 || ids.includes(id)),
  )
  const filters: FilterValues<Zone> = {
    'zone-name': ({ zone }) => zone,
    'zone-id': ({ id }) => id,
    'zone-type': () => 'availability-zone',
    'region-name': () => region,
    'group-name': () => `${region}-zg-1`,
    'network-border-group': () => region,
    'opt-in-status': () => OPT_IN,
    state: () => 'available',
    message: () => [],
    'parent-zone-id': () => [],
    'parent-zone-name': () => [],
  }
  const found = chosen(input.Filters, named, filters)
  if (E.isLeft(found)) return found
  const views = found.right.map(({ zone, id }) => ({
    ZoneName: zone,
    ZoneId: id,
    State: 'available' as const,
    ZoneType: 'availability-zone',
    RegionName: region,
    GroupName: `${region}-zg-1`,
    NetworkBorderGroup: region,
    OptInStatus: OPT_IN,
    Messages: [],
  }))
  return E.right({ AvailabilityZones: views })
}

/** Legacy EC2 quotas that tools still query: 20 instances and five addresses. */
export const describeAccountAttributes: OperationHandler<'DescribeAccountAttributes'> = async (
  { controller, accountRegion },
  input,
) => {
  const vpc = Object.values(controller.networks(accountRegion).vpcs).find(
    ({ account, region, isDefault }) =>
      isDefault && account === accountRegion.account && region === accountRegion.region,
  )
  const attributes: Readonly<Record<string, string>> = {
    'supported-platforms': 'VPC',
    'default-vpc': vpc?.vpcId ?? 'none',
    'max-instances': '20',
    'vpc-max-security-groups-per-interface': '5',
    'max-elastic-ips': '5',
    'vpc-max-elastic-ips': '5',
  }
  const named: ReadonlyArray<string> = input.AttributeNames ?? []
  const unknown = named.find((name) => !Object.hasOwn(attributes, name))
  if (unknown !== undefined) return refused(`Invalid attribute name: ${unknown}`)
  const selected = Object.entries(attributes).filter(([name]) => named.length === 0 || named.includes(name))
  const views = selected.map(([attributeName, attributeValue]) => ({
    AttributeName: attributeName,
    AttributeValues: [{ AttributeValue: attributeValue }],
  }))
  return E.right({ AccountAttributes: views })
}
