import { awsCommand } from '@hsmlab/base'
import { type AwsError, awsError, explained } from '../aws-error.ts'
import type { Signer } from './signer.ts'

/**
 * Limits the IAM and STS calls of credentials from GetSessionToken and GetFederationToken ("Permissions" of both in the STS API Reference).
 * The kind of identity tells which operation created a session.
 */
export const sessionRefusal = ({ identity: { kind }, session }: Signer, action: string): AwsError | undefined => {
  if (session === undefined || kind === 'role') return undefined
  const [service, operation = ''] = action.split(':')
  const isFederated = kind === 'federated'
  const origin = isFederated ? 'GetFederationToken' : 'GetSessionToken'
  const cure = "Use the user's access key."
  if (service === 'iam' && session.hasMfa !== true) {
    return explained(
      awsError('InvalidClientTokenId', 'The security token included in the request is invalid', 403),
      `Credentials from ${origin} cannot call IAM${isFederated ? '' : ' without MFA'}.`,
      isFederated
        ? cure
        : `${cure} Or get credentials with: ${awsCommand('sts get-session-token --serial-number GAHT12345678 --token-code 123456')}`,
    )
  }
  const allowed = isFederated ? ['GetCallerIdentity'] : ['AssumeRole', 'GetCallerIdentity']
  if (service !== 'sts' || allowed.includes(operation)) return undefined
  return explained(
    awsError('AccessDenied', `Cannot call ${operation} with session credentials`, 403),
    `In STS, credentials from ${origin} can call only ${allowed.join(' and ')}.`,
    cure,
  )
}
