import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type * as aws from '../../model.ts'
import type { Ebs } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { Instance } from '../state/state.ts'

const NAME = /^[\w+=,.@-]{1,128}$/
const ARN = /^arn:[\w-]+:iam::\d{12}:instance-profile\/[!-~]{1,640}$/

export const NO_PROFILE: Instance['settings'] = { IamInstanceProfileArn: '', IamInstanceProfileAssociationId: '' }

/** The instance profile with this name or ARN. */
export const findProfile = (
  { Name: name = '', Arn: arn = '' }: aws.IamInstanceProfileSpecification,
  { caller }: Call,
): Outcome<aws.IamInstanceProfile> => {
  if (arn === '' ? !NAME.test(name) : !ARN.test(arn)) {
    const [member, title] = arn === '' ? ['name', 'name'] : ['arn', 'ARN']
    return invalid(
      `Value (${arn || name}) for parameter iamInstanceProfile.${member} is invalid. Invalid IAM Instance Profile ${title}`,
    )
  }
  return E.right({ Arn: arn || arnOf('iam', caller.accountRegion, `instance-profile/${name}`) })
}

/** The settings of an instance that gets this profile. */
export const associated = ({ env }: Ebs, { Arn = '' }: aws.IamInstanceProfile): Instance['settings'] => ({
  IamInstanceProfileArn: Arn,
  IamInstanceProfileAssociationId: drawEc2Id(env.random, 'iip-assoc'),
})

export const profileOf = (settings: Instance['settings']): aws.IamInstanceProfile | undefined => {
  const { IamInstanceProfileArn: Arn } = settings
  return Arn ? { Arn } : undefined
}
