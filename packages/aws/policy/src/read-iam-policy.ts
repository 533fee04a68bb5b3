import * as E from 'fp-ts/lib/Either.js'
import { isObject, parseJson } from '@hsmlab/base'
import { parseArn, PARTITIONS } from './arn.ts'
import { type Policy, PolicyCodec } from './policy.ts'
import type { PrincipalName } from './principal.ts'
import { readDocument } from './read-document.ts'
import { type ResourceStatement, TrustPolicyCodec } from './resource-policy.ts'
import type { Statement } from './statement.ts'

export type PolicyUse = 'managed' | 'inline' | 'session' | 'trust'

/** `partition` is omitted for a stored policy, which may be of any. `isMissing` tests the ARN of a principal. */
type Scope = Readonly<{ partition?: string; isMissing?: (arn: string) => boolean }>

/** An error message, in AWS's wording where that is known. */
type Problem = string | undefined

const LEGACY_PARSING = 'The policy failed legacy parsing'

const IAM_PATHS = [
  'user/',
  'federated-user/',
  'role/',
  'group/',
  'instance-profile/',
  'mfa/',
  'server-certificate/',
  'policy/',
  'sms-mfa/',
  'saml-provider/',
  'oidc-provider/',
  'report/',
  'access-report/',
  'role-template/',
]
/** The S3 resources that have a Region and an account, unlike buckets and objects. */
const REGIONAL_S3 = /^(?:\*|accesspoint|access-grants|async-request|job|storage-lens)/
const TRUST_ACTION = /^sts:(?:AssumeRole(?:WithSAML|WithWebIdentity)?|TagSession|SetSourceIdentity|SetContext)$/i
const TRUSTED_ARN =
  /^arn:[^:]+:(?:iam::\d+:(?:root|(?:user|role)\/.+)|sts::\d+:(?:assumed-role\/.+|federated-user)\/.+)$/
const SERVICE = /\.(?:amazonaws\.com(?:\.cn)?|aws\.internal)$/
const PROVIDER = /^(?:arn:[^:]+:iam::\d{12}:(?:saml|oidc)-provider\/[^*]+|[\w-]+(?:\.[\w-]+)+(?:\/[^*]*)?)$/

const firstProblem = <A>(items: ReadonlyArray<A>, problemOf: (item: A) => Problem): Problem =>
  items.map(problemOf).find((problem) => problem !== undefined)

const isInScope = (partition: string, scope: Scope): boolean =>
  scope.partition === undefined ? PARTITIONS.includes(partition) : partition === scope.partition

const resourceProblem = (pattern: string, scope: Scope): Problem => {
  if (!pattern.startsWith('arn:')) return undefined
  // A variable contains a colon, and may have any value.
  const fields = pattern.replaceAll(/\$\{[^}]*\}/g, '*').split(':')
  const [, partition = '', service = '*', region = '*', account = '*', path = '*'] = fields
  if (partition !== '*' && !isInScope(partition, scope))
    return `Partition "${partition}" is not valid for resource "${pattern}".`
  if (/[*?]/.test(service)) return 'Resource vendor must be fully qualified and cannot contain regexes.'
  if (service === '' || (fields.length < 6 && pattern.includes('::'))) return LEGACY_PARSING
  const hasRegion = region !== '' && region !== '*'
  if (service === 'route53' || (service === 's3' && !REGIONAL_S3.test(fields[5] ?? ''))) {
    if (hasRegion) return `Resource ${pattern} can not contain region information.`
    if (account !== '' && account !== '*') return `Resource ${pattern} cannot contain an account id.`
  }
  if (service !== 'iam') return undefined
  if (hasRegion) return `IAM resource ${pattern} cannot contain region information.`
  return path === '*' || path === 'root' || IAM_PATHS.some((start) => path.startsWith(start))
    ? undefined
    : `IAM resource path must either be "*", root, or start with ${IAM_PATHS.join(', ')}.`
}

const principalProblem = ({ type, id }: PrincipalName, scope: Scope): Problem => {
  const invalid = `Invalid principal in policy: "${type.toUpperCase()}":"${id}"`
  switch (type) {
    case 'AWS': {
      const arn = parseArn(id)
      if (arn === undefined) return undefined
      return TRUSTED_ARN.test(id) && isInScope(arn.partition, scope) && scope.isMissing?.(id) !== true
        ? undefined
        : invalid
    }
    case 'Service':
      return SERVICE.test(id) ? undefined : invalid
    case 'Federated':
      return PROVIDER.test(id) ? undefined : 'Federated principals must be valid domain names or SAML metadata ARNs'
    case 'CanonicalUser':
      return invalid
  }
}

const trustProblem = ({ effect, principals, actions }: ResourceStatement, scope: Scope): Problem => {
  if (principals.isExcluded) return 'Has prohibited field NotPrincipal'
  if ((actions.isExcluded && effect === 'Allow') || !actions.patterns.every((action) => TRUST_ACTION.test(action))) {
    return 'AssumeRole policy may only specify STS AssumeRole actions.'
  }
  return firstProblem(principals.names, (name) => principalProblem(name, scope))
}

const statementProblem = (statement: Statement | ResourceStatement, scope: Scope): Problem => {
  const { sid = '', actions, resources } = statement
  if (!/^[0-9A-Za-z]*$/.test(sid)) {
    return 'Statement IDs (SID) must be alpha-numeric. Check that your input satisfies the regular expression [0-9A-Za-z]*'
  }
  if (actions.patterns.length === 0) return 'Policy statement must contain actions.'
  if ('principals' in statement) return trustProblem(statement, scope)
  if (resources.patterns.length === 0) return 'Policy statement must contain resources.'
  return firstProblem(resources.patterns, (pattern) => resourceProblem(pattern, scope))
}

/** The codec reads `"*"` and `{ "AWS": "*" }` alike, but a trust policy may have only the latter. */
const hasBareStar = (json: unknown): boolean =>
  isObject(json) &&
  [json['Statement']].flat().some((statement) => isObject(statement) && statement['Principal'] === '*')

/**
 * Reads a policy by the rules that IAM and STS add to the shared grammar. Left is the message of MalformedPolicyDocument. The rules are not
 * in the codecs, because stored policies that break them must still be evaluated.
 */
export const readIamPolicy = (use: PolicyUse, document: string, scope: Scope = {}): E.Either<string, Policy> => {
  const json = parseJson(document)
  if (json === undefined) {
    return E.left(
      use === 'trust' || use === 'session'
        ? 'This policy contains invalid Json'
        : 'Syntax errors in policy. It is not JSON.',
    )
  }
  // An indented here-document is the usual cause. The rule for session policies is unknown.
  if (use !== 'session' && document.startsWith(' '))
    return E.left(use === 'trust' ? 'JSON strings must not have leading spaces' : LEGACY_PARSING)
  const read: E.Either<Readonly<{ message: string }>, Policy> = use === 'trust'
    ? readDocument(TrustPolicyCodec, document)
    : readDocument(PolicyCodec, document)
  if (E.isLeft(read)) return E.left(`Syntax errors in policy. ${read.left.message}`)
  const [first] = read.right
  if (first === undefined) return E.left('Syntax errors in policy. It has no statement.')
  if (use === 'managed' && !first.hasVariables) return E.left('Policy document must be version 2012-10-17 or greater.')
  if (hasBareStar(json)) return E.left('AssumeRolepolicy contained an invalid principal: "STAR":"*".')
  const sids = read.right.flatMap(({ sid }) => sid ?? [])
  if (new Set(sids).size < sids.length) return E.left('Statement IDs (SID) in a single policy must be unique.')
  const problem = firstProblem(read.right, (statement) => statementProblem(statement, scope))
  return problem === undefined ? read : E.left(problem)
}
