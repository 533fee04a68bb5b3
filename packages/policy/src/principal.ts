import { withoutPartition } from './arn.ts'

/** Who makes a request, as policies name them. */
export type Principal = Readonly<{
  /** Twelve digits; empty for a service of AWS and for anonymous requests. */
  account: string
  /**
   * ARN of the user, the root user, or the session of a role or a federated user. Of a service, its name:
   * `cloudtrail.amazonaws.com`. Empty for anonymous requests.
   */
  arn: string
  /** Of a session: ARN of the role that was assumed, or of the user who asked for the federated session. */
  entityArn?: string | undefined
}>

/** One entry of a `Principal` element: `{ "AWS": "111122223333" }` is `{ type: 'AWS', id: '111122223333' }`. */
export type PrincipalName = Readonly<{ type: 'AWS' | 'Service' | 'Federated' | 'CanonicalUser'; id: string }>

/**
 * How a name reaches a principal ("How AWS enforcement code logic evaluates requests"). `self`: directly. `entity`: by the role
 * or user behind its session, and then a session policy still limits it. `account`: it hands the decision to the account.
 */
export type Reach = 'self' | 'entity' | 'account'

const rootOf = (account: string): string => `arn::iam::${account}:root`

/** A name is unique in its account, so `role/team/deploy` is the role `deploy`. */
const withoutPath = (arn: string): string => arn.replace(/:(role|user)\/.*\//, ':$1/')

/** One spelling for all names of the same principal: without partition and path, and an account as its root user. */
export const normalName = (id: string): string => (/^\d{12}$/.test(id) ? rootOf(id) : withoutPath(withoutPartition(id)))

/** All ARNs of a principal, the closest first. */
const namesOf = ({ account, arn, entityArn }: Principal): ReadonlyArray<readonly [Reach, string]> => [
  ['self', normalName(arn)],
  ...(entityArn === undefined ? [] : [['entity', normalName(entityArn)] as const]),
  ...(account === '' ? [] : [['account', rootOf(account)] as const]),
]

/** Every `normalName` that may be about a principal. */
export const normalNamesOf = (principal: Principal): ReadonlyArray<string> => [
  '*',
  ...namesOf(principal).map(([, arn]) => arn),
]

const isNamed = ({ id }: PrincipalName, arn: string): boolean => normalName(id) === arn

/** `undefined`: none of the names is about this principal. */
export const reachOf = (names: ReadonlyArray<PrincipalName>, principal: Principal): Reach | undefined => {
  // Everybody, anonymous callers too.
  if (names.some(({ id }) => id === '*')) return 'self'
  return namesOf(principal).find(([, arn]) => arn !== '' && names.some((name) => isNamed(name, arn)))?.[0]
}

const isSession = ({ id }: PrincipalName): boolean => /:(assumed-role|federated-user)\//.test(id)

/**
 * Whether `NotPrincipal` exempts a principal from a Deny. The element has to name the account too, and of a session the role;
 * the session itself only if it names sessions ("AWS JSON policy elements: NotPrincipal").
 */
export const isExempt = (names: ReadonlyArray<PrincipalName>, principal: Principal): boolean =>
  namesOf(principal).every(
    ([reach, arn]) =>
      names.some((name) => isNamed(name, arn)) ||
      (reach === 'self' && principal.entityArn !== undefined && !names.some(isSession)),
  )
