import { writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import {
  CloudHSMV2Client,
  CopyBackupToRegionCommand,
  CreateClusterCommand,
  CreateHsmCommand,
  DescribeBackupsCommand,
  DescribeClustersCommand,
  paginateDescribeBackups,
} from '@aws-sdk/client-cloudhsm-v2'
import { longTest } from '../support/long-test.ts'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/patience.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { ADMIN, dataOf, type Product, startProduct } from '../support/product.ts'
import { type Console, DEFAULT_ACCOUNT, startConsole, subnetsIn, untilCluster } from './console.ts'

type Backup = Readonly<{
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
type Backups = Readonly<{ Backups: ReadonlyArray<Backup>; NextToken?: string }>
type OneBackup = Readonly<{ Backup: Backup }>
type Created = Readonly<{ Cluster: Readonly<{ ClusterId: string; State: string; SourceBackupId: string }> }>

const MISSING = 'backup-aaaaaaaaaaa'
const STRANGER = '111111111111'

const newestBackup = async ({ aws }: Console): Promise<Backup> => {
  const [newest] = (await aws<Backups>('describe-backups', '--filters', 'states=READY')).Backups
  if (newest === undefined) throw new Error('there is no backup')
  return newest
}

const clusterWords = async (product: Console, backup: string, mode = 'FIPS'): Promise<ReadonlyArray<string>> => {
  const subnets = await subnetsIn(product, 'us-east-1')
  const kind = ['--hsm-type', 'hsm2m.medium', '--mode', mode]
  return ['create-cluster', ...kind, '--source-backup-id', backup, '--subnet-ids', ...subnets]
}

test.serial('the AWS CLI lists, deletes, restores, keeps and tags backups, and is told what is wrong', async (t) => {
  const product = await startConsole(t)
  if (product === undefined) return
  const { aws, refusal } = product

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

  const { BackupId, ClusterId = '' } = await newestBackup(product)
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
  t.is((await newestBackup(product)).TagList.length, 1)
})

longTest.serial('a cluster from a shared backup, by resource policy and full ARN', async (t) => {
  const product = await startConsole(t)
  if (product === undefined) return
  const { aws, refusal, refusalFor, awsAs } = product
  const { BackupArn, BackupId } = await newestBackup(product)
  const of = ['--resource-arn', BackupArn]
  const subnets = (await subnetsIn(product, 'us-east-1')).map((id) => id.replace(DEFAULT_ACCOUNT, STRANGER))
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
  const { Cluster } = await awsAs(stranger)<Created>(...theirs(BackupArn))
  t.is(Cluster.SourceBackupId, BackupId)
  // What AWS RAM does not know of is not listed.
  t.deepEqual(await awsAs(stranger)('describe-backups', '--shared'), { Backups: [] })

  t.deepEqual(await aws('delete-resource-policy', ...of), { ResourceArn: BackupArn, Policy: good })
  t.regex(await refusal('delete-resource-policy', ...of), /ResourceNotFound/)
  t.regex(await refusalFor(stranger)(...theirs(BackupArn)), /CloudHsmAccessDenied/)
  await untilCluster(awsAs(stranger), Cluster.ClusterId, ({ State }) => State === 'ACTIVE')
})

longTest.serial(
  'a cluster from a backup is ACTIVE without HSMs; an HSM brings its users, and brings them again',
  async (t) => {
    const product = await startConsole(t)
    if (product === undefined) return
    const { aws, refusal, cloudhsmCli, configure } = product
    const { BackupId, ClusterId: origin = '' } = await newestBackup(product)
    t.regex(await refusal(...(await clusterWords(product, MISSING))), /ResourceNotFound/)
    t.regex(await refusal(...(await clusterWords(product, BackupId, 'NON_FIPS'))), /InvalidRequest.*cannot be restored/)

    const { Cluster } = await aws<Created>(...(await clusterWords(product, BackupId)))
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
    t.deepEqual(await usernames(), ['admin', 'app_user', 'user1'])

    // The last HSM goes, and the next one comes from the backup that was made of it.
    const made = await cloudhsmCli(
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
    t.is(made.status, 0, made.text)
    const { Hsms } = await untilCluster(aws, Cluster.ClusterId, ({ State }) => State === 'ACTIVE')
    await aws('delete-hsm', ...ofCluster, '--hsm-id', Hsms[0]?.HsmId ?? '')
    const emptied = await untilCluster(aws, Cluster.ClusterId, (cluster) => cluster.Hsms.length === 0)
    t.is(emptied.State, 'ACTIVE')
    await addHsm()
    t.deepEqual(await usernames(), ['admin', 'app_user', 'late', 'user1'])
  },
)

longTest.serial('retention is seen at work in a minute: daily backups, pending deletion, and gone', async (t) => {
  const product = await startConsole(t, '--backup-day', '300ms')
  if (product === undefined) return
  const { aws } = product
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

const signInAnotherRegion = async (t: ExecutionContext, product: Product): Promise<void> => {
  const programs = systemPrograms(t, product, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const { ready, configure, file } = product
  const client = (region: string): CloudHSMV2Client => {
    const credentials = { accessKeyId: DEFAULT_ACCOUNT, secretAccessKey: 'anything' }
    const made = new CloudHSMV2Client({ endpoint: ready.endpoint, region, credentials })
    t.teardown(() => made.destroy())
    return made
  }
  const [here, there] = [client('us-east-1'), client('eu-west-1')]

  const pair = ['--keypairgen', '--key-type', 'EC:prime256v1', '--id', '07', '--label', 'traveller', '--usage-sign']
  await programs.asUser(...pair)
  const publicKey = await programs.exportKey('07')
  // An HSM that is deleted is backed up before: the newest backup has the key.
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

  // What signs later is the restored key: the one that it is a copy of is no more.
  await programs.asUser('--delete-object', '--type', 'privkey', '--id', '07')
  const request = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SourceBackupId: Backups?.[0]?.BackupId ?? '' }
  const SubnetIds = [...(await subnetsIn(product, 'eu-west-1'))]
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
}

test.serial('a key signs in a cluster of another Region, restored from a copy', async (t) => {
  await signInAnotherRegion(t, await startProduct(t, '--region', 'eu-west-1'))
})

longTest.serial('so it does where the services are processes over NATS', async (t) => {
  const product = await startOverNats(t, '--region', 'eu-west-1')
  if (product !== undefined) await signInAnotherRegion(t, product)
})
