/** Compares what the audit says about backups with what a restore of each backup gives. */
import test from 'ava'
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import type { UserHistory } from '@hsmlab/audit'
import { DEFAULT_ACCOUNT, subnetsIn } from '../aws-api/with-aws-cli.ts'
import { historyOf } from '../support/audit/key-history.ts'
import { type Instance, type Owner, startInstance, USER1 } from '../support/instance.ts'
import { until } from '../support/until.ts'
import { cliOf, findingNamed, namesOf, reportOf } from './findings-setup.ts'

const [HOME, ABROAD] = ['us-east-1', 'eu-west-1']
const GUEST = '111122223333'
const OPTIONS = { args: ['--region', HOME, '--region', ABROAD, '--no-key-availability-check'] }

const apiOf = (t: Owner, instance: Instance, region = HOME) => {
  const credentials = { accessKeyId: DEFAULT_ACCOUNT, secretAccessKey: 'anything' }
  const api = new CloudHSMV2({ endpoint: instance.ready.endpoint, region, credentials })
  t.teardown(() => api.destroy())
  const backups = async () =>
    (await api.describeBackups({ Filters: { states: ['READY', 'PENDING_DELETION'] } })).Backups ?? []
  const untilActive = (id: string, hsms: number) =>
    until(
      async () => (await api.describeClusters({ Filters: { clusterIds: [id] } })).Clusters?.[0],
      (cluster) =>
        cluster?.State === 'ACTIVE' &&
        cluster.Hsms?.length === hsms &&
        cluster.Hsms.every(({ State }) => State === 'ACTIVE'),
    )
  /** Runs `cloudhsm-cli` in a clone, and deletes the clone. */
  const inClone = async (SourceBackupId: string | undefined, line: string): Promise<string> => {
    const SubnetIds = [...(await subnetsIn(instance, region))]
    const { Cluster } = await api.createCluster({ HsmType: 'hsm2m.medium', Mode: 'FIPS', SourceBackupId, SubnetIds })
    const ClusterId = Cluster?.ClusterId ?? ''
    await untilActive(ClusterId, 0)
    const { Hsm } = await api.createHsm({ ClusterId, AvailabilityZone: `${region}a` })
    await untilActive(ClusterId, 1)
    await instance.configure('configure-cli', '--cluster-id', ClusterId, '--region', region)
    const { status, text } = await instance.cloudhsmCli(USER1, ...line.split(' '))
    // The cluster's first backups are older than user1.
    if (status !== 0 && !text.includes("user with this name doesn't exist")) throw new Error(text)
    await api.deleteHsm({ ClusterId, HsmId: Hsm?.HsmId })
    await untilActive(ClusterId, 0)
    await api.deleteCluster({ ClusterId })
    return text
  }
  return { api, backups, inClone }
}

const generate = (label: string): string => `key generate-symmetric aes --key-length-bytes 32 --label ${label}`

const backupsWith = async (instance: Instance, label: string) =>
  (await historyOf(instance, label)).custody?.backups ?? []

test.serial('the audit lists exactly the backups from which a key returns, until they are gone', async (t) => {
  const instance = await startInstance(t, OPTIONS)
  const [here, there] = [apiOf(t, instance), apiOf(t, instance, ABROAD)]
  const cli = cliOf(t, instance)
  const forward = async (time: string) => t.is((await instance.hsmlab('clock', 'forward', time)).status, 0)
  await cli(USER1, generate('deleted'))
  await forward('1d')
  const [{ BackupId, ClusterId } = { BackupId: '' }] = await here.backups()
  await here.api.copyBackupToRegion({ BackupId, DestinationRegion: ABROAD })
  await here.api.modifyCluster({ ClusterId, BackupRetentionPolicy: { Type: 'DAYS', Value: '7' } })
  await cli(USER1, 'key delete --filter attr.label=deleted')
  await cli(USER1, generate('kept'))
  await forward('1d')
  await cli(USER1, generate('new'))

  const labels = ['deleted', 'kept', 'new']
  const claimed: string[] = []
  for (const label of labels)
    claimed.push(...(await backupsWith(instance, label)).map(({ backupId }) => `${label} ${backupId}`))
  const [expiring, copy] = await backupsWith(instance, 'deleted')
  const found: string[] = []
  for (const { backups, inClone } of [here, there]) {
    for (const { BackupId: id } of await backups()) {
      const keys = await inClone(id, 'key list')
      found.push(...labels.filter((label) => keys.includes(`"${label}"`)).map((label) => `${label} ${id}`))
    }
  }
  t.deepEqual(claimed.sort(), found.sort())
  t.is(found.length, 3)
  t.like(copy, { region: ABROAD, keptAs: 'copy' })

  const described = async () => (await here.backups()).find((each) => each.BackupId === BackupId)
  await forward('12d')
  const differenceMillis = Number((await described())?.DeleteTimestamp) - (expiring?.untilMicros ?? 0) / 1000
  t.true(Math.abs(differenceMillis) < 600_000, `${differenceMillis}`)
  await forward('3d')
  t.is(await described(), undefined)
  const left = (await backupsWith(instance, 'deleted')).map(({ backupId }) => backupId)
  t.deepEqual([left.includes(BackupId ?? ''), left.includes(copy?.backupId ?? '')], [false, true])
})

test.serial('an export outlasts its clone, and a shared backup is a finding that names the account', async (t) => {
  const instance = await startInstance(t, OPTIONS)
  const { api, backups, inClone } = apiOf(t, instance)
  await cliOf(t, instance)(USER1, generate('payroll'))
  await cliOf(t, instance)(USER1, `${generate('kek')} --attributes wrap=true`)
  await instance.hsmlab('clock', 'forward', '1d')
  const [{ BackupId, BackupArn: ResourceArn } = { BackupId: '' }] = await backups()
  await inClone(BackupId, 'key wrap aes-no-pad --payload-filter attr.label=payroll --wrapping-filter attr.label=kek')
  const Statement = {
    Effect: 'Allow',
    Principal: { AWS: GUEST },
    Action: 'cloudhsm:CreateCluster',
    Resource: ResourceArn,
  }
  await api.putResourcePolicy({ ResourceArn, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) })

  const report = await reportOf(instance)
  t.deepEqual(namesOf(report, /exported|unused|shared/), ['exported-key/payroll', `shared-backup/${GUEST}`])
  const { lines } = await instance.asked<UserHistory>('audit', 'user', DEFAULT_ACCOUNT)
  const lineOf = (call: string) => lines.findLast(({ what }) => what === call)
  t.regex(lineOf('PutResourcePolicy')?.detail ?? '', new RegExp(`${BackupId} for .*${GUEST}`))
  t.like(findingNamed(report, `shared-backup/${GUEST}`).evidence, [
    { reference: lineOf('PutResourcePolicy')?.reference },
  ])
  t.regex(lineOf('CreateCluster')?.detail ?? '', new RegExp(`^cluster-\\w+ from ${BackupId}$`))
  t.regex(lineOf('DeleteHsm')?.detail ?? '', /^cluster-\w+ hsm-\w+$/)
  const { text } = await instance.hsmlab('audit', 'key', 'payroll')
  t.regex(text, /outside +user1 +wrapped under 0x\w+ "kek" in cluster-/)
  t.regex(text, new RegExp(`${BackupId} .*account ${GUEST}`))
  t.notRegex(text, /erased/)
})
