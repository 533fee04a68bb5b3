import * as E from 'fp-ts/lib/Either.js'
import { identityArn, type Refusal } from '@hsmlab/aws-front'
import { arnOfEntity } from '../catalog.ts'
import type { GetUserRequest, GetUserResponse } from '../model.ts'
import { inUse, nameTaken, noSuchEntity, overQuota } from '../refusals.ts'
import {
  type IamDecision,
  answer,
  changeOperation,
  type EmptyOutput,
  done,
  entityIn,
  eventOf,
  listEntities,
  type EntityRequest,
  on,
  pathTarget,
  refusalToChange,
  type Row,
  type Rows,
  type CallContext,
} from '../row.ts'
import { type Entity, isSameName } from '../state/state.ts'
import { detailsOf, groupView, userView } from '../views.ts'
import { createOperation } from './create.ts'
import { policiesInUse } from './holders.ts'

const GROUPS_MAX = 10

const wholeUser = (user: Entity, callContext: CallContext): GetUserResponse => ({
  User: { ...userView(user, callContext), ...detailsOf(user, callContext) },
})

const membersOf = ({ account, name }: Entity, { catalog }: CallContext): ReadonlyArray<Entity> =>
  catalog.all(account, 'user').filter(({ groups }) => groups.includes(name))

/** The root user has no name, but can describe itself too. */
const getUser = (): Row<GetUserRequest, GetUserResponse> => {
  const row = on('user', (user, _: GetUserRequest, callContext) => answer(wholeUser(user, callContext)))
  return {
    ...row,
    decide: (input, callContext) => {
      const { identity, partition, account } = callContext
      if (input.UserName !== undefined || identity.kind !== 'root') return row.decide(input, callContext)
      return answer({
        User: { UserId: account, Arn: identityArn(identity, partition), CreateDate: 0 },
      } as GetUserResponse)
    },
  }
}

type RenameRequest = EntityRequest &
  Readonly<{ NewPath?: string | undefined; NewUserName?: string | undefined; NewGroupName?: string | undefined }>

const rename = (entity: Entity, input: RenameRequest, callContext: CallContext): IamDecision<EmptyOutput> => {
  const { account, kind, name } = entity
  const newName = input.NewUserName ?? input.NewGroupName ?? name
  const wanted = { account, kind, name: newName }
  if (!isSameName(name, newName) && callContext.catalog.find(wanted) !== undefined) return nameTaken(wanted)
  const moves = (kind === 'group' ? membersOf(entity, callContext) : []).flatMap((user) => [
    eventOf(user, { type: 'GroupLeft', group: name }),
    eventOf(user, { type: 'GroupJoined', group: newName }),
  ])
  return answer({}, eventOf(entity, { type: 'EntityRenamed', newName, path: input.NewPath ?? entity.path }), ...moves)
}

/** The caller needs the permission for the new name too ("UpdateUser", IAM API Reference). */
const renaming = (kind: 'user' | 'group', action: string): Row<RenameRequest, EmptyOutput> => ({
  ...changeOperation(kind, rename),
  alsoAsks: (input, callContext) => {
    const found = entityIn(kind, input, callContext)
    if (E.isLeft(found)) return []
    const { account, name, path, tags } = found.right
    const renamed = {
      account,
      kind,
      name: input.NewUserName ?? input.NewGroupName ?? name,
      path: input.NewPath ?? path,
    }
    return [{ action, resource: arnOfEntity(callContext.partition, renamed), resourceTags: tags }]
  },
})

/** hsmlab has no passwords, MFA devices or similar credentials. Tools list them before they delete a user. */
const noLoginProfile = ({ name }: Entity): Refusal => noSuchEntity(`Login Profile for User ${name} cannot be found.`)

export const userRows = (): Rows => ({
  CreateUser: createOperation('user', ({ UserName }) => UserName, wholeUser),
  GetUser: getUser(),
  ListUsers: {
    target: pathTarget('user'),
    decide: (input, callContext) =>
      listEntities(input, callContext.catalog.all(callContext.account, 'user'), (page) => ({
        Users: page.map((user) => userView(user, callContext)),
      })),
  },
  UpdateUser: renaming('user', 'iam:UpdateUser'),
  DeleteUser: changeOperation('user', (user) => {
    if (user.groups.length > 0) return inUse('remove users from group')
    if (user.keys.length > 0) return inUse('delete access keys')
    return policiesInUse(user) ?? done(user, { type: 'EntityDeleted' })
  }),
  GetLoginProfile: on('user', noLoginProfile),
  DeleteLoginProfile: on('user', noLoginProfile),
  ListMFADevices: on('user', (_, input) => listEntities(input, [], () => ({ MFADevices: [] }))),
  ListSSHPublicKeys: on('user', (_, input) => listEntities(input, [], () => ({ SSHPublicKeys: [] }))),
  ListSigningCertificates: on('user', (_, input) => listEntities(input, [], () => ({ Certificates: [] }))),
  ListServiceSpecificCredentials: on('user', (_, input) =>
    listEntities(input, [], () => ({ ServiceSpecificCredentials: [] })),
  ),
  ListVirtualMFADevices: { decide: (input) => listEntities(input, [], () => ({ VirtualMFADevices: [] })) },
  // Inventory tools ask for the account's alias before anything else.
  ListAccountAliases: { decide: (input) => listEntities(input, [], () => ({ AccountAliases: [] })) },
})

const membership = (
  decide: (user: Entity, group: string) => IamDecision<EmptyOutput>,
): Row<EntityRequest, EmptyOutput> =>
  on('group', (group, input, callContext) => {
    const user = entityIn('user', input, callContext)
    return E.isLeft(user) ? user : (refusalToChange(user.right) ?? decide(user.right, group.name))
  })

export const groupRows = (): Rows => ({
  CreateGroup: createOperation(
    'group',
    ({ GroupName }) => GroupName,
    (group, callContext) => ({ Group: groupView(group, callContext) }),
  ),
  GetGroup: on('group', (group, input, callContext) =>
    listEntities(input, membersOf(group, callContext), (page) => ({
      Group: groupView(group, callContext),
      Users: page.map((user) => userView(user, callContext)),
    })),
  ),
  ListGroups: {
    target: pathTarget('group'),
    decide: (input, callContext) =>
      listEntities(input, callContext.catalog.all(callContext.account, 'group'), (page) => ({
        Groups: page.map((group) => groupView(group, callContext)),
      })),
  },
  ListGroupsForUser: on('user', ({ account, groups }, input, callContext) =>
    listEntities(
      input,
      groups.flatMap((name) => callContext.catalog.find({ account, kind: 'group', name }) ?? []),
      (page) => ({
        Groups: page.map((group) => groupView(group, callContext)),
      }),
    ),
  ),
  UpdateGroup: renaming('group', 'iam:UpdateGroup'),
  DeleteGroup: changeOperation('group', (group, _, callContext) =>
    membersOf(group, callContext).length > 0
      ? inUse('remove users from group')
      : (policiesInUse(group) ?? done(group, { type: 'EntityDeleted' })),
  ),
  AddUserToGroup: membership((user, group) => {
    if (user.groups.includes(group)) return done(user)
    return user.groups.length >= GROUPS_MAX
      ? overQuota('GroupsPerUser', GROUPS_MAX)
      : done(user, { type: 'GroupJoined', group })
  }),
  RemoveUserFromGroup: membership((user, group) =>
    user.groups.includes(group) ? done(user, { type: 'GroupLeft', group }) : done(user),
  ),
})
