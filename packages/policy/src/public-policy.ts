import type { ResourcePolicy, ResourceStatement } from './resource-policy.ts'

/** Condition keys that can restrict a statement with the principal `*` to specific callers. */
const NARROWING_KEYS = new Set(
  [
    'aws:PrincipalAccount',
    'aws:PrincipalArn',
    'aws:PrincipalOrgID',
    'aws:PrincipalOrgPaths',
    'aws:SourceAccount',
    'aws:SourceArn',
    'aws:SourceIp',
    'aws:SourceOrgID',
    'aws:SourceVpc',
    'aws:SourceVpce',
    'aws:userid',
    's3:DataAccessPointAccount',
    's3:DataAccessPointArn',
    's3:x-amz-server-side-encryption-aws-kms-key-id',
  ].map((key) => key.toLowerCase()),
)
const NARROWING_OPERATOR = /^(?:ForAnyValue:)?(?:String(?:Equals(?:IgnoreCase)?|Like)|Arn(?:Equals|Like)|IpAddress)$/
/** An IP range with a shorter prefix is treated as public. */
export const PREFIX_MIN = 8

const isFixed = (value: string): boolean => {
  const prefix = /^[\d.a-f:]+\/(\d+)$/i.exec(value)?.[1]
  return prefix === undefined ? !/[*?]|\$\{/.test(value) : Number(prefix) >= PREFIX_MIN
}

const isNarrowed = ({ conditions }: ResourceStatement): boolean =>
  Object.entries(conditions).some(
    ([operator, keys]) =>
      NARROWING_OPERATOR.test(operator) &&
      Object.entries(keys).some(([key, values]) => NARROWING_KEYS.has(key.toLowerCase()) && values.every(isFixed)),
  )

/** Whether a policy grants public access ("The meaning of 'public'", Amazon S3 User Guide). */
export const isPublicPolicy = (policy: ResourcePolicy): boolean =>
  policy.some((statement) => {
    const { effect, principals } = statement
    const isForAll = principals.isExcluded || principals.names.some(({ id }) => id === '*')
    return effect === 'Allow' && isForAll && !isNarrowed(statement)
  })
