import * as E from 'fp-ts/lib/Either.js'
import { parseArn, readIamPolicy } from '@hsmlab/policy'
import { type AwsError, awsError, explained, refuse, warnOfKeys } from '@hsmlab/aws-front'
import type { AssumeRoleRequest } from './model.ts'
import type { StsEnv } from './sts-env.ts'

/** The limit for the inline policy and the ARNs of managed policies together ("AssumeRole", Policy). */
export const POLICY_LENGTH_MAX = 2048
const SYNTAX_ERRORS = 'Syntax errors in policy.'
const ARNS_MAX = 10

type RequestMembers = Pick<AssumeRoleRequest, 'Policy' | 'PolicyArns'>
/** Without session policies, the session has all permissions of its user or role. */
type SessionPolicies = Readonly<{ policy: string | undefined; policyArns: ReadonlyArray<string> | undefined }>

/** The session policies of a request for a session in `account`. */
export const sessionPolicyOf = (
  { access: { isOpen, directory }, logger }: StsEnv,
  account: string,
  sessionArn: string,
  { Policy: policy, PolicyArns: given = [] }: RequestMembers,
): E.Either<AwsError, SessionPolicies> => {
  const arns = isOpen ? [] : given.map(({ arn = '' }) => arn)
  if (given.length > ARNS_MAX) {
    const why = `The limit of ARNs for the PolicyArns parameter was exceeded. ${ARNS_MAX} ARNs can be requested at most in an API request.`
    return refuse('ValidationError', why)
  }
  const length = given.reduce((sum, { arn = '' }) => sum + arn.length, policy?.length ?? 0)
  if (length > POLICY_LENGTH_MAX) {
    const why = `The session policy and the policy ARNs have ${length} characters; at most ${POLICY_LENGTH_MAX} are allowed.`
    return refuse('ValidationError', why)
  }
  const { partition = 'aws' } = parseArn(sessionArn) ?? {}
  const missing = arns.find(
    (arn) => !arn.startsWith(`arn:${partition}:iam::`) || directory.policyOf(account, arn) === undefined,
  )
  if (missing !== undefined) {
    return refuse('MalformedPolicyDocument', `Policy ${missing} does not exist or is not attachable.`)
  }
  const policies = { policy, policyArns: arns.length === 0 ? undefined : arns }
  if (policy === undefined) return E.right(policies)
  const read = readIamPolicy('session', policy, { partition })
  if (E.isLeft(read)) {
    const message = read.left.startsWith(SYNTAX_ERRORS) ? SYNTAX_ERRORS : read.left
    return E.left(explained(awsError('MalformedPolicyDocument', message), read.left))
  }
  warnOfKeys(logger, sessionArn, read.right)
  return E.right(policies)
}
