import * as E from 'fp-ts/lib/Either.js'
import { toAwsTags } from '@hsmlab/aws-kit'
import { arnOfEntity } from '../catalog.ts'
import { documentRefusal } from '../documents.ts'
import type { CreateRoleRequest, CreateRoleResponse, Operations } from '../model.ts'
import { inUse, invalidInput, noSuchEntity, overQuota, protectedRole } from '../refusals.ts'
import {
  answer,
  changing,
  done,
  entityIn,
  eventOf,
  isLinked,
  LINKED_PATH,
  listed,
  on,
  type Row,
  type Rows,
  type Scene,
  targetIn,
} from '../row.ts'
import { type Entity, isSameName } from '../state/state.ts'
import { detailsOf, profileView, roleView } from '../views.ts'
import { creating } from './create.ts'
import { policiesInUse } from './holders.ts'

const wholeRole = (role: Entity, scene: Scene): CreateRoleResponse => ({
  Role: { ...roleView(role, scene), ...detailsOf(role, scene) },
})

const profilesOf = ({ account, name }: Entity, { catalog }: Scene): ReadonlyArray<Entity> =>
  catalog.all(account, 'instance-profile').filter(({ role }) => isSameName(role, name))

const createRole = (): Row<CreateRoleRequest, CreateRoleResponse> => {
  const row = creating('role', ({ RoleName }: CreateRoleRequest) => RoleName, wholeRole)
  return {
    ...row,
    decide: (input, scene) =>
      input.Path?.startsWith(LINKED_PATH) === true
        ? invalidInput(`Path prefix '${LINKED_PATH}' can only be used for AWS Service linked Roles`)
        : row.decide(input, scene),
  }
}

export const roleRows = (): Rows => ({
  CreateRole: createRole(),
  GetRole: on('role', (role, _, scene) => answer({ Role: { ...wholeRole(role, scene).Role, RoleLastUsed: {} } })),
  ListRoles: {
    decide: (input, scene) =>
      listed(input, scene.catalog.all(scene.account, 'role'), (page) => ({
        Roles: page.map((role) => roleView(role, scene)),
      })),
  },
  UpdateRole: changing(
    'role',
    (
      role,
      { Description: description = role.description, MaxSessionDuration: maxSessionSeconds = role.maxSessionSeconds },
    ) =>
      isLinked(role) && maxSessionSeconds !== role.maxSessionSeconds
        ? protectedRole(role)
        : done(role, { type: 'RoleUpdated', description, maxSessionSeconds }),
    true,
  ),
  UpdateRoleDescription: changing(
    'role',
    (role, { Description: description }, scene) =>
      answer(
        wholeRole({ ...role, description }, scene),
        eventOf(role, { type: 'RoleUpdated', description, maxSessionSeconds: role.maxSessionSeconds }),
      ),
    true,
  ),
  UpdateAssumeRolePolicy: changing(
    'role',
    (role, { PolicyDocument: document }, scene) =>
      documentRefusal('trust', document, arnOfEntity(scene.partition, role), scene) ??
      done(role, { type: 'TrustPolicySet', document }),
  ),
  DeleteRole: changing('role', (role, _, scene) =>
    profilesOf(role, scene).length > 0
      ? inUse('remove roles from instance profile')
      : (policiesInUse(role) ?? done(role, { type: 'EntityDeleted' })),
  ),
})

type RoleInProfile = Operations['AddRoleToInstanceProfile']['input']

export const profileRows = (): Rows => ({
  CreateInstanceProfile: creating(
    'instance-profile',
    ({ InstanceProfileName }) => InstanceProfileName,
    (profile, scene) => ({ InstanceProfile: { ...profileView(profile, scene), Tags: detailsOf(profile, scene).Tags } }),
  ),
  GetInstanceProfile: on('instance-profile', (profile, _, scene) =>
    answer({ InstanceProfile: { ...profileView(profile, scene), Tags: toAwsTags(profile.tags) } }),
  ),
  ListInstanceProfiles: {
    decide: (input, scene) =>
      listed(input, scene.catalog.all(scene.account, 'instance-profile'), (page) => ({
        InstanceProfiles: page.map((profile) => profileView(profile, scene)),
      })),
  },
  ListInstanceProfilesForRole: on('role', (role, input, scene) =>
    listed(input, profilesOf(role, scene), (page) => ({
      InstanceProfiles: page.map((profile) => profileView(profile, scene)),
    })),
  ),
  AddRoleToInstanceProfile: {
    ...changing('instance-profile', (profile, input: RoleInProfile, scene) => {
      const role = entityIn('role', input, scene)
      if (E.isLeft(role)) return role
      if (isLinked(role.right)) return protectedRole(role.right)
      return profileView(profile, scene).Roles.length > 0
        ? overQuota('InstanceSessionsPerInstanceProfile', 1)
        : done(profile, { type: 'ProfileRoleSet', role: role.right.name })
    }),
    alsoAsks: (input, scene) => [
      {
        ...targetIn('role', input, scene),
        action: 'iam:PassRole',
        context: { 'iam:PassedToService': 'ec2.amazonaws.com' },
      },
    ],
  },
  RemoveRoleFromInstanceProfile: changing('instance-profile', (profile, { RoleName }) =>
    isSameName(profile.role, RoleName)
      ? done(profile, { type: 'ProfileRoleSet', role: '' })
      : noSuchEntity(`Role ${RoleName} in Instance Profile ${profile.name} cannot be found.`),
  ),
  DeleteInstanceProfile: changing('instance-profile', (profile, _, scene) =>
    profileView(profile, scene).Roles.length > 0
      ? inUse('remove roles from instance profile')
      : done(profile, { type: 'EntityDeleted' }),
  ),
})
