import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, refuse } from '@hsmlab/aws-front'
import { parseAccountArn } from '@hsmlab/policy'

export type Role = Readonly<{ account: string; path: string; name: string }>

/** A path may precede the name. Session ARNs do not include the path. */
const ROLE = /^role(\/(?:[\x21-\x7e]+\/)?)([\w+=,.@-]{1,64})$/

/** The role that an ARN names. */
export const roleOf = (arn: string): E.Either<AwsError, Role> => {
  const { service, region, account, resource = '' } = parseAccountArn(arn) ?? {}
  const [, path = '/', name] = (service === 'iam' && region === '' ? ROLE.exec(resource) : null) ?? []
  return account === undefined || name === undefined
    ? refuse('ValidationError', `${arn.slice(0, 256)} is invalid`)
    : E.right({ account, path, name })
}
