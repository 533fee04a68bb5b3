import * as E from 'fp-ts/lib/Either.js'
import type { Controller } from '@hsmlab/controller'
import type { Networks, NetworkRequest, ResourceShare, Tag, AccountRegion } from '@hsmlab/domain/cluster'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { parseAccountArn } from '@hsmlab/policy'
import type { Operations, ResourceShare as AwsShare, ResourceShareAssociation } from './model.ts'
import { policyShares, type Share } from './policy-shares.ts'

export type RamEnv = Readonly<{ controller: Controller; newShareArn: (accountRegion: AccountRegion) => string }>
export type OperationHandler<Name extends keyof Operations> = (
  env: RamEnv,
  accountRegion: AccountRegion,
  input: Operations[Name]['input'],
) => Promise<Outcome<Operations[Name]['output']>>

const PRINCIPAL = /^(\d{12}|arn:aws[a-z-]*:(iam|organizations):.*)$/

const NOT_RECORDED = refuse(
  'ServerInternalException',
  'The service could not record the request. For the cause: hsmlab status',
)

const shareView = (share: Share): AwsShare => ({
  resourceShareArn: share.shareArn,
  name: share.name,
  owningAccountId: share.account,
  allowExternalPrincipals: true,
  status: share.isDeleted ? 'DELETED' : 'ACTIVE',
  tags: share.tags.map(({ key, value }) => ({ key, value })),
  creationTime: share.createdAt,
  lastUpdatedTime: share.changedAt,
  featureSet: share.ofPolicy?.isPromoted === false ? 'CREATED_FROM_POLICY' : 'STANDARD',
})

type Association = Readonly<{ type: 'PRINCIPAL' | 'RESOURCE'; entity: string }>

const associationsOf = ({ resourceArns = [], principals = [] }: Partial<ResourceShare>): ReadonlyArray<Association> => [
  ...principals.map((entity): Association => ({ type: 'PRINCIPAL', entity })),
  ...resourceArns.map((entity): Association => ({ type: 'RESOURCE', entity })),
]

const associationView = (
  share: ResourceShare,
  { type, entity }: Association,
  status: 'ASSOCIATED' | 'ASSOCIATING' | 'DISASSOCIATED' | 'DISASSOCIATING',
): ResourceShareAssociation => ({
  resourceShareArn: share.shareArn,
  resourceShareName: share.name,
  associatedEntity: entity,
  associationType: type,
  status,
  creationTime: share.createdAt,
  lastUpdatedTime: share.changedAt,
  external: type === 'PRINCIPAL' && !entity.includes(share.account),
})

type ShareMembers = Readonly<{
  resourceArns?: ReadonlyArray<string> | undefined
  principals?: ReadonlyArray<string> | undefined
}>

/** Validates the ARNs and principals of a request. */
const sharedIn = ({ resourceArns = [], principals = [] }: ShareMembers) => {
  const arn = resourceArns.find((each) => parseAccountArn(each) === undefined)
  if (arn !== undefined) return refuse('MalformedArnException', `The specified resource ARN ${arn} is not valid.`)
  const principal = principals.find((each) => !PRINCIPAL.test(each))
  if (principal !== undefined) {
    return refuse('InvalidParameterException', `Principal ID ${principal} is malformed. Verify the ID and try again.`)
  }
  return E.right({ resourceArns, principals })
}

const changed = async <Output>(
  { controller }: RamEnv,
  accountRegion: AccountRegion,
  request: NetworkRequest,
  view: (networks: Networks) => Output,
): Promise<Outcome<Output>> => {
  const done = await controller.changeNetwork(accountRegion, request)
  if (E.isRight(done)) return E.right(view(done.right))
  const { left } = done
  if (left._tag === 'ResourceNotFound') {
    return refuse(
      'UnknownResourceException',
      `${left.resource === 'share' ? 'ResourceShare' : 'Resource'} ${left.id} could not be found.`,
    )
  }
  return left._tag === 'ResourceLimitExceeded'
    ? refuse('ResourceShareLimitExceededException', `The limit of ${left.limit} resource shares is reached.`)
    : NOT_RECORDED
}

const ownShare = (env: RamEnv, accountRegion: AccountRegion, shareArn: string): Share | undefined =>
  visibleShares(env, accountRegion, { resourceShareArns: [shareArn] })[0]

/** A share from a policy can only be removed as a whole, and only after its promotion. `isRemoval`: the request removes it. */
const removePolicy = async <Output>(
  { controller }: RamEnv,
  accountRegion: AccountRegion,
  { backupId, isPromoted }: NonNullable<Share['ofPolicy']>,
  isRemoval: boolean,
  output: Output,
): Promise<Outcome<Output>> => {
  if (!isPromoted || !isRemoval) {
    const fix = `Change the policy of ${backupId} with PutResourcePolicy or DeleteResourcePolicy.`
    return refuse('OperationNotPermittedException', `This resource share was created from a policy. ${fix}`)
  }
  return E.isLeft(await controller.deleteResourcePolicy(accountRegion, { backupId })) ? NOT_RECORDED : E.right(output)
}

export const createResourceShare: OperationHandler<'CreateResourceShare'> = async (env, accountRegion, input) => {
  const shared = sharedIn(input)
  if (E.isLeft(shared)) return shared
  const shareArn = env.newShareArn(accountRegion)
  const tags = (input.tags ?? []).map(({ key = '', value = '' }): Tag => ({ key, value }))
  const request = { type: 'CreateResourceShare', shareArn, name: input.name, tags, ...shared.right } as const
  return changed(env, accountRegion, request, ({ shares }) => {
    const share = shares[shareArn]
    return { resourceShare: share === undefined ? undefined : shareView(share) }
  })
}

const associate =
  (
    type: 'AssociateResourceShare' | 'DisassociateResourceShare',
    status: 'ASSOCIATED' | 'DISASSOCIATED',
  ): OperationHandler<'AssociateResourceShare' | 'DisassociateResourceShare'> =>
  async (env, accountRegion, input) => {
    const shared = sharedIn(input)
    if (E.isLeft(shared)) return shared
    const shareArn = input.resourceShareArn
    const output = (share: ResourceShare | undefined) => ({
      resourceShareAssociations:
        share === undefined ? [] : associationsOf(shared.right).map((each) => associationView(share, each, status)),
    })
    const share = ownShare(env, accountRegion, shareArn)
    if (share?.ofPolicy === undefined) {
      return changed(env, accountRegion, { type, shareArn, ...shared.right }, ({ shares }) => output(shares[shareArn]))
    }
    const namesAll = (list: keyof ShareMembers): boolean =>
      share[list].every((each) => shared.right[list].includes(each))
    const isRemoval = status === 'DISASSOCIATED' && (namesAll('resourceArns') || namesAll('principals'))
    return removePolicy(env, accountRegion, share.ofPolicy, isRemoval, output(share))
  }

export const associateResourceShare = associate('AssociateResourceShare', 'ASSOCIATED')
export const disassociateResourceShare = associate('DisassociateResourceShare', 'DISASSOCIATED')

export const deleteResourceShare: OperationHandler<'DeleteResourceShare'> = (
  env,
  accountRegion,
  { resourceShareArn: shareArn },
) => {
  const ofPolicy = ownShare(env, accountRegion, shareArn)?.ofPolicy
  return ofPolicy === undefined
    ? changed(env, accountRegion, { type: 'DeleteResourceShare', shareArn }, () => ({ returnValue: true }))
    : removePolicy(env, accountRegion, ofPolicy, true, { returnValue: true })
}

export const promoteShare: OperationHandler<'PromoteResourceShareCreatedFromPolicy'> = async (
  env,
  accountRegion,
  input,
) => {
  const { resourceShareArn: shareArn } = input
  const share = ownShare(env, accountRegion, shareArn)
  if (share === undefined) return refuse('UnknownResourceException', `ResourceShare ${shareArn} could not be found.`)
  if (share.ofPolicy?.isPromoted !== false) {
    return refuse('InvalidStateTransitionException', `ResourceShare ${shareArn} is a standard resource share already.`)
  }
  const promoted = await env.controller.promoteResourcePolicy(accountRegion, share.ofPolicy)
  return E.isLeft(promoted) ? NOT_RECORDED : E.right({ returnValue: true })
}

type ShareQuery = Readonly<{
  resourceShareArns?: ReadonlyArray<string> | undefined
  name?: string | undefined
  resourceOwner?: 'SELF' | 'OTHER-ACCOUNTS'
  resourceShareStatus?: string | undefined
}>

/** The account's own shares, or the shares that other accounts have shared with it. */
const visibleShares = (
  { controller }: RamEnv,
  accountRegion: AccountRegion,
  wanted: ShareQuery,
): ReadonlyArray<Share> => {
  const { resourceShareArns, name, resourceOwner = 'SELF', resourceShareStatus } = wanted
  const all: ReadonlyArray<Share> = [
    ...Object.values(controller.networks(accountRegion).shares),
    ...policyShares(controller.state().plane),
  ]
  return all.filter((share) => {
    const isOwn = share.account === accountRegion.account
    const isOffered = !share.isDeleted && share.ofPolicy?.isPromoted !== false
    const isMeant = isOwn || (isOffered && share.principals.some((each) => each.includes(accountRegion.account)))
    return (
      share.region === accountRegion.region &&
      isMeant &&
      isOwn === (resourceOwner === 'SELF') &&
      (resourceShareArns?.includes(share.shareArn) ?? true) &&
      (name === undefined || name === share.name) &&
      (resourceShareStatus === undefined || resourceShareStatus === shareView(share).status)
    )
  })
}

export const getResourceShares: OperationHandler<'GetResourceShares'> = async (env, accountRegion, input) => {
  const hasTags = ({ tags }: Share): boolean =>
    (input.tagFilters ?? []).every(({ tagKey, tagValues = [] }) =>
      tags.some(({ key, value }) => key === tagKey && (tagValues.length === 0 || tagValues.includes(value))),
    )
  return E.right({ resourceShares: visibleShares(env, accountRegion, input).filter(hasTags).map(shareView) })
}

export const getResourceShareAssociations: OperationHandler<'GetResourceShareAssociations'> = async (
  env,
  accountRegion,
  input,
) => {
  const { associationType, resourceArn, principal, resourceShareArns } = input
  const wanted = resourceArn ?? principal
  const associations = visibleShares(env, accountRegion, { resourceShareArns }).flatMap((share) =>
    associationsOf(share)
      .filter(({ type, entity }) => type === associationType && (wanted === undefined || entity === wanted))
      .map((association) => associationView(share, association, share.isDeleted ? 'DISASSOCIATED' : 'ASSOCIATED')),
  )
  const resourceShareAssociations = associations.filter(({ status }) => (input.associationStatus ?? status) === status)
  return E.right({ resourceShareAssociations })
}

const resourceTypeOf = (arn: string): string => (arn.includes(':backup/') ? 'cloudhsm:Backup' : 'ec2:Subnet')

export const listResources: OperationHandler<'ListResources'> = async (env, accountRegion, input) => {
  const { resourceOwner, resourceShareArns, resourceArns, resourceType, principal, resourceRegionScope } = input
  const resources = visibleShares(env, accountRegion, {
    resourceOwner,
    resourceShareArns,
    resourceShareStatus: 'ACTIVE',
  })
    .filter(
      ({ principals }) =>
        resourceRegionScope !== 'GLOBAL' && (principal === undefined || principals.includes(principal)),
    )
    .flatMap((share) =>
      share.resourceArns.map((arn) => ({
        arn,
        type: resourceTypeOf(arn),
        resourceShareArn: share.shareArn,
        creationTime: share.createdAt,
        lastUpdatedTime: share.changedAt,
        resourceRegionScope: 'REGIONAL' as const,
      })),
    )
    .filter(
      ({ arn, type }) =>
        (resourceArns?.includes(arn) ?? true) && (resourceType ?? type).toLowerCase() === type.toLowerCase(),
    )
  return E.right({ resources })
}
