import * as E from 'fp-ts/lib/Either.js'
import { base32, numberOf, type Outcome } from '@hsmlab/aws-front'
import { type AwsTag, fromAwsTags } from '@hsmlab/aws-kit'
import { parseArn } from '@hsmlab/policy'
import { arnOfEntity, referenceOf } from '../catalog.ts'
import { documentRefusal } from '../documents.ts'
import { hintFor, invalid, nameTaken, noSuchEntity, overQuota } from '../refusals.ts'
import { type IamDecision, answer, isLinked, policyWithArn, type Row, type CallContext } from '../row.ts'
import type { Kind } from '../state/events.ts'
import { type Entity, newEntity } from '../state/state.ts'
import { tagsRefusal } from './tags.ts'

/** From "IAM identifiers" and the defaults of "IAM and AWS STS quotas". `tagAction` is the permission for tagging a new entity. */
const KINDS = {
  role: { prefix: 'AROA', quota: 'RolesPerAccount', most: 1000, tagAction: 'iam:TagRole' },
  user: { prefix: 'AIDA', quota: 'UsersPerAccount', most: 5000, tagAction: 'iam:TagUser' },
  group: { prefix: 'AGPA', quota: 'GroupsPerAccount', most: 300, tagAction: '' },
  policy: { prefix: 'ANPA', quota: 'PoliciesPerAccount', most: 1500, tagAction: 'iam:TagPolicy' },
  'instance-profile': {
    prefix: 'AIPA',
    quota: 'InstanceProfilesPerAccount',
    most: 1000,
    tagAction: 'iam:TagInstanceProfile',
  },
} as const

/** The members that all requests to create an entity have in common. */
export type RequestMembers = Readonly<{
  Path?: string | undefined
  Description?: string | undefined
  Tags?: ReadonlyArray<AwsTag> | undefined
  PermissionsBoundary?: string | undefined
  MaxSessionDuration?: number | undefined
  AssumeRolePolicyDocument?: string | undefined
  PolicyDocument?: string | undefined
}>

/** Resolves the ARN of an attachable managed policy to its reference. */
export const attachable = (arn: string, callContext: CallContext): Outcome<string> => {
  if (parseArn(arn) === undefined) return invalid('Invalid ARN:  Could not be parsed!')
  const policy = policyWithArn(arn, callContext)
  return policy === undefined || (policy.account !== callContext.account && isLinked(policy))
    ? noSuchEntity(`Policy ${arn} does not exist or is not attachable.${policy === undefined ? hintFor(arn) : ''}`)
    : E.right(referenceOf(policy))
}

/** Creates an entity, and returns it. */
export const create = (
  kind: Kind,
  name: string,
  request: RequestMembers,
  callContext: CallContext,
): IamDecision<Entity> => {
  const { catalog, account, partition, env, now } = callContext
  const { Path: path = '/', PermissionsBoundary: boundaryArn, AssumeRolePolicyDocument: trust } = request
  const { prefix, quota, most } = KINDS[kind]
  const [document, tags] = [trust ?? request.PolicyDocument, fromAwsTags(request.Tags)]
  const arn = arnOfEntity(partition, { account, kind, path, name })
  const refusal =
    tagsRefusal(kind, tags) ??
    (document === undefined
      ? undefined
      : documentRefusal(kind === 'role' ? 'trust' : 'managed', document, arn, callContext))
  if (refusal !== undefined) return refusal
  if (catalog.find({ account, kind, name }) !== undefined) return nameTaken({ account, kind, name })
  if (catalog.all(account, kind).length >= most) return overQuota(quota, most)
  const boundary = boundaryArn === undefined ? E.right('') : attachable(boundaryArn, callContext)
  if (E.isLeft(boundary)) return boundary
  const creation = {
    account,
    kind,
    name,
    path,
    id: prefix + base32(numberOf(env.random.bytes(10)), 17),
    createdAt: now,
    tags,
    description: request.Description ?? '',
    document: document ?? '',
    boundary: boundary.right,
    maxSessionSeconds: kind === 'role' ? (request.MaxSessionDuration ?? 3600) : 0,
  }
  return answer(newEntity(creation), { type: 'EntityCreated', ...creation })
}

/** The operation that creates an entity of this kind. */
export const createOperation = <Input extends RequestMembers, Output>(
  kind: Kind,
  nameIn: (input: Input) => string,
  show: (entity: Entity, callContext: CallContext) => Output,
): Row<Input, Output> => {
  const arnIn = (input: Input, { partition, account }: CallContext): string =>
    arnOfEntity(partition, { account, kind, path: input.Path ?? '/', name: nameIn(input) })
  return {
    target: (input, callContext) => ({ resource: arnIn(input, callContext) }),
    alsoAsks: (input, callContext) => {
      const requestTags = fromAwsTags(input.Tags)
      return requestTags.length === 0
        ? []
        : [{ action: KINDS[kind].tagAction, resource: arnIn(input, callContext), requestTags }]
    },
    decide: (input, callContext) => {
      const created = create(kind, nameIn(input), input, callContext)
      return E.isLeft(created) ? created : answer(show(created.right.reply, callContext), ...created.right.events)
    },
  }
}
