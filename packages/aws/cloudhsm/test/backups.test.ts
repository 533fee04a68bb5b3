import test from 'ava'
import type { Json } from '@hsmlab/base'
import {
  memoryCloudhsm,
  authorizationOf,
  backedUp,
  type Backup,
  backupsIn,
  clusterIn,
  createCluster,
  messageOf,
  newCluster,
  newHsm,
} from './support/memory-cloudhsm.ts'

test('DescribeBackups returns the fields that the API Reference lists', async (t) => {
  const api = await memoryCloudhsm()
  const { clusterId, backup } = await backedUp(api)
  const { BackupId, BackupArn, CreateTimestamp, ...rest } = backup
  t.regex(BackupId, /^backup-[2-7a-z]{11}$/)
  t.is(BackupArn, `arn:aws:cloudhsm:us-east-1:000000000000:backup/${BackupId}`)
  t.is(typeof CreateTimestamp, 'number')
  t.deepEqual(rest, {
    BackupState: 'READY',
    ClusterId: clusterId,
    HsmType: 'hsm2m.medium',
    Mode: 'FIPS',
    NeverExpires: false,
    TagList: [],
  })
  await api.close()
})

test('DescribeBackups sorts in both directions, paginates, and supports every filter', async (t) => {
  const api = await memoryCloudhsm()
  const { clusterId } = await backedUp(api)
  for (const zone of ['us-east-1b', 'us-east-1c']) await newHsm(api, clusterId, zone)
  const newestFirst = await backupsIn(api)
  t.is(newestFirst.length, 3)
  t.deepEqual(await backupsIn(api, { SortAscending: true }), newestFirst.toReversed())
  for (const SortAscending of [true, false]) {
    const first = (await api.call('DescribeBackups', { MaxResults: 2, SortAscending })).body
    const second = (await api.call('DescribeBackups', { SortAscending, NextToken: first['NextToken'] ?? null })).body
    const paged = [...(first['Backups'] as never as Backup[]), ...(second['Backups'] as never as Backup[])]
    t.deepEqual(paged, SortAscending ? newestFirst.toReversed() : newestFirst)
    t.is(second['NextToken'], undefined)
  }
  const [newest] = newestFirst
  const count = async (Filters: Json): Promise<number> => (await backupsIn(api, { Filters })).length
  t.is(await count({ clusterIds: [clusterId, 'cluster-aaaaaaaaaaa'], states: ['READY'] }), 3)
  t.is(await count({ backupIds: [newest?.BackupId ?? ''] }), 1)
  t.is(await count({ neverExpires: ['true'] }), 0)
  t.is(await count({ neverExpires: ['false'] }), 3)
  t.is(await count({ sourceBackupIds: [newest?.BackupId ?? ''] }), 0)
  await api.close()
})

test('a backup copy is listed only in its destination Region, and can be found by its source', async (t) => {
  const api = await memoryCloudhsm()
  const { clusterId, backup } = await backedUp(api)
  const request = { BackupId: backup.BackupId, DestinationRegion: 'eu-west-1' }
  const { DestinationBackup } = (await api.call('CopyBackupToRegion', request)).body
  const source = { SourceBackup: backup.BackupId, SourceCluster: clusterId, SourceRegion: 'us-east-1' }
  t.deepEqual(DestinationBackup, { ...source, CreateTimestamp: backup['CreateTimestamp'] ?? null })
  const there = authorizationOf('AKIDEXAMPLE', 'eu-west-1')
  const Filters = { sourceBackupIds: [backup.BackupId] }
  t.is((await backupsIn(api, { Filters }, there))[0]?.['BackupState'], 'CREATE_IN_PROGRESS')
  await api.clock.advance(1000)
  const [copy] = await backupsIn(api, { Filters }, there)
  t.like(copy, { ...source, BackupState: 'READY' })
  t.is(copy?.['ClusterId'], undefined)
  t.is((await backupsIn(api)).length, 1)
  await api.close()
})

test('a restored cluster shows its source backup and its certificate immediately', async (t) => {
  const api = await memoryCloudhsm()
  const { backup } = await backedUp(api)
  const request = { ...createCluster, SourceBackupId: backup.BackupArn }
  const cluster = clusterIn(await api.call('CreateCluster', request))
  t.like(cluster, { SourceBackupId: backup.BackupId, Certificates: { ClusterCertificate: 'cert' } })
  await api.close()
})

test('tags are listed page by page', async (t) => {
  const api = await memoryCloudhsm()
  const ResourceId = await newCluster(api)
  const TagList = Array.from({ length: 5 }, (_, i) => ({ Key: `ключ ${i}`, Value: '' }))
  t.deepEqual((await api.call('TagResource', { ResourceId, TagList })).body, {})
  const first = (await api.call('ListTags', { ResourceId, MaxResults: 3 })).body
  t.deepEqual(first['TagList'], TagList.slice(0, 3))
  const second = (await api.call('ListTags', { ResourceId, NextToken: first['NextToken'] ?? null })).body
  t.deepEqual(second, { TagList: TagList.slice(3) })
  const many = Array.from({ length: 46 }, (_, i) => ({ Key: `more${i}`, Value: '' }))
  const refused = await api.call('TagResource', { ResourceId, TagList: many })
  t.is(refused.body['__type'], 'CloudHsmResourceLimitExceededException')
  t.regex(messageOf(refused), /at most 50 tags/)
  await api.close()
})

const BACKUP = 'backup-aaaaaaaaaaa'
const arn = (kind: string, account = '000000000000') => `arn:aws:cloudhsm:us-east-1:${account}:${kind}`
const refusals: ReadonlyArray<readonly [string, Json, string, RegExp]> = [
  ['ModifyCluster', { ClusterId: 'cluster-aaaaaaaaaaa' }, 'InvalidRequest', /Specify the BackupRetentionPolicy/],
  ['PutResourcePolicy', {}, 'InvalidRequest', /must be the ARN of a backup/],
  ['GetResourcePolicy', { ResourceArn: arn('cluster/cluster-aaaaaaaaaaa') }, 'InvalidRequest', /ARN of a backup/],
  ['GetResourcePolicy', { ResourceArn: arn(`backup/${BACKUP}`) }, 'ResourceNotFound', /was not found/],
  ['DeleteResourcePolicy', { ResourceArn: arn(`backup/${BACKUP}`, '111111111111') }, 'AccessDenied', /not authorized/],
  ['PutResourcePolicy', { ResourceArn: arn(`backup/${BACKUP}`) }, 'InvalidRequest', /Policy must be given/],
  ['DeleteBackup', { BackupId: BACKUP }, 'ResourceNotFound', /was not found/],
  ['RestoreBackup', { BackupId: BACKUP }, 'ResourceNotFound', /was not found/],
  ['ModifyBackupAttributes', { BackupId: BACKUP, NeverExpires: true }, 'ResourceNotFound', /was not found/],
  ['CopyBackupToRegion', { BackupId: BACKUP, DestinationRegion: 'eu-west-1' }, 'ResourceNotFound', /was not found/],
  ['UntagResource', { ResourceId: BACKUP, TagKeyList: ['k'] }, 'ResourceNotFound', /was not found/],
]
for (const [operation, input, type, message] of refusals) {
  test(`${operation} with ${JSON.stringify(input)} is refused: ${message.source}`, async (t) => {
    const api = await memoryCloudhsm()
    const answer = await api.call(operation, input)
    t.is(answer.body['__type'], `CloudHsm${type}Exception`)
    t.regex(messageOf(answer), message)
    await api.close()
  })
}
