import { type InstanceWithAwsCli, subnetsIn, untilCluster } from '../aws-api/with-aws-cli.ts'
import type { CliLogin, Instance } from '../support/instance.ts'

type Backups = Readonly<{ Backups: ReadonlyArray<Readonly<{ BackupId: string }>> }>

export const onBoth = (as: CliLogin): CliLogin => ({ ...as, there: as })

/** Clones a cluster as hsm2m.medium with two HSMs, and configures the client for both clusters. */
export const makeClone = async (
  instance: Instance & Pick<InstanceWithAwsCli, 'aws'>,
  source = instance.ready.clusters[0]?.clusterId ?? '',
  backupId?: string,
): Promise<readonly [source: string, clone: string]> => {
  const { aws, configure } = instance
  const { Backups } = await aws<Backups>('describe-backups', '--filters', 'states=READY')
  const subnets = await subnetsIn(instance, 'us-east-1')
  const kind = [
    '--hsm-type',
    'hsm2m.medium',
    '--mode',
    'FIPS',
    '--source-backup-id',
    backupId ?? Backups[0]?.BackupId ?? '',
  ]
  const created = await aws<Readonly<{ Cluster: Readonly<{ ClusterId: string }> }>>(
    'create-cluster',
    ...kind,
    '--subnet-ids',
    ...subnets,
  )
  const clone = created.Cluster.ClusterId
  await untilCluster(aws, clone, ({ State }) => State === 'ACTIVE')
  for (const zone of ['us-east-1a', 'us-east-1b']) {
    await aws('create-hsm', '--cluster-id', clone, '--availability-zone', zone)
  }
  await untilCluster(aws, clone, ({ Hsms }) => Hsms.filter(({ State }) => State === 'ACTIVE').length === 2)
  const ca = ['--hsm-ca-cert', `${instance.data}/clusters/${source}/customerCA.crt`]
  await configure('configure-cli', '--cluster-id', source, ...ca)
  await configure('configure-cli', 'add-cluster', '--cluster-id', clone, ...ca)
  return [source, clone]
}
