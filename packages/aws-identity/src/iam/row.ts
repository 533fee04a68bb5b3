import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Identity, Outcome } from '@hsmlab/aws-front'
import { type Decided, pageOf, type ServiceEnv, type ServiceLog, smallListing } from '@hsmlab/aws-kit'
import type { SealedSecrets } from '@hsmlab/event-store'
import { parseArn } from '@hsmlab/policy'
import { arnOfEntity, type Catalog } from './catalog.ts'
import { AWS } from './given-entities.ts'
import type { Operations } from './model.ts'
import { accessDenied, invalid, notFound, ofFile, protectedRole } from './refusals.ts'
import type { IamEvent, Kind } from './state/events.ts'
import { type Entity, type EntityName, type IamState, nameOf } from './state/state.ts'

/** What the operations of IAM work with. */
export type Iam = Readonly<{
  env: ServiceEnv
  log: ServiceLog<IamState, IamEvent>
  catalogOf: (state: IamState) => Catalog
  /** Seals secret access keys, each under its access key id. */
  secrets: SealedSecrets
}>

/** What one call sees. `now`: microseconds of the Region's time, in whole seconds. */
export type Scene = Pick<Iam, 'env' | 'secrets'> &
  Readonly<{ catalog: Catalog; identity: Identity; account: string; partition: string; now: number }>

export type Answer<Output> = Decided<IamEvent, Output>

/** An operation of IAM. */
export type Row<Input, Output> = Readonly<{
  /** What its action is asked for, with the values of conditions. Left out: `*`. */
  target?: (input: Input, scene: Scene) => Omit<Ask, 'action'>
  /** Further permissions. */
  alsoAsks?: (input: Input, scene: Scene) => ReadonlyArray<Ask>
  decide: (input: Input, scene: Scene) => Answer<Output>
}>

export type Rows = Readonly<{ [Name in keyof Operations]?: Row<Operations[Name]['input'], Operations[Name]['output']> }>

export type Done = Readonly<Record<string, unknown>>

export const answer = <Output>(reply: Output, ...events: ReadonlyArray<IamEvent>): Answer<Output> =>
  E.right({ events, reply })

type Without<Event> = Event extends unknown ? Omit<Event, keyof EntityName> : never

export const eventOf = (entity: EntityName, change: Without<IamEvent>): IamEvent => ({ ...nameOf(entity), ...change })

/** Changes an entity, and has nothing to tell. */
export const done = (entity: Entity, ...changes: ReadonlyArray<Without<IamEvent>>): Answer<Done> =>
  answer({}, ...changes.map((change) => eventOf(entity, change)))

const NAME_MEMBERS = {
  role: 'RoleName',
  user: 'UserName',
  group: 'GroupName',
  policy: 'PolicyArn',
  'instance-profile': 'InstanceProfileName',
} as const

export type Named = Readonly<{ [Member in (typeof NAME_MEMBERS)[Kind]]?: string | undefined }>

/** The entity that a request names. Without a user's name it is about the caller. */
export const entityIn = (kind: Kind, input: Named, { catalog, account, identity }: Scene): Outcome<Entity> => {
  const name = input[NAME_MEMBERS[kind]] ?? (identity.kind === 'user' ? identity.name : undefined)
  if (name === undefined) return invalid('Must specify userName when calling with non-User credentials')
  if (kind === 'policy' && parseArn(name) === undefined) return invalid('Invalid ARN:  Could not be parsed!')
  const entity = kind === 'policy' ? catalog.policyAt(account, name) : catalog.find({ account, kind, name })
  return entity === undefined ? notFound({ account, kind, name }) : E.right(entity)
}

/** One that does not exist has no path and no tags. */
export const targetIn = (kind: Kind, input: Named, scene: Scene): Omit<Ask, 'action'> => {
  const { partition, account, catalog } = scene
  const entity = entityIn(kind, input, scene)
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

export const LINKED_PATH = '/aws-service-role/'

export const isLinked = ({ path }: Entity): boolean => path.startsWith(LINKED_PATH)

/** Why the API may not change an entity. */
export const refusalToChange = (entity: Entity, mayBeLinked = false): Outcome<never> | undefined => {
  if (entity.isOfFile === true) return ofFile(entity)
  if (entity.account === AWS) return accessDenied('AWS managed policies cannot be changed.')
  return entity.kind === 'role' && isLinked(entity) && !mayBeLinked ? protectedRole(entity) : undefined
}

type OnEntity<Input, Output> = (entity: Entity, input: Input, scene: Scene) => Answer<Output>

/** An operation on the entity that its request names. */
export const on = <Input extends Named, Output>(kind: Kind, decide: OnEntity<Input, Output>): Row<Input, Output> => ({
  target: (input, scene) => targetIn(kind, input, scene),
  decide: (input, scene) => {
    const entity = entityIn(kind, input, scene)
    return E.isLeft(entity) ? entity : decide(entity.right, input, scene)
  },
})

/** The same for one that changes it. `mayBeLinked`: service-linked roles take this change too. */
export const changing = <Input extends Named, Output>(
  kind: Kind,
  decide: OnEntity<Input, Output>,
  mayBeLinked = false,
): Row<Input, Output> =>
  on(kind, (entity, input: Input, scene) => refusalToChange(entity, mayBeLinked) ?? decide(entity, input, scene))

export type Paged = Readonly<{ Marker?: string | undefined; MaxItems?: number | undefined }>
export type PageEnd = Readonly<{ IsTruncated: boolean; Marker: string | undefined }>

/** One page of items in the order of `keyOf`, whatever its case. */
export const paged = <Item, Output>(
  { Marker: token, MaxItems: size = 100 }: Paged,
  items: ReadonlyArray<Item>,
  keyOf: (item: Item) => string,
  show: (items: ReadonlyArray<Item>) => Output,
): Answer<Output & PageEnd> => {
  const page = pageOf(
    smallListing(items, (item) => keyOf(item).toLowerCase()),
    { list: 'iam', token, size },
  )
  if (page === undefined) return invalid('Invalid Marker.')
  return answer({ ...show(page.items), IsTruncated: page.nextToken !== undefined, Marker: page.nextToken })
}

export type Listed = Paged & Readonly<{ PathPrefix?: string | undefined }>

/** The same for entities, of those below the request's path. */
export const listed = <Output>(
  input: Listed,
  entities: ReadonlyArray<Entity>,
  show: (entities: ReadonlyArray<Entity>) => Output,
): Answer<Output & PageEnd> =>
  paged(
    input,
    entities.filter(({ path }) => path.startsWith(input.PathPrefix ?? '/')),
    ({ name, account, kind }) => `${name} ${account} ${kind}`,
    show,
  )
