type AccountAndRegion = Readonly<{ account: string; region: string }>

/** The China and GovCloud Regions have their own partitions ("Amazon Resource Names"). */
export const partitionOf = (region: string): string => {
  if (region.startsWith('cn-')) return 'aws-cn'
  return region.startsWith('us-gov-') ? 'aws-us-gov' : 'aws'
}

const IAM_REGIONS: Readonly<Record<string, string>> = {
  aws: 'us-east-1',
  'aws-cn': 'cn-north-1',
  'aws-us-gov': 'us-gov-west-1',
}

export const PARTITIONS: ReadonlyArray<string> = Object.keys(IAM_REGIONS)

/** IAM is a global service, with one endpoint in each partition. */
export const iamRegionOf = (partition: string): string => IAM_REGIONS[partition] ?? 'us-east-1'

/** `arnOf('ec2', accountRegion, 'vpc/vpc-1')` is `arn:aws:ec2:us-east-1:111122223333:vpc/vpc-1`. */
export const arnOf = (service: string, { account, region }: AccountAndRegion, resource: string): string =>
  `arn:${partitionOf(region)}:${service}:${region}:${account}:${resource}`

/** The fields of an ARN. `region` and `account` are empty for services that do not use them. */
export type Arn = Readonly<{ partition: string; service: string; region: string; account: string; resource: string }>

const ARN = /^arn:([^:]*):([^:]*):([^:]*):([^:]*):(.*)$/s

/** Splits an ARN without validating its fields. The resource may contain colons. Returns `undefined` if the text is not an ARN. */
export const parseArn = (text: string): Arn | undefined => {
  const found = ARN.exec(text)
  if (found === null) return undefined
  const [, partition = '', service = '', region = '', account = '', resource = ''] = found
  return { partition, service, region, account, resource }
}

/** Like `parseArn`, but requires an AWS partition, an account of twelve digits and a non-empty resource. */
export const parseAccountArn = (text: string): Arn | undefined => {
  const arn = parseArn(text)
  if (arn === undefined || arn.resource === '') return undefined
  const isValid =
    /^aws[a-z-]*$/.test(arn.partition) && /^[a-z0-9-]+$/.test(arn.service) && /^[a-z0-9-]*$/.test(arn.region)
  return isValid && /^\d{12}$/.test(arn.account) ? arn : undefined
}

export const inPartition = (arn: string, partition: string): string => arn.replace(/^arn:[^:]*:/, `arn:${partition}:`)

/** For comparing ARNs of one account, which belongs to one partition. */
export const withoutPartition = (arn: string): string => inPartition(arn, '')

const GLOBAL_RESOURCE = /^arn:[^:]*:(?:iam|sts|s3)::/

/**
 * hsmlab shares IAM entities and buckets between partitions. A restriction therefore covers their ARNs in all partitions: otherwise a
 * caller could avoid it by signing for another Region. Any other text has only one spelling.
 */
export const spellingsOf = (text: string, partitions = PARTITIONS): ReadonlyArray<string> =>
  GLOBAL_RESOURCE.test(text)
    ? [...new Set([text, ...partitions.map((partition) => inPartition(text, partition))])]
    : [text]
