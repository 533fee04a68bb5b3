import * as E from 'fp-ts/lib/Either.js'
import { toAwsTags } from '@hsmlab/aws-kit'
import { iamRegionOf } from '@hsmlab/policy'
import { arnOfEntity } from '../catalog.ts'
import { documentRefusal } from '../documents.ts'
import type { CreateRoleRequest, CreateRoleResponse, Operations } from '../model.ts'
import { inUse, invalidInput, noSuchEntity, overQuota, protectedRole } from '../refusals.ts'
import {
  answer,
  changeOperation,
  done,
  entityIn,
  eventOf,
  isLinked,
  listEntities,
  on,
  pathTarget,
  type Row,
  type Rows,
  type CallContext,
  targetIn,
} from '../row.ts'
import { type Entity, isSameName, LINKED_PATH } from '../state/state.ts'
import { detailsOf, profileView, roleView } from '../views.ts'
import { createOperation } from './create.ts'
import { policiesInUse } from './holders.ts'

const wholeRole = (role: Entity, callContext: CallContext): CreateRoleResponse => ({
  Role: { ...roleView(role, callContext), ...detailsOf(role, callContext) },
})

const profilesOf = ({ account, name }: Entity, { catalog }: CallContext): ReadonlyArray<Entity> =>
  catalog.all(account, 'instance-profile').filter(({ role }) => isSameName(role, name))

const createRole = (): Row<CreateRoleRequest, CreateRoleResponse> => {
  const row = createOperation('role', ({ RoleName }: CreateRoleRequest) => RoleName, wholeRole)
  return {
    ...row,
    decide: (input, callContext) =>
      input.Path?.startsWith(LINKED_PATH) === true
        ? invalidInput(`Path prefix '${LINKED_PATH}' can only be used for AWS Service linked Roles`)
        : row.decide(input, callContext),
  }
}

export const roleRows = (): Rows => ({
  CreateRole: createRole(),
  GetRole: on('role', (role, _, callContext) =>
    answer({ Role: { ...wholeRole(role, callContext).Role, RoleLastUsed: {} } }),
  ),
  ListRoles: {
    target: pathTarget('role'),
    decide: (input, callContext) =>
      listEntities(input, callContext.catalog.all(callContext.account, 'role'), (page) => ({
        Roles: page.map((role) => roleView(role, callContext)),
      })),
  },
  UpdateRole: changeOperation(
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
  UpdateRoleDescription: changeOperation(
    'role',
    (role, { Description: description }, callContext) =>
      answer(
        wholeRole({ ...role, description }, callContext),
        eventOf(role, { type: 'RoleUpdated', description, maxSessionSeconds: role.maxSessionSeconds }),
      ),
    true,
  ),
  UpdateAssumeRolePolicy: changeOperation(
    'role',
    (role, { PolicyDocument: document }, callContext) =>
      documentRefusal('trust', document, arnOfEntity(callContext.partition, role), callContext) ??
      done(role, { type: 'TrustPolicySet', document }),
  ),
  DeleteRole: changeOperation('role', (role, _, callContext) =>
    profilesOf(role, callContext).length > 0
      ? inUse('remove roles from instance profile')
      : (policiesInUse(role) ?? done(role, { type: 'EntityDeleted' })),
  ),
})

type RoleInProfile = Operations['AddRoleToInstanceProfile']['input']

export const profileRows = (): Rows => ({
  CreateInstanceProfile: createOperation(
    'instance-profile',
    ({ InstanceProfileName }) => InstanceProfileName,
    (profile, callContext) => ({
      InstanceProfile: { ...profileView(profile, callContext), Tags: detailsOf(profile, callContext).Tags },
    }),
  ),
  GetInstanceProfile: on('instance-profile', (profile, _, callContext) =>
    answer({ InstanceProfile: { ...profileView(profile, callContext), Tags: toAwsTags(profile.tags) } }),
  ),
  ListInstanceProfiles: {
    target: pathTarget('instance-profile'),
    decide: (input, callContext) =>
      listEntities(input, callContext.catalog.all(callContext.account, 'instance-profile'), (page) => ({
        InstanceProfiles: page.map((profile) => profileView(profile, callContext)),
      })),
  },
  ListInstanceProfilesForRole: on('role', (role, input, callContext) =>
    listEntities(input, profilesOf(role, callContext), (page) => ({
      InstanceProfiles: page.map((profile) => profileView(profile, callContext)),
    })),
  ),
  AddRoleToInstanceProfile: {
    ...changeOperation('instance-profile', (profile, input: RoleInProfile, callContext) => {
      const role = entityIn('role', input, callContext)
      if (E.isLeft(role)) return role
      if (isLinked(role.right)) return protectedRole(role.right)
      return profileView(profile, callContext).Roles.length > 0
        ? overQuota('InstanceSessionsPerInstanceProfile', 1)
        : done(profile, { type: 'ProfileRoleSet', role: role.right.name })
    }),
    alsoAsks: (input, callContext) => [
      {
        ...targetIn('role', input, callContext),
        action: 'iam:PassRole',
        context: {
          'iam:PassedToService': 'ec2.amazonaws.com',
          'aws:RequestedRegion': iamRegionOf(callContext.partition),
        },
      },
    ],
  },
  RemoveRoleFromInstanceProfile: changeOperation('instance-profile', (profile, { RoleName }) =>
    isSameName(profile.role, RoleName)
      ? done(profile, { type: 'ProfileRoleSet', role: '' })
      : noSuchEntity(`Role ${RoleName} in Instance Profile ${profile.name} cannot be found.`),
  ),
  DeleteInstanceProfile: changeOperation('instance-profile', (profile, _, callContext) =>
    profileView(profile, callContext).Roles.length > 0
      ? inUse('remove roles from instance profile')
      : done(profile, { type: 'EntityDeleted' }),
  ),
})
