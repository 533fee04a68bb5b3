import { type EndedCall, longDate, type TrailObject, type TrailRules, type TrailView } from '@hsmlab/aws-front'
import { parseArn } from '@hsmlab/policy'
import type { AssumeRoleWithWebIdentityResponse } from './model.ts'

/** The issued session without its secrets, so that its later calls can be traced to the caller who requested it. */
const issued = (output: EndedCall['output']): TrailObject | null => {
  if (output === undefined) return null
  const { Credentials, AssumedRoleUser: role } = output as AssumeRoleWithWebIdentityResponse
  return {
    ...(Credentials === undefined
      ? {}
      : { credentials: { accessKeyId: Credentials.AccessKeyId, expiration: longDate(Credentials.Expiration) } }),
    ...(role === undefined ? {} : { assumedRoleUser: { assumedRoleId: role.AssumedRoleId, arn: role.Arn } }),
  }
}

const assumed = (view: TrailView, { output }: EndedCall): TrailView => ({ ...view, responseElements: issued(output) })

/** The call is unsigned, so it is recorded in the account of the role. */
const byWebIdentity = (view: TrailView, call: EndedCall): TrailView => {
  const { SubjectFromWebIdentityToken: subject = '', Provider: provider = '' } = (call.output ??
    {}) as AssumeRoleWithWebIdentityResponse
  const accountId = parseArn(String(call.input['RoleArn']))?.account ?? ''
  const bearer = { principalId: `${provider}:${subject}`, userName: subject, identityProvider: provider }
  return {
    ...assumed(view, call),
    accountId,
    userIdentity: { type: 'WebIdentityUser', ...(call.output === undefined ? {} : bearer) },
  }
}

/** "Logging IAM and AWS STS API calls with AWS CloudTrail". */
export const stsTrail: TrailRules = {
  reads: new Set(['AssumeRole', 'AssumeRoleWithWebIdentity', 'DecodeAuthorizationMessage']),
  shows: { AssumeRole: assumed, AssumeRoleWithWebIdentity: byWebIdentity },
}
