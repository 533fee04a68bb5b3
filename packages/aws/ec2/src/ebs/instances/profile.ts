import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type AwsError, type Call, failedByRule, type Outcome, type Refusal } from '@hsmlab/aws-front'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import { partitionOf } from '@hsmlab/policy'
import type * as aws from '../../model.ts'
import type { Ebs, InstanceProfile } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { Instance } from '../state/state.ts'

const NAME = /^[\w+=,.@-]{1,128}$/
const ARN = /^arn:[\w-]+:iam::\d{12}:instance-profile\/[!-~]{1,640}$/

export const NO_PROFILE: Instance['settings'] = { IamInstanceProfileArn: '', IamInstanceProfileAssociationId: '' }

type ProfileReference = aws.IamInstanceProfileSpecification

const invalidProfile = ({ Name: name = '', Arn: arn = '' }: ProfileReference): Refusal => {
  const [member, title] = arn === '' ? ['name', 'name'] : ['arn', 'ARN']
  return invalid(
    `Value (${arn || name}) for parameter iamInstanceProfile.${member} is invalid. Invalid IAM Instance Profile ${title}`,
  )
}

const lookUp = async (
  ebs: Ebs,
  { Name: name = '', Arn: arn = '' }: ProfileReference,
  call: Call,
): Promise<Outcome<InstanceProfile | undefined>> => {
  const wanted = arn === '' ? name : arn.slice(arn.lastIndexOf('/') + 1)
  const found = NAME.test(wanted) ? await ebs.profileNamed(wanted, call) : E.right(undefined)
  if (E.isLeft(found)) return found
  if (arn === '' || found.right === undefined || found.right.Arn === arn) return found
  // Another path or partition must not pass as an unknown profile, which needs no iam:PassRole.
  return arn.includes(`:${call.caller.accountRegion.account}:`) ? invalidProfile({ Arn: arn }) : E.right(undefined)
}

/** Adds iam:PassRole for the role of the named instance profile to `asks`. Returns IAM's error if the profile cannot be looked up. */
export const withPassRole = async (
  ebs: Ebs,
  named: ProfileReference | undefined,
  call: Call,
  asks: ReadonlyArray<Ask>,
): Promise<ReadonlyArray<Ask> | AwsError> => {
  const found = await lookUp(ebs, named ?? {}, call)
  if (E.isLeft(found)) return found.left
  const context = { 'iam:PassedToService': 'ec2.amazonaws.com' }
  return [...asks, ...(found.right?.Roles ?? []).map(({ Arn }) => ({ action: 'iam:PassRole', resource: Arn, context }))]
}

/**
 * Finds an instance profile by name or ARN. Configuration files name profiles of real accounts, so only strict mode requires it to exist.
 */
export const findProfile = async (
  ebs: Ebs,
  named: ProfileReference,
  call: Call,
): Promise<Outcome<aws.IamInstanceProfile>> => {
  const { Name: name = '', Arn: arn = '' } = named
  const found = await lookUp(ebs, named, call)
  if (E.isLeft(found)) return found
  if (found.right !== undefined) return E.right({ Arn: found.right.Arn, Id: found.right.InstanceProfileId })
  if (arn === '' ? NAME.test(name) : ARN.test(arn)) {
    if (ebs.strictness.refuses('instance-profile'))
      return failedByRule('instance-profile', invalidProfile(named), 'Call CreateInstanceProfile first.')
    const { account, region } = call.caller.accountRegion
    return E.right({ Arn: arn || `arn:${partitionOf(region)}:iam::${account}:instance-profile/${name}` })
  }
  return invalidProfile(named)
}

/** The settings of an instance that gets this profile. */
export const profileSettings = ({ env }: Ebs, { Arn = '', Id = '' }: aws.IamInstanceProfile): Instance['settings'] => ({
  IamInstanceProfileArn: Arn,
  IamInstanceProfileId: Id,
  IamInstanceProfileAssociationId: drawEc2Id(env.random, 'iip-assoc'),
})

export const profileOf = (settings: Instance['settings']): aws.IamInstanceProfile | undefined => {
  const { IamInstanceProfileArn: Arn, IamInstanceProfileId: id } = settings
  return Arn ? { Arn, Id: id || undefined } : undefined
}
