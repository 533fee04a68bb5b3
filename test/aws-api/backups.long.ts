import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { ADMIN, dataOf, startInstance } from '../support/instance.ts'
import { type InstanceWithAwsCli, DEFAULT_ACCOUNT, withAwsCli, subnetsIn, untilCluster } from './with-aws-cli.ts'
import { type Backups, MISSING, newestBackup, signInAnotherRegion } from './backups-setup.ts'

type CreateClusterResponse = Readonly<{
  Cluster: Readonly<{ ClusterId: string; State: string; SourceBackupId: string }>
}>

const STRANGER = '111111111111'

const clusterArguments = async (
  instance: InstanceWithAwsCli,
  backup: string,
  mode = 'FIPS',
): Promise<ReadonlyArray<string>> => {
  const subnets = await subnetsIn(instance, 'us-east-1')
  const kind = ['--hsm-type', 'hsm2m.medium', '--mode', mode]
  return ['create-cluster', ...kind, '--source-backup-id', backup, '--subnet-ids', ...subnets]
}

test.serial('another account creates a cluster from a backup that a resource policy shares', async (t) => {
  const instance = withAwsCli(t, await startInstance(t))
  if (instance === undefined) return
  const { aws, refusal, refusalFor, awsAs } = instance
  const { BackupArn, BackupId } = await newestBackup(instance)
  const of = ['--resource-arn', BackupArn]
  const subnets = (await subnetsIn(instance, 'us-east-1')).map((id) => id.replace(DEFAULT_ACCOUNT, STRANGER))
  const kind = ['--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--subnet-ids', ...subnets]
  const theirs = (backup: string) => ['create-cluster', ...kind, '--source-backup-id', backup]
  const stranger = { account: STRANGER }
  t.regex(await refusalFor(stranger)(...theirs(BackupArn)), /CloudHsmAccessDenied/)

  const statement = { Effect: 'Allow', Principal: { AWS: STRANGER }, Resource: BackupArn }
  const policy = (Action: string) => JSON.stringify({ Version: '2012-10-17', Statement: [{ ...statement, Action }] })
  const good = policy('cloudhsm:CreateCluster')
  t.regex(await refusal('put-resource-policy', ...of, '--policy', policy('cloudhsm:DeleteBackup')), /cannot be granted/)
  t.deepEqual(await aws('put-resource-policy', ...of, '--policy', good), { ResourceArn: BackupArn, Policy: good })
  t.deepEqual(await aws('get-resource-policy', ...of), { Policy: good })
  t.regex(await refusalFor(stranger)('get-resource-policy', ...of), /CloudHsmAccessDenied/)

  t.regex(await refusalFor(stranger)(...theirs(BackupId)), /ResourceNotFound/)
  const { Cluster } = await awsAs(stranger)<CreateClusterResponse>(...theirs(BackupArn))
  t.is(Cluster.SourceBackupId, BackupId)
  // Only backups that are shared through AWS RAM are listed as shared.
  t.deepEqual(await awsAs(stranger)('describe-backups', '--shared'), { Backups: [] })

  t.deepEqual(await aws('delete-resource-policy', ...of), { ResourceArn: BackupArn, Policy: good })
  t.regex(await refusal('delete-resource-policy', ...of), /ResourceNotFound/)
  t.regex(await refusalFor(stranger)(...theirs(BackupArn)), /CloudHsmAccessDenied/)
  await untilCluster(awsAs(stranger), Cluster.ClusterId, ({ State }) => State === 'ACTIVE')
})

test.serial('a restored cluster is ACTIVE without HSMs, and each first HSM gets the users from a backup', async (t) => {
  const instance = withAwsCli(t, await startInstance(t))
  if (instance === undefined) return
  const { aws, refusal, cloudhsmCli, configure } = instance
  const { BackupId, ClusterId: origin = '' } = await newestBackup(instance)
  t.regex(await refusal(...(await clusterArguments(instance, MISSING))), /ResourceNotFound/)
  t.regex(
    await refusal(...(await clusterArguments(instance, BackupId, 'NON_FIPS'))),
    /InvalidRequest.*cannot be restored/,
  )

  const { Cluster } = await aws<CreateClusterResponse>(...(await clusterArguments(instance, BackupId)))
  t.like(Cluster, { State: 'CREATE_IN_PROGRESS', SourceBackupId: BackupId })
  const active = await untilCluster(aws, Cluster.ClusterId, ({ State }) => State === 'ACTIVE')
  const source = await untilCluster(aws, origin, () => true)
  t.deepEqual(active.Hsms, [])
  t.deepEqual(active.Certificates, source.Certificates)

  const ofCluster = ['--cluster-id', Cluster.ClusterId]
  const addHsm = async (): Promise<void> => {
    await aws('create-hsm', ...ofCluster, '--availability-zone', 'us-east-1b')
    await untilCluster(aws, Cluster.ClusterId, ({ Hsms }) => Hsms[0]?.State === 'ACTIVE')
    t.is((await configure('configure-cli', ...ofCluster)).status, 0)
  }
  const usernames = async (): Promise<ReadonlyArray<string>> => {
    const listed = await cloudhsmCli(undefined, 'user', 'list')
    return dataOf<Readonly<{ users: ReadonlyArray<Readonly<{ username: string }>> }>>(listed).users.map(
      ({ username }) => username,
    )
  }
  await addHsm()
  t.deepEqual(await usernames(), ['admin', 'user1', 'app_user'])

  // After the last HSM is deleted, the next HSM is restored from the backup that the deletion triggered.
  const created = await cloudhsmCli(
    ADMIN,
    'user',
    'create',
    '--username',
    'late',
    '--role',
    'admin',
    '--password',
    'password2',
  )
  t.is(created.status, 0, created.text)
  const { Hsms } = await untilCluster(aws, Cluster.ClusterId, ({ State }) => State === 'ACTIVE')
  await aws('delete-hsm', ...ofCluster, '--hsm-id', Hsms[0]?.HsmId ?? '')
  const emptied = await untilCluster(aws, Cluster.ClusterId, (cluster) => cluster.Hsms.length === 0)
  t.is(emptied.State, 'ACTIVE')
  await addHsm()
  t.deepEqual(await usernames(), ['admin', 'late', 'user1', 'app_user'])
})

test.serial('with --backup-day, backups are taken daily and deleted when their retention ends', async (t) => {
  const instance = withAwsCli(t, await startInstance(t, { args: ['--backup-day', '300ms'] }))
  if (instance === undefined) return
  const { aws } = instance
  const { Backups: before } = await aws<Backups>('describe-backups', '--sort-ascending')
  const [first] = before
  const id = first?.BackupId ?? ''
  const policy = ['--backup-retention-policy', 'Type=DAYS,Value=7']
  await aws('modify-cluster', '--cluster-id', first?.ClusterId ?? '', ...policy)
  const seen = new Set<string>()
  const { Backups: after } = await until(
    async () => {
      const listed = await aws<Backups>('describe-backups')
      seen.add(listed.Backups.find(({ BackupId }) => BackupId === id)?.BackupState ?? 'gone')
      return listed
    },
    () => seen.has('DELETED'),
  )
  t.true(after.length > before.length, 'a backup a day')
  t.is(after[0]?.BackupState, 'READY')
})

test.serial('over NATS, a key signs in a cluster of another Region, restored from a copy', async (t) => {
  const instance = await startOverNats(t, '--region', 'us-east-1', '--region', 'eu-west-1')
  if (instance !== undefined) await signInAnotherRegion(t, instance)
})
