import * as E from 'fp-ts/lib/Either.js'
import { identityArn, type Outcome } from '@hsmlab/aws-front'
import { arnOfEntity } from '../catalog.ts'
import type { GetUserRequest, GetUserResponse } from '../model.ts'
import { inUse, nameTaken, noSuchEntity, overQuota } from '../refusals.ts'
import {
  type Answer,
  answer,
  changing,
  type Done,
  done,
  entityIn,
  eventOf,
  listed,
  type Named,
  on,
  refusalToChange,
  type Row,
  type Rows,
  type Scene,
} from '../row.ts'
import { type Entity, isSameName } from '../state/state.ts'
import { detailsOf, groupView, userView } from '../views.ts'
import { creating } from './create.ts'
import { policiesInUse } from './holders.ts'

const GROUPS_MAX = 10

const wholeUser = (user: Entity, scene: Scene): GetUserResponse => ({
  User: { ...userView(user, scene), ...detailsOf(user, scene) },
})

const membersOf = ({ account, name }: Entity, { catalog }: Scene): ReadonlyArray<Entity> =>
  catalog.all(account, 'user').filter(({ groups }) => groups.includes(name))

/** The root user has no name, and can ask for itself too. */
const getUser = (): Row<GetUserRequest, GetUserResponse> => {
  const row = on('user', (user, _: GetUserRequest, scene) => answer(wholeUser(user, scene)))
  return {
    ...row,
    decide: (input, scene) => {
      const { identity, partition, account } = scene
      if (input.UserName !== undefined || identity.kind !== 'root') return row.decide(input, scene)
      return answer({
        User: { UserId: account, Arn: identityArn(identity, partition), CreateDate: 0 },
      } as GetUserResponse)
    },
  }
}

type Renaming = Named &
  Readonly<{ NewPath?: string | undefined; NewUserName?: string | undefined; NewGroupName?: string | undefined }>

const rename = (entity: Entity, input: Renaming, scene: Scene): Answer<Done> => {
  const { account, kind, name } = entity
  const newName = input.NewUserName ?? input.NewGroupName ?? name
  const wanted = { account, kind, name: newName }
  if (!isSameName(name, newName) && scene.catalog.find(wanted) !== undefined) return nameTaken(wanted)
  const moves = (kind === 'group' ? membersOf(entity, scene) : []).flatMap((user) => [
    eventOf(user, { type: 'GroupLeft', group: name }),
    eventOf(user, { type: 'GroupJoined', group: newName }),
  ])
  return answer({}, eventOf(entity, { type: 'EntityRenamed', newName, path: input.NewPath ?? entity.path }), ...moves)
}

/** The caller needs the permission for the new name too ("UpdateUser", IAM API Reference). */
const renaming = (kind: 'user' | 'group', action: string): Row<Renaming, Done> => ({
  ...changing(kind, rename),
  alsoAsks: (input, scene) => {
    const found = entityIn(kind, input, scene)
    if (E.isLeft(found)) return []
    const { account, name, path, tags } = found.right
    const renamed = {
      account,
      kind,
      name: input.NewUserName ?? input.NewGroupName ?? name,
      path: input.NewPath ?? path,
    }
    return [{ action, resource: arnOfEntity(scene.partition, renamed), resourceTags: tags }]
  },
})

/** hsmlab has no passwords, MFA devices and the like. Tools ask for them before they delete a user. */
const noLoginProfile = ({ name }: Entity): Outcome<never> =>
  noSuchEntity(`Login Profile for User ${name} cannot be found.`)

export const userRows = (): Rows => ({
  CreateUser: creating('user', ({ UserName }) => UserName, wholeUser),
  GetUser: getUser(),
  ListUsers: {
    decide: (input, scene) =>
      listed(input, scene.catalog.all(scene.account, 'user'), (page) => ({
        Users: page.map((user) => userView(user, scene)),
      })),
  },
  UpdateUser: renaming('user', 'iam:UpdateUser'),
  DeleteUser: changing('user', (user) => {
    if (user.groups.length > 0) return inUse('remove users from group')
    if (user.keys.length > 0) return inUse('delete access keys')
    return policiesInUse(user) ?? done(user, { type: 'EntityDeleted' })
  }),
  GetLoginProfile: on('user', noLoginProfile),
  DeleteLoginProfile: on('user', noLoginProfile),
  ListMFADevices: on('user', (_, input) => listed(input, [], () => ({ MFADevices: [] }))),
  ListSSHPublicKeys: on('user', (_, input) => listed(input, [], () => ({ SSHPublicKeys: [] }))),
  ListSigningCertificates: on('user', (_, input) => listed(input, [], () => ({ Certificates: [] }))),
  ListServiceSpecificCredentials: on('user', (_, input) =>
    listed(input, [], () => ({ ServiceSpecificCredentials: [] })),
  ),
  ListVirtualMFADevices: { decide: (input) => listed(input, [], () => ({ VirtualMFADevices: [] })) },
  // Inventory tools ask for the account's alias before anything else.
  ListAccountAliases: { decide: (input) => listed(input, [], () => ({ AccountAliases: [] })) },
})

const membership = (decide: (user: Entity, group: string) => Answer<Done>): Row<Named, Done> =>
  on('group', (group, input, scene) => {
    const user = entityIn('user', input, scene)
    return E.isLeft(user) ? user : (refusalToChange(user.right) ?? decide(user.right, group.name))
  })

export const groupRows = (): Rows => ({
  CreateGroup: creating(
    'group',
    ({ GroupName }) => GroupName,
    (group, scene) => ({ Group: groupView(group, scene) }),
  ),
  GetGroup: on('group', (group, input, scene) =>
    listed(input, membersOf(group, scene), (page) => ({
      Group: groupView(group, scene),
      Users: page.map((user) => userView(user, scene)),
    })),
  ),
  ListGroups: {
    decide: (input, scene) =>
      listed(input, scene.catalog.all(scene.account, 'group'), (page) => ({
        Groups: page.map((group) => groupView(group, scene)),
      })),
  },
  ListGroupsForUser: on('user', ({ account, groups }, input, scene) =>
    listed(
      input,
      groups.flatMap((name) => scene.catalog.find({ account, kind: 'group', name }) ?? []),
      (page) => ({
        Groups: page.map((group) => groupView(group, scene)),
      }),
    ),
  ),
  UpdateGroup: renaming('group', 'iam:UpdateGroup'),
  DeleteGroup: changing('group', (group, _, scene) =>
    membersOf(group, scene).length > 0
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
