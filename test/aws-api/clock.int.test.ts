import { CreateKeyCommand, DescribeKeyCommand, KMSClient, ScheduleKeyDeletionCommand } from '@aws-sdk/client-kms'
import test from 'ava'
import { up, startInstance } from '../support/instance.ts'
import { type InstanceWithAwsCli, withAwsCli } from './with-aws-cli.ts'
import { type Clock, DAY_MILLIS, type Forward, isInOrder } from './clock-setup.ts'

type Backup = Readonly<{ BackupId: string; BackupState: string; CreateTimestamp: string | number }>
type Backups = Readonly<{ Backups: ReadonlyArray<Backup> }>
type Clusters = Readonly<{ Clusters: ReadonlyArray<Readonly<{ ClusterId: string }>> }>

/** Depending on its version, the AWS CLI prints epoch seconds or a date. */
const millisOf = (time: string | number): number => (typeof time === 'number' ? time * 1000 : Date.parse(time))

const keepSevenDays = async ({ aws }: InstanceWithAwsCli): Promise<void> => {
  const { Clusters } = await aws<Clusters>('describe-clusters')
  const policy = ['--backup-retention-policy', 'Type=DAYS,Value=7']
  for (const { ClusterId } of Clusters) await aws('modify-cluster', '--cluster-id', ClusterId, ...policy)
}

/** Creates a KMS key that is scheduled for deletion in seven days. */
const dyingKey = async ({ ready }: InstanceWithAwsCli) => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const kms = new KMSClient({ endpoint: ready.endpoint, region: 'us-east-1', credentials })
  const { KeyMetadata } = await kms.send(new CreateKeyCommand({}))
  const arn = KeyMetadata?.Arn ?? ''
  await kms.send(new ScheduleKeyDeletionCommand({ KeyId: arn, PendingWindowInDays: 7 }))
  return { arn, describe: () => kms.send(new DescribeKeyCommand({ KeyId: arn })) }
}

test('moving the clock by eight days expires backups and deletes a KMS key, and a restart preserves this', async (t) => {
  const instance = withAwsCli(t, await startInstance(t, { permanent: true }))
  if (instance === undefined) return
  const { aws, asked } = instance
  await keepSevenDays(instance)
  const { Backups: before } = await aws<Backups>('describe-backups')

  const key = await dyingKey(instance)

  // A backup is due a day after the end of the previous one, so the eighth can be seconds late.
  const hours = 8 * 24 + 1
  const { now, aheadMillis, isComplete, work } = await asked<Forward>('clock', 'forward', `${hours}h`, '--yes')
  t.true(isComplete)
  t.is(Math.round((24 * aheadMillis) / DAY_MILLIS), hours)
  isInOrder(t, work)
  t.is(work.filter(({ text }) => text.includes('was backed up')).length, 8)

  t.true(work.some(({ text }) => text === `${key.arn} was deleted.`))
  await t.throwsAsync(key.describe, { name: 'NotFoundException' })

  const { Backups: after } = await aws<Backups>('describe-backups')
  for (const { BackupId } of before) {
    t.is(after.find((backup) => backup.BackupId === BackupId)?.BackupState, 'PENDING_DELETION', BackupId)
    t.true(work.some(({ text }) => text.startsWith(`The retention of ${BackupId}`)))
  }
  const [newest] = after
  t.true(millisOf(newest?.CreateTimestamp ?? 0) > Date.now() + 7 * DAY_MILLIS)

  await instance.stop()
  await up(t, instance)
  const again = await asked<Clock>('clock')
  t.true(again.now > now, `${again.now} after ${now}`)
  t.true((await asked<Readonly<{ same: boolean }>>('replay', '--verify')).same)
})
