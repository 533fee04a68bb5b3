import * as E from 'fp-ts/lib/Either.js'
import { base32, numberOf, type Outcome } from '@hsmlab/aws-front'
import { type AwsTag, fromAwsTags } from '@hsmlab/aws-kit'
import { parseArn } from '@hsmlab/policy'
import { arnOfEntity, referenceOf } from '../catalog.ts'
import { documentRefusal } from '../documents.ts'
import { hintFor, invalid, nameTaken, noSuchEntity, overQuota } from '../refusals.ts'
import { type Answer, answer, isLinked, type Row, type Scene } from '../row.ts'
import type { Kind } from '../state/events.ts'
import { type Entity, newEntity } from '../state/state.ts'
import { tagsRefusal } from './tags.ts'

/** "IAM identifiers", and the defaults of "IAM and AWS STS quotas". `tagAction`: what tags on a new one need. */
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

/** What the requests for a new entity have in common. */
export type Wish = Readonly<{
  Path?: string | undefined
  Description?: string | undefined
  Tags?: ReadonlyArray<AwsTag> | undefined
  PermissionsBoundary?: string | undefined
  MaxSessionDuration?: number | undefined
  AssumeRolePolicyDocument?: string | undefined
  PolicyDocument?: string | undefined
}>

/** The reference to a managed policy that users, roles and groups can have. */
export const attachable = (arn: string, { catalog, account }: Scene): Outcome<string> => {
  if (parseArn(arn) === undefined) return invalid('Invalid ARN:  Could not be parsed!')
  const policy = catalog.policyAt(account, arn)
  return policy === undefined || (policy.account !== account && isLinked(policy))
    ? noSuchEntity(`Policy ${arn} does not exist or is not attachable.${policy === undefined ? hintFor(arn) : ''}`)
    : E.right(referenceOf(policy))
}

/** Makes an entity, and replies with it. */
export const create = (kind: Kind, name: string, wish: Wish, scene: Scene): Answer<Entity> => {
  const { catalog, account, partition, env, now } = scene
  const { Path: path = '/', PermissionsBoundary: boundaryArn, AssumeRolePolicyDocument: trust } = wish
  const { prefix, quota, most } = KINDS[kind]
  const [document, tags] = [trust ?? wish.PolicyDocument, fromAwsTags(wish.Tags)]
  const arn = arnOfEntity(partition, { account, kind, path, name })
  const refusal =
    tagsRefusal(kind, tags) ??
    (document === undefined ? undefined : documentRefusal(kind === 'role' ? 'trust' : 'managed', document, arn, scene))
  if (refusal !== undefined) return refusal
  if (catalog.find({ account, kind, name }) !== undefined) return nameTaken({ account, kind, name })
  if (catalog.all(account, kind).length >= most) return overQuota(quota, most)
  const boundary = boundaryArn === undefined ? E.right('') : attachable(boundaryArn, scene)
  if (E.isLeft(boundary)) return boundary
  const creation = {
    account,
    kind,
    name,
    path,
    id: prefix + base32(numberOf(env.random.bytes(10)), 17),
    createdAt: now,
    tags,
    description: wish.Description ?? '',
    document: document ?? '',
    boundary: boundary.right,
    maxSessionSeconds: kind === 'role' ? (wish.MaxSessionDuration ?? 3600) : 0,
  }
  return answer(newEntity(creation), { type: 'EntityCreated', ...creation })
}

/** The operation that makes an entity of this kind. */
export const creating = <Input extends Wish, Output>(
  kind: Kind,
  nameIn: (input: Input) => string,
  show: (entity: Entity, scene: Scene) => Output,
): Row<Input, Output> => {
  const arnIn = (input: Input, { partition, account }: Scene): string =>
    arnOfEntity(partition, { account, kind, path: input.Path ?? '/', name: nameIn(input) })
  return {
    target: (input, scene) => ({ resource: arnIn(input, scene) }),
    alsoAsks: (input, scene) => {
      const requestTags = fromAwsTags(input.Tags)
      return requestTags.length === 0
        ? []
        : [{ action: KINDS[kind].tagAction, resource: arnIn(input, scene), requestTags }]
    },
    decide: (input, scene) => {
      const made = create(kind, nameIn(input), input, scene)
      return E.isLeft(made) ? made : answer(show(made.right.reply, scene), ...made.right.events)
    },
  }
}
