import * as E from 'fp-ts/lib/Either.js'
import type { Controller } from '@hsmlab/controller'
import { backupArn, findBackup, readBackupReference, type Tag, type AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, readDocument, ResourcePolicyCodec } from '@hsmlab/policy'
import type { Ask, AwsError } from '@hsmlab/aws-front'
import { dependentAsks } from './dependent-asks.ts'
import type { Operations } from './model.ts'
import { type Input, text } from './input.ts'
import { describeRefusal } from './refusal.ts'

const ANYTHING = '*'

/** Converts a cluster or backup id to the ARN that IAM policies use. An ARN is returned unchanged. */
const resourceNamed = (accountRegion: AccountRegion, id: string | undefined): string => {
  if (id === undefined) return ANYTHING
  if (id.startsWith('arn:')) return id
  return arnOf('cloudhsm', accountRegion, `${id.slice(0, id.indexOf('-'))}/${id}`)
}

/**
 * The request member that names each operation's resource ("Actions, resources, and condition keys for AWS CloudHSM"). `undefined`: the
 * action has no resource type, so policies must use `*`, as for DeleteHsm.
 */
const RESOURCE_MEMBERS: Readonly<Record<keyof Operations, string | undefined>> = {
  CopyBackupToRegion: 'BackupId',
  CreateCluster: 'SourceBackupId',
  CreateHsm: 'ClusterId',
  DeleteBackup: 'BackupId',
  DeleteCluster: 'ClusterId',
  DeleteHsm: undefined,
  DeleteResourcePolicy: 'ResourceArn',
  DescribeBackups: undefined,
  DescribeClusters: undefined,
  GetResourcePolicy: 'ResourceArn',
  InitializeCluster: 'ClusterId',
  ListTags: 'ResourceId',
  ModifyBackupAttributes: 'BackupId',
  ModifyCluster: 'ClusterId',
  PutResourcePolicy: 'ResourceArn',
  RestoreBackup: 'BackupId',
  TagResource: 'ResourceId',
  UntagResource: 'ResourceId',
}

/** The tags of a cluster or backup, given its id or ARN. */
const tagsOf = (controller: Controller, accountRegion: AccountRegion, named = ''): ReadonlyArray<Tag> => {
  const id = named.slice(named.lastIndexOf('/') + 1)
  const cluster = controller.clusters(accountRegion).find(({ clusterId }) => clusterId === id)
  return cluster?.tags ?? controller.backups(accountRegion, 'own').find(({ backupId }) => backupId === id)?.tags ?? []
}

const requestTagsOf = (input: Input): ReadonlyArray<Tag> =>
  ((input['TagList'] ?? []) as ReadonlyArray<Readonly<{ Key: string; Value: string }>>).map(({ Key, Value }) => ({
    key: Key,
    value: Value,
  }))

/** The owner and resource policy of another account's backup. A backup shared through AWS RAM needs no resource policy. */
const sharedBackupPolicies = (controller: Controller, accountRegion: AccountRegion, id = ''): Ask['policies'] => {
  const { account } = accountRegion
  const { backupId, owner } = readBackupReference(id)
  if (owner === undefined || owner.account === account) return undefined
  const shared = controller.backups(accountRegion, 'shared').find((backup) => backup.backupId === backupId)
  if (shared !== undefined && shared.isPolicyPromoted !== true) return undefined
  const backup = findBackup(controller.state().plane, backupId)
  if (backup?.policy === undefined || backup.account !== owner.account) return undefined
  // An unreadable policy grants nothing.
  const policy = readDocument(ResourcePolicyCodec, backup.policy)
  return E.isRight(policy) ? { resource: { account: backup.account, policy: policy.right } } : undefined
}

/** Backups are looked up by account, Region and id, so the rest of the ARN is checked here. */
const isWrongBackupArn = (id: string): boolean => {
  const { backupId, owner } = readBackupReference(id)
  return owner !== undefined && backupId.startsWith('backup-') && backupArn({ ...owner, backupId }) !== id
}

/** All permissions that the caller of an operation needs. */
export const asksOf = (
  controller: Controller,
  accountRegion: AccountRegion,
  operation: keyof Operations,
  input: Input,
): ReadonlyArray<Ask> | AwsError => {
  const member = RESOURCE_MEMBERS[operation]
  const id = member === undefined ? undefined : text(input, member)
  if (id !== undefined && isWrongBackupArn(id)) return describeRefusal({ _tag: 'BackupAccessDenied', backupId: id })
  const tags = {
    requestTags: requestTagsOf(input),
    tagKeys: (input['TagKeyList'] ?? []) as ReadonlyArray<string>,
  }
  const ask: Ask = {
    action: `cloudhsm:${operation}`,
    resource: resourceNamed(accountRegion, id),
    resourceTags: tagsOf(controller, accountRegion, id),
    ...tags,
  }
  const dependent = dependentAsks(operation, { controller, accountRegion, input })
  if (operation !== 'CreateCluster') return [ask, ...dependent]
  const policies = sharedBackupPolicies(controller, accountRegion, id)
  const tagging: Ask = {
    action: 'cloudhsm:TagResource',
    resource: arnOf('cloudhsm', accountRegion, 'cluster/*'),
    ...tags,
  }
  return [
    policies === undefined ? ask : { ...ask, policies },
    ...(tags.requestTags.length > 0 ? [tagging] : []),
    ...dependent,
  ]
}
