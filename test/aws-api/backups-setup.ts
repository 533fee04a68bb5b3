import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import {
  CloudHSMV2Client,
  CopyBackupToRegionCommand,
  CreateClusterCommand,
  CreateHsmCommand,
  DescribeBackupsCommand,
  DescribeClustersCommand,
  paginateDescribeBackups,
} from '@aws-sdk/client-cloudhsm-v2'
import { until } from '../support/until.ts'
import { actsIn, historyOf } from '../support/audit/key-history.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import type { Instance } from '../support/instance.ts'
import { type InstanceWithAwsCli, DEFAULT_ACCOUNT, subnetsIn } from './with-aws-cli.ts'

export type Backup = Readonly<{
  BackupId: string
  BackupArn: string
  BackupState: string
  ClusterId?: string
  CreateTimestamp: number
  DeleteTimestamp?: number
  NeverExpires: boolean
  SourceBackup?: string
  SourceCluster?: string
  SourceRegion?: string
  TagList: ReadonlyArray<Readonly<{ Key: string; Value: string }>>
}>
export type Backups = Readonly<{ Backups: ReadonlyArray<Backup>; NextToken?: string }>

export const MISSING = 'backup-aaaaaaaaaaa'

export const newestBackup = async ({ aws }: InstanceWithAwsCli): Promise<Backup> => {
  const [newest] = (await aws<Backups>('describe-backups', '--filters', 'states=READY')).Backups
  if (newest === undefined) throw new Error('there is no backup')
  return newest
}

export const signInAnotherRegion = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const { ready, configure, file } = instance
  const client = (region: string): CloudHSMV2Client => {
    const credentials = { accessKeyId: DEFAULT_ACCOUNT, secretAccessKey: 'anything' }
    const created = new CloudHSMV2Client({ endpoint: ready.endpoint, region, credentials })
    t.teardown(() => created.destroy())
    return created
  }
  const [here, there] = [client('us-east-1'), client('eu-west-1')]

  const pair = [
    '--keypairgen',
    '--private',
    '--key-type',
    'EC:prime256v1',
    '--id',
    '07',
    '--label',
    'traveller',
    '--usage-sign',
  ]
  await programs.asUser(...pair)
  const publicKey = await programs.exportKey('07')
  // Deleting an HSM triggers a backup first, so the newest backup contains the key.
  const clusterId = ready.clusters[0]?.clusterId ?? ''
  const inCluster = ({ Clusters }: Awaited<ReturnType<typeof describe>>) => Clusters?.[0]?.Hsms ?? []
  const describe = (from: CloudHSMV2Client, id: string) =>
    from.send(new DescribeClustersCommand({ Filters: { clusterIds: [id] } }))
  await here.send(new CreateHsmCommand({ ClusterId: clusterId, AvailabilityZone: 'us-east-1a' }))
  await until(
    () => describe(here, clusterId),
    (answer) => inCluster(answer).filter(({ State }) => State === 'ACTIVE').length === 4,
  )
  const pages: string[] = []
  for await (const { Backups } of paginateDescribeBackups({ client: here, pageSize: 2 }, {})) {
    pages.push(...(Backups ?? []).map(({ BackupId = '' }) => BackupId))
  }
  t.is(new Set(pages).size, pages.length)
  const [newest = ''] = pages

  const copy = new CopyBackupToRegionCommand({ BackupId: newest, DestinationRegion: 'eu-west-1' })
  t.like((await here.send(copy)).DestinationBackup, {
    SourceBackup: newest,
    SourceCluster: clusterId,
    SourceRegion: 'us-east-1',
  })
  const same = new CopyBackupToRegionCommand({ BackupId: newest, DestinationRegion: 'us-east-1' })
  t.is((await t.throwsAsync(here.send(same)))?.name, 'CloudHsmInvalidRequestException')
  const { Backups } = await until(
    () => there.send(new DescribeBackupsCommand({ Filters: { sourceBackupIds: [newest] } })),
    (answer) => answer.Backups?.[0]?.BackupState === 'READY',
  )
  t.is(Backups?.[0]?.ClusterId, undefined, 'a copy belongs to no cluster')

  // Delete the original key, so that later signatures must come from the restored key.
  await programs.asUser('--delete-object', '--type', 'privkey', '--id', '07')
  const request = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SourceBackupId: Backups?.[0]?.BackupId ?? '' } as const
  const SubnetIds = [...(await subnetsIn(instance, 'eu-west-1'))]
  const { Cluster } = await there.send(new CreateClusterCommand({ ...request, SubnetIds }))
  const ClusterId = Cluster?.ClusterId ?? ''
  await until(
    () => describe(there, ClusterId),
    ({ Clusters }) => Clusters?.[0]?.State === 'ACTIVE',
  )
  for (const zone of ['eu-west-1a', 'eu-west-1b']) {
    await there.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: zone }))
  }
  await until(
    () => describe(there, ClusterId),
    (answer) => inCluster(answer).filter(({ State }) => State === 'ACTIVE').length === 2,
  )

  const configured = await configure('configure-pkcs11', '--cluster-id', ClusterId, '--region', 'eu-west-1')
  t.is(configured.status, 0, configured.text)
  await writeFile(file('message'), 'signed in Ireland')
  const sign = ['--sign', '--id', '07', '--mechanism', 'ECDSA-SHA256', '--signature-format', 'openssl']
  await programs.asUser(...sign, '--input-file', file('message'), '--output-file', file('signature'))
  const verify = ['dgst', '-sha256', '-verify', publicKey, '-signature', file('signature'), file('message')]
  t.regex(await programs.openssl(...verify), /Verified OK/)

  // The key has a single history across both clusters.
  const history = await historyOf(instance, 'traveller')
  t.deepEqual([...new Set(actsIn(history))].sort(), [' restored', 'user1 deleted', 'user1 generated', 'user1 sign'])
  const holders = history.keys.flatMap((key) =>
    key.kind === 'hsm' && key.algorithm.endsWith('private key') ? [[key.clusterId, key.hsms.length]] : [],
  )
  t.deepEqual(Object.fromEntries(holders), { [clusterId]: 0, [ClusterId]: 2 })
}
