import * as E from 'fp-ts/lib/Either.js'
import { parseJson } from '@hsmlab/event-sourcing'
import { PolicyCodec } from '@hsmlab/policy'
import { type AwsError, awsError, warnOfKeys } from '@hsmlab/aws-front'
import type { AssumeRoleRequest } from './model.ts'
import type { StsEnv } from './sts-env.ts'

/** The space for a policy in a session token. It is limited because the token is sent in an HTTP header. */
const POLICY_LENGTH_MAX = 6000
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
  if (arns.length > ARNS_MAX)
    return E.left(awsError('ValidationError', `A session has at most ${ARNS_MAX} policy ARNs.`))
  const missing = arns.find((arn) => directory.policyOf(account, arn) === undefined)
  if (missing !== undefined) {
    return E.left(awsError('MalformedPolicyDocument', `Policy ${missing} does not exist or is not attachable.`))
  }
  const policies = { policy, policyArns: arns.length === 0 ? undefined : arns }
  if (policy === undefined) return E.right(policies)
  if (policy.length > POLICY_LENGTH_MAX) {
    const why = `The session policy has ${policy.length} characters; at most ${POLICY_LENGTH_MAX} are allowed.`
    return E.left(awsError('PackedPolicyTooLarge', why))
  }
  const document = parseJson(policy)
  if (document === undefined) return E.left(awsError('MalformedPolicyDocument', 'This policy contains invalid Json'))
  const read = PolicyCodec.decode(document)
  if (E.isLeft(read)) return E.left(awsError('MalformedPolicyDocument', 'Syntax errors in policy.'))
  warnOfKeys(logger, sessionArn, read.right)
  return E.right(policies)
}

/** `PackedPolicySize`: the policy's length as a percentage of the limit. */
export const packedSizeOf = (policy: string | undefined): number | undefined =>
  policy === undefined ? undefined : Math.ceil((policy.length * 100) / POLICY_LENGTH_MAX)
