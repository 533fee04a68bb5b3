import { ADDRESS, type AddressRange } from './condition-values.ts'
import type { ResourcePolicy, ResourceStatement } from './resource-policy.ts'

/** An IP range with a shorter prefix is treated as public. */
const PREFIX_MIN = { ipv4: 8, ipv6: 32 }

/** Whether a range is small enough to be somebody's own network. */
export const isNarrow = ({ address, bits }: AddressRange): boolean => bits >= PREFIX_MIN[address.kind()]

const isFixed = (value: string): boolean => !/[*?]|\$\{/.test(value)

const isOwnNetwork = (value: string): boolean => {
  const range = ADDRESS.read(value)
  return range !== undefined && isNarrow(range)
}

/** The condition keys that can restrict a statement with the principal `*` to specific callers, with the test for their values. */
const NARROWING_KEYS = new Map(
  Object.entries<(value: string) => boolean>({
    'aws:PrincipalAccount': isFixed,
    'aws:PrincipalArn': isFixed,
    'aws:PrincipalOrgID': isFixed,
    'aws:PrincipalOrgPaths': isFixed,
    'aws:PrincipalServiceName': isFixed,
    'aws:PrincipalServiceNamesList': isFixed,
    'aws:SourceAccount': isFixed,
    'aws:SourceArn': isFixed,
    'aws:SourceIp': isOwnNetwork,
    'aws:SourceOwner': isFixed,
    'aws:SourceVpc': isFixed,
    'aws:SourceVpce': isFixed,
    // All sessions of one role.
    'aws:userid': (value) => isFixed(value) || /^AROA\w+:\*$/.test(value),
    's3:DataAccessPointAccount': isFixed,
    // The name of the access point may have wildcards.
    's3:DataAccessPointArn': (value) => isFixed(value.replace(/(?<=:\d{12}:accesspoint\/)[^$]*$/, '')),
  }).map(([key, isNarrowing]) => [key.toLowerCase(), isNarrowing]),
)
const NARROWING_OPERATOR = /^(?:ForAnyValue:)?(?:String(?:Equals(?:IgnoreCase)?|Like)|Arn(?:Equals|Like)|IpAddress)$/

const isNarrowed = ({ conditions }: ResourceStatement): boolean =>
  Object.entries(conditions).some(
    ([operator, keys]) =>
      NARROWING_OPERATOR.test(operator) &&
      Object.entries(keys).some(([key, values]) => {
        const isNarrowing = NARROWING_KEYS.get(key.toLowerCase())
        return isNarrowing !== undefined && values.every(isNarrowing)
      }),
  )

/** Whether a policy grants public access ("The meaning of 'public'", Amazon S3 User Guide). */
export const isPublicPolicy = (policy: ResourcePolicy): boolean =>
  policy.some((statement) => {
    const { effect, principals } = statement
    const isForAll = principals.isExcluded || principals.names.some(({ id }) => id === '*')
    return effect === 'Allow' && isForAll && !isNarrowed(statement)
  })
