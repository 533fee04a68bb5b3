import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { withAwsCli } from './with-aws-cli.ts'
import { type Backup, type Backups, MISSING, newestBackup, signInAnotherRegion } from './backups-setup.ts'

type OneBackup = Readonly<{ Backup: Backup }>

test.serial(
  'the AWS CLI lists, deletes, restores, keeps and tags backups, and gets errors for bad input',
  async (t) => {
    const instance = withAwsCli(t, await startInstance(t))
    if (instance === undefined) return
    const { aws, refusal } = instance

    const { Backups: all } = await aws<Backups>('describe-backups')
    t.true(all.length >= 2, 'one at activation, and those for further HSMs')
    const times = all.map(({ CreateTimestamp }) => Date.parse(String(CreateTimestamp)) || CreateTimestamp)
    t.deepEqual(
      times,
      times.toSorted((a, b) => b - a),
    )
    const { Backups: ascending } = await aws<Backups>('describe-backups', '--sort-ascending')
    t.deepEqual(ascending, all.toReversed())
    const { Backups: none } = await aws<Backups>('describe-backups', '--filters', `backupIds=${MISSING}`)
    t.deepEqual(none, [])
    t.regex(await refusal('describe-backups', '--filters', 'colours=red'), /InvalidRequest.*colours is not supported/)

    const { BackupId, ClusterId = '' } = await newestBackup(instance)
    const id = ['--backup-id', BackupId]
    const { Backup: deleted } = await aws<OneBackup>('delete-backup', ...id)
    t.is(deleted.BackupState, 'PENDING_DELETION')
    t.truthy(deleted.DeleteTimestamp)
    t.regex(await refusal('delete-backup', ...id), /InvalidRequest.*PENDING_DELETION/)
    t.regex(await refusal('delete-backup', '--backup-id', MISSING), /ResourceNotFound/)
    const { Backup: restored } = await aws<OneBackup>('restore-backup', ...id)
    t.is(restored.BackupState, 'READY')
    t.is(restored.DeleteTimestamp, undefined)
    t.regex(await refusal('restore-backup', ...id), /InvalidRequest.*READY/)

    const { Backup: kept } = await aws<OneBackup>('modify-backup-attributes', ...id, '--never-expires')
    t.true(kept.NeverExpires)
    const never = await aws<Backups>('describe-backups', '--filters', 'neverExpires=true')
    t.deepEqual(
      never.Backups.map((backup) => backup.BackupId),
      [BackupId],
    )
    const unknown = ['--backup-id', MISSING, '--never-expires']
    t.regex(await refusal('modify-backup-attributes', ...unknown), /ResourceNotFound/)

    const copy = (region: string) => ['copy-backup-to-region', ...id, '--destination-region', region]
    type Copied = Readonly<{ DestinationBackup: Readonly<{ SourceBackup: string }> }>
    t.is((await aws<Copied>(...copy('eu-west-1'))).DestinationBackup.SourceBackup, BackupId)
    t.regex(await refusal(...copy('us-east-1')), /InvalidRequest.*in us-east-1 already/)
    t.regex(await refusal(...copy('us-gov-west-1')), /InvalidRequest.*cannot be copied/)

    const ofCluster = ['--cluster-id', ClusterId]
    const days = (value: string) => [
      'modify-cluster',
      ...ofCluster,
      '--backup-retention-policy',
      `Type=DAYS,Value=${value}`,
    ]
    type Retained = Readonly<{ Cluster: Readonly<{ BackupRetentionPolicy: unknown }> }>
    t.deepEqual((await aws<Retained>(...days('30'))).Cluster.BackupRetentionPolicy, { Type: 'DAYS', Value: '30' })
    t.regex(await refusal(...days('6')), /InvalidRequest.*between 7 and 379/)

    for (const resource of [ClusterId, BackupId]) {
      const of = ['--resource-id', resource]
      await aws('tag-resource', ...of, '--tag-list', 'Key=stage,Value=test', 'Key=team,Value=a')
      await aws('tag-resource', ...of, '--tag-list', 'Key=stage,Value=live')
      await aws('untag-resource', ...of, '--tag-key-list', 'team', 'nothing')
      t.deepEqual(await aws('list-tags', ...of), { TagList: [{ Key: 'stage', Value: 'live' }] })
      t.regex(await refusal('tag-resource', ...of, '--tag-list', 'Key=aws:x,Value=y'), /CloudHsmTagException/)
      t.regex(await refusal('untag-resource', ...of, '--tag-key-list', 'a#b'), /CloudHsmTagException/)
    }
    t.regex(await refusal('list-tags', '--resource-id', MISSING), /ResourceNotFound/)
    t.is((await newestBackup(instance)).TagList.length, 1)
  },
)

test.serial('a key signs in a cluster of another Region, restored from a copy', async (t) => {
  await signInAnotherRegion(t, await startInstance(t, { args: ['--region', 'us-east-1', '--region', 'eu-west-1'] }))
})
