import { countText } from '@hsmlab/base'
import { CLASS_NAMES, KEY_TYPE_NAMES } from '@hsmlab/cloudhsm-cli'
import { incompleteTexts, type History, type ReplayedService, type ReplayedInstance } from '@hsmlab/audit'
import { handleText } from '@hsmlab/domain'
import { textTable } from '../table.ts'
import { clusterText } from './cluster-text.ts'

/** `replay --json`: keys, types and classes are named as in CloudHSM CLI. */
export const historyJson = ({ clusters, hsms, broken, ...services }: History) => ({
  clusters,
  hsms: hsms.map(({ keys, deletedKeys, ...hsm }) => ({
    ...hsm,
    keys: keys.map(({ handle, generation, owner, keyType, keyClass, label }) => ({
      keyReference: handleText(handle),
      generation,
      owner,
      keyType: KEY_TYPE_NAMES[keyType],
      class: CLASS_NAMES[keyClass],
      label,
    })),
    deletedKeys,
  })),
  ...services,
  broken,
})

export const kmsKeysText = (keys: ReplayedService<'kms'>['keys']): string => {
  const rows = keys.map(({ arn, state, spec, origin, aliases, description }) => [
    arn.slice(arn.indexOf('key/') + 4),
    state,
    spec,
    origin,
    aliases.join(' '),
    description,
  ])
  return textTable(rows, '  ')
}

const kmsText = ({ records, keys, keyStores }: ReplayedService<'kms'>): string => {
  const storeRows = keyStores.map(({ storeId, name, clusterId, connection }) => [storeId, connection, clusterId, name])
  return [`kms  ${countText(records, 'record')}`, kmsKeysText(keys), textTable(storeRows, '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

const s3Text = ({ records, buckets }: ReplayedService<'s3'>): string => {
  const rows = buckets.map(({ name, region, owner, keys }) => [name, region, owner, countText(keys, 'key')])
  return [`s3  ${countText(records, 'record')}`, textTable(rows, '  ')].filter((section) => section !== '').join('\n')
}

const ebsText = ({ records, volumes, snapshots }: ReplayedService<'ebs'>): string => {
  const volumeRows = volumes.map(({ volumeId, region, size, instances, keyArn = '' }) => [
    volumeId,
    region,
    `${size} GiB`,
    instances.length === 0 ? 'not attached' : instances.join(' '),
    keyArn,
  ])
  const snapshotRows = snapshots.map(({ snapshotId, region, size, keyArn = '' }) => [
    snapshotId,
    region,
    `${size} GiB`,
    keyArn,
  ])
  return [`ebs  ${countText(records, 'record')}`, textTable(volumeRows, '  '), textTable(snapshotRows, '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

const databasesText = ({ records, instances, snapshots }: ReplayedService<'databases'>): string => {
  const instanceRows = instances.map(({ service, identifier, region, status, version, keyArn = '' }) => [
    service,
    identifier,
    region,
    status,
    `PostgreSQL ${version}`,
    keyArn,
  ])
  const snapshotRows = snapshots.map(({ service, identifier, region, status, instance, keyArn = '' }) => [
    service,
    identifier,
    region,
    status,
    `snapshot of ${instance}`,
    keyArn,
  ])
  return [`databases  ${countText(records, 'record')}`, textTable([...instanceRows, ...snapshotRows], '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

const trailsText = ({ records, trails }: ReplayedService<'cloudtrail'>): string => {
  const rows = trails.map(({ arn, bucket, isLogging }) => [arn, bucket, isLogging ? 'logging' : 'stopped'])
  return [`cloudtrail  ${countText(records, 'record')}`, textTable(rows, '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

const iamText = ({ records, entities }: ReplayedService<'iam'>): string => {
  const rows = entities.map(({ account, kind, path, name, policies, accessKeyIds }) => [
    account,
    `${kind}${path}${name}`,
    [...policies, ...accessKeyIds].join(' '),
  ])
  return [`iam  ${countText(records, 'record')}`, textTable(rows, '  ')].filter((section) => section !== '').join('\n')
}

const alarmsText = ({ records, alarms }: ReplayedService<'cloudwatch'>): string => {
  const rows = alarms.map(({ arn, state }) => [arn, state])
  return [`cloudwatch  ${countText(records, 'record')}`, textTable(rows, '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

const logGroupsText = ({ records, groups }: ReplayedService<'log-groups'>): string => {
  const rows = groups.map(({ arn, retentionDays: days, keyArn = '' }) => [
    arn,
    days === undefined ? '' : countText(days, 'day'),
    keyArn,
  ])
  return [`log-groups  ${countText(records, 'record')}`, textTable(rows, '  ')]
    .filter((section) => section !== '')
    .join('\n')
}

export const historyText = ({ history, contents, unknown }: ReplayedInstance): string => {
  const { kms, s3, ebs, databases, cloudtrail, iam, broken, ...others } = history
  const sections = [
    ...contents.map((each) => clusterText(each.clusterId, history, each)),
    ...unknown.map((clusterId) => clusterText(clusterId, history, undefined)),
    ...(kms ? [kmsText(kms)] : []),
    ...(s3 ? [s3Text(s3)] : []),
    ...(ebs ? [ebsText(ebs)] : []),
    ...(databases ? [databasesText(databases)] : []),
    ...(cloudtrail ? [trailsText(cloudtrail)] : []),
    ...(iam ? [iamText(iam)] : []),
    ...(others['log-groups'] ? [logGroupsText(others['log-groups'])] : []),
    ...(others.cloudwatch ? [alarmsText(others.cloudwatch)] : []),
    ...incompleteTexts(broken),
  ]
  return sections.length === 0 ? 'There was nothing yet.' : sections.join('\n\n')
}
