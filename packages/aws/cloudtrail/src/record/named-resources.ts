import type { Json } from '@hsmlab/base'
import { arnOf, type TrailRecord } from './trail-record.ts'

/** `name`: an id, a name or an ARN, as the record has it. `type`: `AWS::EC2::Volume`; CloudTrail has none for CloudHSM's resources. */
export type NamedResource = Readonly<{ type: string | undefined; name: string }>

export const KMS_KEY = 'AWS::KMS::Key'
const BUCKET = 'AWS::S3::Bucket'
const TRAIL = 'AWS::CloudTrail::Trail'

type Types = ReadonlyArray<readonly [RegExp, string]>

/** Resource types by id prefix. */
const ID_TYPES: ReadonlyMap<string, string | undefined> = new Map([
  ['acl', 'AWS::EC2::NetworkAcl'],
  ['eipalloc', 'AWS::EC2::EIP'],
  ['eni', 'AWS::EC2::NetworkInterface'],
  ['i', 'AWS::EC2::Instance'],
  ['igw', 'AWS::EC2::InternetGateway'],
  ['nat', 'AWS::EC2::NatGateway'],
  ['pcx', 'AWS::EC2::VPCPeeringConnection'],
  ['rtb', 'AWS::EC2::RouteTable'],
  ['sg', 'AWS::EC2::SecurityGroup'],
  ['snap', 'AWS::EC2::Snapshot'],
  ['subnet', 'AWS::EC2::Subnet'],
  ['vol', 'AWS::EC2::Volume'],
  ['vpc', 'AWS::EC2::VPC'],
  ['backup', undefined],
  ['cks', undefined],
  ['cluster', undefined],
  ['hsm', undefined],
])

/** Resource types by service and member path. Each of these members may also contain an ARN. */
const MEMBER_TYPES: Types = [
  [/^s3\.bucketName$|^cloudtrail\.s3BucketName$/, BUCKET],
  [/^cloudtrail\.(name|trailName|trailNameList)$/, TRAIL],
  [/^iam\.roleName$/, 'AWS::IAM::Role'],
  [/^iam\.userName$/, 'AWS::IAM::User'],
  [/^iam\.groupName$/, 'AWS::IAM::Group'],
  [/^iam\.policy(Name|Arn)$/, 'AWS::IAM::Policy'],
  [/^iam\.instanceProfileName$/, 'AWS::IAM::InstanceProfile'],
  [/^iam\.(accessKey\.)?accessKeyId$/, 'AWS::IAM::AccessKey'],
  [/^logs\.logGroupName$/, 'AWS::Logs::LogGroup'],
  [/^rds\..*DBInstanceIdentifier$/i, 'AWS::RDS::DBInstance'],
  [/^rds\..*DBSnapshotIdentifier$/i, 'AWS::RDS::DBSnapshot'],
  [/^rds\..*DBSubnetGroupName$/i, 'AWS::RDS::DBSubnetGroup'],
  [/^redshift\..*ClusterIdentifier$/i, 'AWS::Redshift::Cluster'],
  [/^redshift\..*SnapshotIdentifier$/i, 'AWS::Redshift::ClusterSnapshot'],
  [/^redshift\..*ClusterSubnetGroupName$/i, 'AWS::Redshift::ClusterSubnetGroup'],
  [/^redshift\..*HsmClientCertificateIdentifier$/i, 'AWS::Redshift::HsmClientCertificate'],
  [/^redshift\..*HsmConfigurationIdentifier$/i, 'AWS::Redshift::HsmConfiguration'],
  [/^kms\.(keyId|(source|destination|target)KeyId|aliasName)$|kms(Master)?Key(Id|Arn)$/i, KMS_KEY],
]

/** Resource types by the service and resource fields of an ARN. */
const ARN_TYPES: Types = [
  [/^cloudtrail:trail\//, TRAIL],
  [/^iam:role\//, 'AWS::IAM::Role'],
  [/^kms:(key|alias)\//, KMS_KEY],
  [/^rds:db:/, 'AWS::RDS::DBInstance'],
  [/^rds:snapshot:/, 'AWS::RDS::DBSnapshot'],
  [/^rds:subgrp:/, 'AWS::RDS::DBSubnetGroup'],
  [/^redshift:cluster:/, 'AWS::Redshift::Cluster'],
  [/^redshift:snapshot:/, 'AWS::Redshift::ClusterSnapshot'],
  [/^redshift:subnetgroup:/, 'AWS::Redshift::ClusterSubnetGroup'],
]

/** Members that refer to a resource. Descriptions, tags and filters never count, even if they contain an id. */
const REFERS = /(Ids?|IdList|Arns?|ARN|\.resources|\.resourceName|\.groups|\.securityGroup)$/
/** Maps whose keys the caller chooses. */
const FREE_MEMBERS = /[cC]ontext(Equals|Subset)?$|^(tags|metadata)$/
const ARN = /^arn:[^:]*:([^:]*):[^:]*:[^:]*:(.+)$/

const typeIn = (types: Types, text: string): string | undefined => types.find(([form]) => form.test(text))?.[1]

/** The name or id within an ARN: `orders`, `vol-…`, `alias/orders`. Any other text stays as it is. */
export const shortNameOf = (name: string): string => {
  const [, service, resource] = ARN.exec(name) ?? []
  if (resource === undefined) return name
  if (service === 's3' || resource.startsWith('alias/')) return resource
  // Automated snapshots have a colon in their names.
  return resource.replace(/^.*\/|^[^:]*:/, '')
}

const resourceAt = (path: string, name: string): NamedResource | undefined => {
  const type = typeIn(MEMBER_TYPES, path)
  if (type !== undefined) return { type, name }
  if (!REFERS.test(path)) return undefined
  const prefix = /^([a-z]+)-[a-z\d]+$/.exec(shortNameOf(name))?.[1] ?? ''
  const arnType = typeIn(ARN_TYPES, ARN.exec(name)?.slice(1).join(':') ?? '')
  if (arnType !== undefined) return { type: arnType, name }
  return ID_TYPES.has(prefix) ? { type: ID_TYPES.get(prefix), name } : undefined
}

const resourcesIn = (path: string, value: Json | undefined): ReadonlyArray<NamedResource> => {
  if (typeof value === 'string') return value === '' ? [] : [resourceAt(path, value) ?? []].flat()
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap((each: Json) => resourcesIn(path, each))
  return Object.entries(value).flatMap(([name, each]) =>
    FREE_MEMBERS.test(name) ? [] : resourcesIn(`${path}.${name}`, each),
  )
}

/** The resources that a record names in `resources`, in the request and in the response, without duplicates. */
export const namedResources = (
  record: Pick<TrailRecord, 'eventSource' | 'resources' | 'requestParameters' | 'responseElements'>,
): ReadonlyArray<NamedResource> => {
  const [service = ''] = record.eventSource.split('.')
  const all = [
    ...(record.resources ?? []).map((resource) => ({ type: resource.type, name: arnOf(resource) })),
    ...resourcesIn(service, record.requestParameters),
    ...resourcesIn(service, record.responseElements),
  ]
  return [...new Map(all.map((each) => [`${each.type} ${each.name}`, each])).values()]
}
