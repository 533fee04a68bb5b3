import { toAwsTags } from '@hsmlab/aws-kit'
import { arnOfEntity } from './catalog.ts'
import { encodeDocument } from './documents.ts'
import type { Group, InstanceProfile, Role, User } from './model.ts'
import type { CallContext } from './row.ts'
import type { Entity } from './state/state.ts'

export const commonOf = (entity: Entity, { partition }: CallContext): Pick<Role, 'Path' | 'Arn' | 'CreateDate'> => ({
  Path: entity.path,
  Arn: arnOfEntity(partition, entity),
  CreateDate: entity.createdAt,
})

/** The members that List operations omit. */
export const detailsOf = (
  { tags, boundary }: Entity,
  { catalog, partition }: CallContext,
): Pick<Role, 'Tags' | 'PermissionsBoundary'> => {
  const policy = catalog.policy(boundary)
  return {
    Tags: tags.length === 0 ? undefined : toAwsTags(tags),
    // AWS returns `Policy`, although its model lists a different value.
    PermissionsBoundary: policy && {
      PermissionsBoundaryType: 'Policy' as 'PermissionsBoundaryPolicy',
      PermissionsBoundaryArn: arnOfEntity(partition, policy),
    },
  }
}

const briefRoleView = (role: Entity, callContext: CallContext): Role => ({
  ...commonOf(role, callContext),
  RoleName: role.name,
  RoleId: role.id,
  AssumeRolePolicyDocument: encodeDocument(role.trustPolicy),
})

export const roleView = (role: Entity, callContext: CallContext): Role => ({
  ...briefRoleView(role, callContext),
  Description: role.description === '' ? undefined : role.description,
  MaxSessionDuration: role.maxSessionSeconds,
})

export const userView = (user: Entity, callContext: CallContext): User => ({
  ...commonOf(user, callContext),
  UserName: user.name,
  UserId: user.id,
})

export const groupView = (group: Entity, callContext: CallContext): Group => ({
  ...commonOf(group, callContext),
  GroupName: group.name,
  GroupId: group.id,
})

export const profileView = (profile: Entity, callContext: CallContext): InstanceProfile => {
  const role = callContext.catalog.find({ account: profile.account, kind: 'role', name: profile.role })
  return {
    ...commonOf(profile, callContext),
    InstanceProfileName: profile.name,
    InstanceProfileId: profile.id,
    Roles: role === undefined ? [] : [briefRoleView(role, callContext)],
  }
}
