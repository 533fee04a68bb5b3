import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import type * as aws from '../../model.ts'
import { selectPage, pageResponse } from '../../network/described.ts'
import type { FilterValues } from '../../network/filters.ts'
import { askAbout } from '../asks.ts'
import { decided, type Ebs, type Rows, settled } from '../ebs.ts'
import { incorrectState } from '../refusals.ts'
import { holderOf, ownedBy } from '../state/find.ts'
import type { Instance } from '../state/state.ts'
import { changeInstance, settingsEvent } from './change-instance.ts'
import { profileSettings, findProfile, NO_PROFILE, profileOf, withPassRole } from './profile.ts'

type AssociationResult = aws.AssociateIamInstanceProfileResult

const idOf = ({ settings }: Instance): string => settings['IamInstanceProfileAssociationId'] ?? ''

const viewOf = (
  instance: Instance,
  State: aws.IamInstanceProfileAssociation['State'],
): aws.IamInstanceProfileAssociation => ({
  AssociationId: idOf(instance),
  InstanceId: instance.instanceId,
  IamInstanceProfile: profileOf(instance.settings),
  State,
})

const FILTERS: FilterValues<Instance> = { 'instance-id': ({ instanceId }) => instanceId, state: () => 'associated' }

const noSuchAssociation = (id: string) =>
  refuse('InvalidAssociationID.NotFound', `The association ID '${id}' does not exist`)

export const profileRows = (
  ebs: Ebs,
): Rows<
  | 'AssociateIamInstanceProfile'
  | 'DescribeIamInstanceProfileAssociations'
  | 'DisassociateIamInstanceProfile'
  | 'ReplaceIamInstanceProfileAssociation'
> => {
  const instanceIdOf = (associationId: string): string | undefined => {
    const instance = holderOf(ebs.log.state(), associationId)
    return instance !== undefined && idOf(instance) === associationId ? instance.instanceId : undefined
  }
  const asksAbout =
    (action: string) =>
    ({ AssociationId }: Readonly<{ AssociationId: string }>, call: Call) => [
      askAbout(ebs, call, action, instanceIdOf(AssociationId) ?? 'i-*'),
    ]
  /** `replaced` is the id of the association that the instance must currently have, or empty if it must have none. */
  const associate = async (
    instanceId: string,
    replaced: string,
    profile: aws.IamInstanceProfileSpecification,
    call: Call,
  ): Promise<Outcome<AssociationResult>> => {
    const found = await findProfile(ebs, profile, call)
    if (E.isLeft(found)) return found
    const settings = profileSettings(ebs, found.right)
    return changeInstance(ebs, call, instanceId, (instance) =>
      idOf(instance) === replaced
        ? decided([settingsEvent(instance, settings)], {
            IamInstanceProfileAssociation: viewOf({ ...instance, settings }, 'associating'),
          })
        : incorrectState(`There is an existing association for instance ${instanceId}`),
    )
  }
  return {
    AssociateIamInstanceProfile: {
      asks: ({ InstanceId, IamInstanceProfile }, call) =>
        withPassRole(ebs, IamInstanceProfile, call, [askAbout(ebs, call, 'AssociateIamInstanceProfile', InstanceId)]),
      run: ({ InstanceId, IamInstanceProfile }, call) => associate(InstanceId, '', IamInstanceProfile, call),
    },
    ReplaceIamInstanceProfileAssociation: {
      asks: (input, call) =>
        withPassRole(
          ebs,
          input.IamInstanceProfile,
          call,
          asksAbout('ReplaceIamInstanceProfileAssociation')(input, call),
        ),
      run: ({ AssociationId: id, IamInstanceProfile }, call) => {
        const instanceId = instanceIdOf(id)
        return instanceId === undefined ? noSuchAssociation(id) : associate(instanceId, id, IamInstanceProfile, call)
      },
    },
    DisassociateIamInstanceProfile: {
      asks: asksAbout('DisassociateIamInstanceProfile'),
      run: ({ AssociationId: id }, call) => {
        const instanceId = instanceIdOf(id)
        if (instanceId === undefined) return noSuchAssociation(id)
        return changeInstance(ebs, call, instanceId, (instance) =>
          decided([settingsEvent(instance, NO_PROFILE)], {
            IamInstanceProfileAssociation: viewOf(instance, 'disassociating'),
          }),
        )
      },
    },
    DescribeIamInstanceProfileAssociations: {
      run: (input, { caller }) => {
        const hasOne = (instance: Instance): boolean => instance.state !== 'terminated' && idOf(instance) !== ''
        const own = ownedBy(ebs.log.state(), 'instances', caller.accountRegion, hasOne)
        const named = (ids: ReadonlyArray<string>) => own.named(ids.flatMap((id) => instanceIdOf(id) ?? []))
        const kind = { ids: input.AssociationIds, missing: 'InvalidAssociationID.NotFound', filters: FILTERS, idOf }
        const found = selectPage(input, { ...own, named }, kind, (one) => viewOf(one, 'associated'))
        return settled(ebs, pageResponse('IamInstanceProfileAssociations', found))
      },
    },
  }
}
