import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Iam as IamFile, Identity, Outcome, Refusal } from '@hsmlab/aws-front'
import { type DecisionResult, pageOf, type ServiceEnv, type ServiceLog, smallListing } from '@hsmlab/aws-kit'
import type { SealedSecrets } from '@hsmlab/event-store'
import { parseArn } from '@hsmlab/policy'
import { arnOfEntity, type Catalog } from './catalog.ts'
import { AWS } from './given-entities.ts'
import type { Operations } from './model.ts'
import { accessDenied, invalid, notFound, ofFile, protectedRole } from './refusals.ts'
import type { IamEvent, Kind } from './state/events.ts'
import { type Entity, type EntityName, type IamState, LINKED_PATH, nameOf } from './state/state.ts'

/** The dependencies of the IAM operations. */
export type Iam = Readonly<{
  env: ServiceEnv & Readonly<{ iamFile?: IamFile | undefined }>
  log: ServiceLog<IamState, IamEvent>
  catalogOf: (state: IamState) => Catalog
  /** Seals secret access keys, each under its access key id. */
  secrets: SealedSecrets
}>

/** The context of one call. `now` is the Region's time in microseconds, rounded down to whole seconds. */
export type CallContext = Pick<Iam, 'env' | 'secrets'> &
  Readonly<{ catalog: Catalog; identity: Identity; account: string; partition: string; now: number }>

export type IamDecision<Output> = DecisionResult<IamEvent, Output>

/** An operation of IAM. */
export type Row<Input, Output> = Readonly<{
  /** The resource and condition values for the permission check. The default resource is `*`. */
  target?: (input: Input, callContext: CallContext) => Omit<Ask, 'action'>
  /** Further permissions. */
  alsoAsks?: (input: Input, callContext: CallContext) => ReadonlyArray<Ask>
  decide: (input: Input, callContext: CallContext) => IamDecision<Output>
}>

export type Rows = Readonly<{ [Name in keyof Operations]?: Row<Operations[Name]['input'], Operations[Name]['output']> }>

export type EmptyOutput = Readonly<Record<string, unknown>>

export const answer = <Output>(reply: Output, ...events: ReadonlyArray<IamEvent>): IamDecision<Output> =>
  E.right({ events, reply })

type Without<Event> = Event extends unknown ? Omit<Event, keyof EntityName> : never

export const eventOf = (entity: EntityName, change: Without<IamEvent>): IamEvent => ({ ...nameOf(entity), ...change })

/** Changes an entity, with an empty response. */
export const done = (entity: Entity, ...changes: ReadonlyArray<Without<IamEvent>>): IamDecision<EmptyOutput> =>
  answer({}, ...changes.map((change) => eventOf(entity, change)))

const NAME_MEMBERS = {
  role: 'RoleName',
  user: 'UserName',
  group: 'GroupName',
  policy: 'PolicyArn',
  'instance-profile': 'InstanceProfileName',
} as const

export type EntityRequest = Readonly<{ [Member in (typeof NAME_MEMBERS)[Kind]]?: string | undefined }>

/** The managed policy with this ARN, which must have the caller's partition and no Region. */
export const policyWithArn = (arn: string, { catalog, account, partition }: CallContext): Entity | undefined =>
  arn.startsWith(`arn:${partition}:iam::`) ? catalog.policyAt(account, arn) : undefined

/** The entity that a request names. If the user name is omitted, the entity is the caller. */
export const entityIn = (kind: Kind, input: EntityRequest, callContext: CallContext): Outcome<Entity> => {
  const { catalog, account, identity } = callContext
  const name = input[NAME_MEMBERS[kind]] ?? (identity.kind === 'user' ? identity.name : undefined)
  if (name === undefined) return invalid('Must specify userName when calling with non-User credentials')
  if (kind === 'policy' && parseArn(name) === undefined) return invalid('Invalid ARN:  Could not be parsed!')
  const entity = kind === 'policy' ? policyWithArn(name, callContext) : catalog.find({ account, kind, name })
  return entity === undefined ? notFound({ account, kind, name }) : E.right(entity)
}

/** The resource for the permission check. An entity that does not exist has no path and no tags. */
export const targetIn = (kind: Kind, input: EntityRequest, callContext: CallContext): Omit<Ask, 'action'> => {
  const { partition, account, catalog } = callContext
  const entity = entityIn(kind, input, callContext)
  if (E.isLeft(entity)) {
    const name = input[NAME_MEMBERS[kind]]
    if (name === undefined) return { resource: '*' }
    return { resource: kind === 'policy' ? name : arnOfEntity(partition, { account, kind, path: '/', name }) }
  }
  const boundary = catalog.policy(entity.right.boundary)
  return {
    resource: arnOfEntity(partition, entity.right),
    resourceTags: entity.right.tags,
    context: { 'iam:PermissionsBoundary': boundary && arnOfEntity(partition, boundary) },
  }
}

export const isLinked = ({ path }: Entity): boolean => path.startsWith(LINKED_PATH)

/** Why the API may not change an entity. */
export const refusalToChange = (entity: Entity, mayBeLinked = false): Refusal | undefined => {
  if (entity.isOfFile === true) return ofFile(entity)
  if (entity.account === AWS) return accessDenied('AWS managed policies cannot be changed.')
  return entity.kind === 'role' && isLinked(entity) && !mayBeLinked ? protectedRole(entity) : undefined
}

type OnEntity<Input, Output> = (entity: Entity, input: Input, callContext: CallContext) => IamDecision<Output>

/** An operation on the entity that its request names. */
export const on = <Input extends EntityRequest, Output>(
  kind: Kind,
  decide: OnEntity<Input, Output>,
): Row<Input, Output> => ({
  target: (input, callContext) => targetIn(kind, input, callContext),
  decide: (input, callContext) => {
    const entity = entityIn(kind, input, callContext)
    return E.isLeft(entity) ? entity : decide(entity.right, input, callContext)
  },
})

/** Like `on`, for an operation that changes the entity. `mayBeLinked` allows the change for service-linked roles too. */
export const changeOperation = <Input extends EntityRequest, Output>(
  kind: Kind,
  decide: OnEntity<Input, Output>,
  mayBeLinked = false,
): Row<Input, Output> =>
  on(
    kind,
    (entity, input: Input, callContext) => refusalToChange(entity, mayBeLinked) ?? decide(entity, input, callContext),
  )

export type PageRequest = Readonly<{ Marker?: string | undefined; MaxItems?: number | undefined }>
export type PageEnd = Readonly<{ IsTruncated: boolean; Marker: string | undefined }>

/** One page of items, sorted case-insensitively by `keyOf`. */
export const paginate = <Item, Output>(
  { Marker: token, MaxItems: size = 100 }: PageRequest,
  items: ReadonlyArray<Item>,
  keyOf: (item: Item) => string,
  show: (items: ReadonlyArray<Item>) => Output,
): IamDecision<Output & PageEnd> => {
  const page = pageOf(
    smallListing(items, (item) => keyOf(item).toLowerCase()),
    { list: 'iam', token, size },
  )
  if (page === undefined) return invalid('Invalid Marker.')
  return answer({ ...show(page.items), IsTruncated: page.nextToken !== undefined, Marker: page.nextToken })
}

export type ListRequest = PageRequest & Readonly<{ PathPrefix?: string | undefined }>

/** Like `paginate`, for the entities under the request's path prefix. */
export const listEntities = <Output>(
  input: ListRequest,
  entities: ReadonlyArray<Entity>,
  show: (entities: ReadonlyArray<Entity>) => Output,
): IamDecision<Output & PageEnd> =>
  paginate(
    input,
    entities.filter(({ path }) => path.startsWith(input.PathPrefix ?? '/')),
    ({ name, account, kind }) => `${name} ${account} ${kind}`,
    show,
  )

/** AWS authorizes a list of users, roles, groups or instance profiles on the ARN of its path prefix, such as `role/`. */
export const pathTarget =
  (kind: Kind) =>
  ({ PathPrefix: path = '/' }: ListRequest, { partition, account }: CallContext): Omit<Ask, 'action'> => ({
    resource: arnOfEntity(partition, { account, kind, path, name: '' }),
  })
