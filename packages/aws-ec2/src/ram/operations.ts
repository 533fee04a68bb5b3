import * as E from 'fp-ts/lib/Either.js'
import type { Controller } from '@hsmlab/controller'
import type { Networks, NetworkRequest, ResourceShare, Tag, AccountRegion } from '@hsmlab/domain/cluster'
import { awsError, type Outcome } from '@hsmlab/aws-front'
import { parseAccountArn } from '@hsmlab/policy'
import type { Operations, ResourceShare as AwsShare, ResourceShareAssociation } from './model.ts'

export type RamEnv = Readonly<{ controller: Controller; newShareArn: (accountRegion: AccountRegion) => string }>
export type Run<Name extends keyof Operations> = (
  env: RamEnv,
  accountRegion: AccountRegion,
  input: Operations[Name]['input'],
) => Promise<Outcome<Operations[Name]['output']>>

const PRINCIPAL = /^(\d{12}|arn:aws[a-z-]*:(iam|organizations):.*)$/

const shareView = (share: ResourceShare): AwsShare => ({
  resourceShareArn: share.shareArn,
  name: share.name,
  owningAccountId: share.account,
  allowExternalPrincipals: true,
  status: share.isDeleted ? 'DELETED' : 'ACTIVE',
  tags: share.tags.map(({ key, value }) => ({ key, value })),
  creationTime: share.createdAt,
  lastUpdatedTime: share.changedAt,
  featureSet: 'STANDARD',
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

type Shared = Readonly<{
  resourceArns?: ReadonlyArray<string> | undefined
  principals?: ReadonlyArray<string> | undefined
}>

/** Validates the ARNs and principals of a request. */
const sharedIn = ({ resourceArns = [], principals = [] }: Shared) => {
  const arn = resourceArns.find((each) => parseAccountArn(each) === undefined)
  if (arn !== undefined)
    return E.left(awsError('MalformedArnException', `The specified resource ARN ${arn} is not valid.`))
  const principal = principals.find((each) => !PRINCIPAL.test(each))
  if (principal !== undefined) {
    return E.left(
      awsError('InvalidParameterException', `Principal ID ${principal} is malformed. Verify the ID and try again.`),
    )
  }
  return E.right({ resourceArns, principals })
}

const changed = async <Output>(
  { controller }: RamEnv,
  accountRegion: AccountRegion,
  request: NetworkRequest,
  view: (networks: Networks) => Output,
): Promise<Outcome<Output>> => {
  const done = await controller.changeNetwork(accountRegion, request)()
  if (E.isRight(done)) return E.right(view(done.right))
  const { left } = done
  if (left._tag === 'ResourceNotFound') {
    return E.left(
      awsError(
        'UnknownResourceException',
        `${left.resource === 'share' ? 'ResourceShare' : 'Resource'} ${left.id} could not be found.`,
      ),
    )
  }
  return left._tag === 'ResourceLimitExceeded'
    ? E.left(awsError('ResourceShareLimitExceededException', `The limit of ${left.limit} resource shares is reached.`))
    : E.left(
        awsError(
          'ServerInternalException',
          'The service could not record the request: its disk is full, or failed (see: hsmlab logs).',
        ),
      )
}

export const createResourceShare: Run<'CreateResourceShare'> = async (env, accountRegion, input) => {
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
  ): Run<'AssociateResourceShare' | 'DisassociateResourceShare'> =>
  async (env, accountRegion, input) => {
    const shared = sharedIn(input)
    if (E.isLeft(shared)) return shared
    const shareArn = input.resourceShareArn
    return changed(env, accountRegion, { type, shareArn, ...shared.right }, ({ shares }) => {
      const share = shares[shareArn]
      const parts =
        share === undefined
          ? []
          : associationsOf(shared.right).map((association) => associationView(share, association, status))
      return { resourceShareAssociations: parts }
    })
  }

export const associateResourceShare = associate('AssociateResourceShare', 'ASSOCIATED')
export const disassociateResourceShare = associate('DisassociateResourceShare', 'DISASSOCIATED')

export const deleteResourceShare: Run<'DeleteResourceShare'> = (env, accountRegion, { resourceShareArn: shareArn }) =>
  changed(env, accountRegion, { type: 'DeleteResourceShare', shareArn }, () => ({ returnValue: true }))

type Wanted = Readonly<{
  resourceShareArns?: ReadonlyArray<string> | undefined
  name?: string | undefined
  resourceOwner?: 'SELF' | 'OTHER-ACCOUNTS'
  resourceShareStatus?: string | undefined
}>

/** The account's own shares, or the shares that other accounts have shared with it. */
const visibleShares = (
  { controller }: RamEnv,
  accountRegion: AccountRegion,
  wanted: Wanted,
): ReadonlyArray<ResourceShare> => {
  const { resourceShareArns, name, resourceOwner = 'SELF', resourceShareStatus } = wanted
  return Object.values(controller.networks(accountRegion).shares).filter((share) => {
    const isOwn = share.account === accountRegion.account
    const isMeant = isOwn || (!share.isDeleted && share.principals.some((each) => each.includes(accountRegion.account)))
    return (
      share.region === accountRegion.region &&
      isMeant &&
      isOwn === (resourceOwner === 'SELF') &&
      (resourceShareArns?.includes(share.shareArn) ?? true) &&
      (name === undefined || name === share.name) &&
      (resourceShareStatus === undefined || (resourceShareStatus === 'DELETED') === share.isDeleted)
    )
  })
}

export const getResourceShares: Run<'GetResourceShares'> = async (env, accountRegion, input) =>
  E.right({ resourceShares: visibleShares(env, accountRegion, input).map(shareView) })

export const getResourceShareAssociations: Run<'GetResourceShareAssociations'> = async (env, accountRegion, input) => {
  const { associationType, resourceArn, principal, resourceShareArns } = input
  const wanted = resourceArn ?? principal
  const associations = visibleShares(env, accountRegion, { resourceShareArns }).flatMap((share) =>
    associationsOf(share)
      .filter(({ type, entity }) => type === associationType && (wanted === undefined || entity === wanted))
      .map((association) => associationView(share, association, share.isDeleted ? 'DISASSOCIATED' : 'ASSOCIATED')),
  )
  return E.right({ resourceShareAssociations: associations })
}
