import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Call, Outcome } from '@hsmlab/aws-front'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import { partitionOf } from '@hsmlab/policy'
import type * as aws from '../../model.ts'
import type { Ebs, InstanceProfile } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { Instance } from '../state/state.ts'

const NAME = /^[\w+=,.@-]{1,128}$/
const ARN = /^arn:[\w-]+:iam::\d{12}:instance-profile\/[!-~]{1,640}$/

export const NO_PROFILE: Instance['settings'] = { IamInstanceProfileArn: '', IamInstanceProfileAssociationId: '' }

type Named = aws.IamInstanceProfileSpecification

const lookUp = async (
  ebs: Ebs,
  { Name: name = '', Arn: arn = '' }: Named,
  call: Call,
): Promise<InstanceProfile | undefined> => {
  const wanted = arn === '' ? name : arn.slice(arn.lastIndexOf('/') + 1)
  const found = NAME.test(wanted) ? await ebs.profileNamed(wanted, call) : undefined
  return arn === '' || found?.Arn === arn ? found : undefined
}

/** Whoever gives an instance a profile passes its role to EC2. */
export const asksToPass = async (ebs: Ebs, named: Named | undefined, call: Call): Promise<ReadonlyArray<Ask>> =>
  ((await lookUp(ebs, named ?? {}, call))?.Roles ?? []).map(({ Arn }) => ({
    action: 'iam:PassRole',
    resource: Arn,
    context: { 'iam:PassedToService': 'ec2.amazonaws.com' },
  }))

/** The instance profile with this name or ARN. Files name profiles of a real account, so only strict mode needs it to exist. */
export const findProfile = async (ebs: Ebs, named: Named, call: Call): Promise<Outcome<aws.IamInstanceProfile>> => {
  const { Name: name = '', Arn: arn = '' } = named
  const found = await lookUp(ebs, named, call)
  if (found !== undefined) return E.right({ Arn: found.Arn, Id: found.InstanceProfileId })
  if (!ebs.strict && (arn === '' ? NAME.test(name) : ARN.test(arn))) {
    const { account, region } = call.caller.accountRegion
    return E.right({ Arn: arn || `arn:${partitionOf(region)}:iam::${account}:instance-profile/${name}` })
  }
  const [member, title] = arn === '' ? ['name', 'name'] : ['arn', 'ARN']
  return invalid(
    `Value (${arn || name}) for parameter iamInstanceProfile.${member} is invalid. Invalid IAM Instance Profile ${title}`,
  )
}

/** The settings of an instance that gets this profile. */
export const associated = ({ env }: Ebs, { Arn = '', Id = '' }: aws.IamInstanceProfile): Instance['settings'] => ({
  IamInstanceProfileArn: Arn,
  IamInstanceProfileId: Id,
  IamInstanceProfileAssociationId: drawEc2Id(env.random, 'iip-assoc'),
})

export const profileOf = (settings: Instance['settings']): aws.IamInstanceProfile | undefined => {
  const { IamInstanceProfileArn: Arn, IamInstanceProfileId: id } = settings
  return Arn ? { Arn, Id: id || undefined } : undefined
}
