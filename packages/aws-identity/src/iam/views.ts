import { toAwsTags } from '@hsmlab/aws-kit'
import { arnOfEntity } from './catalog.ts'
import { encoded } from './documents.ts'
import type { Group, InstanceProfile, Role, User } from './model.ts'
import type { Scene } from './row.ts'
import type { Entity } from './state/state.ts'

export const commonOf = (entity: Entity, { partition }: Scene): Pick<Role, 'Path' | 'Arn' | 'CreateDate'> => ({
  Path: entity.path,
  Arn: arnOfEntity(partition, entity),
  CreateDate: entity.createdAt,
})

/** What lists leave out. */
export const detailsOf = (
  { tags, boundary }: Entity,
  { catalog, partition }: Scene,
): Pick<Role, 'Tags' | 'PermissionsBoundary'> => {
  const policy = catalog.policy(boundary)
  return {
    Tags: tags.length === 0 ? undefined : toAwsTags(tags),
    // AWS's answers have `Policy`, and its model has another word.
    PermissionsBoundary: policy && {
      PermissionsBoundaryType: 'Policy' as 'PermissionsBoundaryPolicy',
      PermissionsBoundaryArn: arnOfEntity(partition, policy),
    },
  }
}

const briefRoleView = (role: Entity, scene: Scene): Role => ({
  ...commonOf(role, scene),
  RoleName: role.name,
  RoleId: role.id,
  AssumeRolePolicyDocument: encoded(role.trustPolicy),
})

export const roleView = (role: Entity, scene: Scene): Role => ({
  ...briefRoleView(role, scene),
  Description: role.description === '' ? undefined : role.description,
  MaxSessionDuration: role.maxSessionSeconds,
})

export const userView = (user: Entity, scene: Scene): User => ({
  ...commonOf(user, scene),
  UserName: user.name,
  UserId: user.id,
})

export const groupView = (group: Entity, scene: Scene): Group => ({
  ...commonOf(group, scene),
  GroupName: group.name,
  GroupId: group.id,
})

export const profileView = (profile: Entity, scene: Scene): InstanceProfile => {
  const role = scene.catalog.find({ account: profile.account, kind: 'role', name: profile.role })
  return {
    ...commonOf(profile, scene),
    InstanceProfileName: profile.name,
    InstanceProfileId: profile.id,
    Roles: role === undefined ? [] : [briefRoleView(role, scene)],
  }
}
