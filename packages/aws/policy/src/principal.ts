import { inPartition, parseArn, withoutPartition } from './arn.ts'

/** The caller of a request, as policies identify it. */
export type Principal = Readonly<{
  /** Twelve digits; empty for a service of AWS and for anonymous requests. */
  account: string
  /**
   * The ARN of the user, the root user, or the session of a role or federated user. For a service, its name, such as
   * `cloudtrail.amazonaws.com`. Empty for anonymous requests.
   */
  arn: string
  /** For a session, the ARN of the assumed role, or of the user who requested the federated session. */
  entityArn?: string | undefined
  /** The user or role has a permissions boundary. */
  hasBoundary?: boolean
  /** The IAM file cannot state the path of a user or role, so a policy may name it with any path. */
  isPathUnknown?: boolean
}>

/** One entry of a `Principal` element: `{ "AWS": "111122223333" }` is `{ type: 'AWS', id: '111122223333' }`. */
export type PrincipalName = Readonly<{ type: 'AWS' | 'Service' | 'Federated' | 'CanonicalUser'; id: string }>

/**
 * How a name in a policy matches a principal ("How AWS enforcement code logic evaluates requests").
 * `self`: directly.
 * `entity`: through the role or user behind the session, so a session policy still applies.
 * `account`: through the account, whose IAM policies then decide.
 */
export type Reach = 'self' | 'entity' | 'account'

const rootOf = (account: string): string => `arn::iam::${account}:root`

/** User and role names are unique in an account, so `role/team/deploy` is the role `deploy`. */
const withoutPath = (arn: string): string => arn.replace(/:(role|user)\/.*\//, ':$1/')

/** The index key of a principal: without partition and path, and with an account id as the ARN of its root user. */
export const normalName = (id: string): string => (/^\d{12}$/.test(id) ? rootOf(id) : withoutPath(withoutPartition(id)))

/** All ARNs that match a principal, the most direct first. */
const namesOf = ({ account, arn, entityArn }: Principal): ReadonlyArray<readonly [Reach, string]> => [
  ['self', arn],
  ...(entityArn === undefined ? [] : [['entity', entityArn] as const]),
  ...(account === '' ? [] : [['account', inPartition(rootOf(account), parseArn(arn)?.partition ?? 'aws')] as const]),
]

/** Every `normalName` that can match a principal. */
export const normalNamesOf = (principal: Principal): ReadonlyArray<string> => [
  '*',
  ...namesOf(principal).map(([, arn]) => normalName(arn)),
]

/** Compares whole ARNs. An account of hsmlab exists in every partition, and `arn:aws:` names it in all of them. */
const isNamed = ({ type, id }: PrincipalName, arn: string, { isPathUnknown = false }: Principal): boolean => {
  const [named, own] = isPathUnknown ? [withoutPath(id), withoutPath(arn)] : [id, arn]
  return (
    type !== 'Federated' && (named === own || named === inPartition(own, 'aws') || rootOf(id) === withoutPartition(arn))
  )
}

/** How these names grant access to the principal. Returns `undefined` if none of them matches. */
export const reachOf = (names: ReadonlyArray<PrincipalName>, principal: Principal): Reach | undefined => {
  // `*` matches everybody, including anonymous callers.
  if (names.some(({ type, id }) => type === 'AWS' && id === '*')) return 'self'
  return namesOf(principal).find(([, arn]) => arn !== '' && names.some((name) => isNamed(name, arn, principal)))?.[0]
}

/** For names that restrict access, which ignore the path and the partition. AWS would refuse the policy if those were wrong. */
export const mentions = (names: ReadonlyArray<PrincipalName>, principal: Principal): boolean => {
  const own = normalNamesOf(principal)
  return names.some(({ id }) => own.includes(normalName(id)))
}

const isSession = ({ id }: PrincipalName): boolean => /:(assumed-role|federated-user)\//.test(id)

/**
 * Whether `NotPrincipal` exempts a principal from a Deny. The element must also list the account and, for a session, its role. The session
 * itself is required only if the element lists any session. A principal with a permissions boundary is never exempt
 * ("AWS JSON policy elements: NotPrincipal").
 */
export const isExempt = (names: ReadonlyArray<PrincipalName>, principal: Principal): boolean =>
  principal.hasBoundary !== true &&
  namesOf(principal).every(
    ([reach, arn]) =>
      names.some((name) => isNamed(name, arn, principal)) ||
      (reach === 'self' && principal.entityArn !== undefined && !names.some(isSession)),
  )
