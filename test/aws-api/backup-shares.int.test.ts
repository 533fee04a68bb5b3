import test from 'ava'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { startInstance } from '../support/instance.ts'
import { withAwsCli, subnetsIn } from './with-aws-cli.ts'

const STRANGER = { account: '111111111111' }

type Backups = Readonly<{ Backups: ReadonlyArray<Readonly<{ BackupId: string; BackupArn: string }>> }>
type CreateClusterResponse = Readonly<{ Cluster: Readonly<{ SourceBackupId: string }> }>

test('another account can list a backup that AWS RAM shares, and create a cluster from it', async (t) => {
  const instance = withAwsCli(t, await startInstance(t))
  const command = requireTool(t, 'aws')
  if (instance === undefined || command === undefined) return
  const { aws, awsAs, refusalFor, env } = instance
  const ram = (...args: ReadonlyArray<string>) => run(command, ['--output', 'json', 'ram', ...args], { env })
  const [backup] = (await aws<Backups>('describe-backups')).Backups
  const share = ['create-resource-share', '--name', 'backups', '--principals', STRANGER.account, '--resource-arns']

  const subnets = (await subnetsIn(instance, 'us-east-1')).map((id) => id.replace('000000000000', STRANGER.account))
  const kind = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS', '--subnet-ids', ...subnets]
  const create = [...kind, '--source-backup-id', backup?.BackupArn ?? '']
  t.notRegex(await refusalFor(STRANGER)(...create), /^accepted/)

  const foreign = await ram(...share, 'arn:aws:cloudhsm:us-east-1:000000000000:backup/backup-aaaaaaaaaaa')
  t.regex(foreign.stderr, /\(UnknownResourceException\)/)
  const shared = await ram(...share, backup?.BackupArn ?? '')
  t.is(shared.status, 0, shared.text)

  const listed = await awsAs(STRANGER)<Backups>('describe-backups', '--shared')
  t.deepEqual(
    listed.Backups.map(({ BackupId }) => BackupId),
    [backup?.BackupId ?? ''],
  )
  const { Cluster } = await awsAs(STRANGER)<CreateClusterResponse>(...create)
  t.is(Cluster.SourceBackupId, backup?.BackupId ?? '')
})
