import { cp, readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { levelDisk } from '@hsmlab/adapter-leveldb'
import { REGION_LOGS } from '@hsmlab/region/services'
import { type Home, makeHome, startInstance, up, upOnWarmHost, USER1 } from '../support/instance.ts'
import { clientsAt } from './clients.ts'
import { servesOrExplains, withoutRecord } from './controller-gaps.ts'
import { alterRecord, valuesOf } from './damage-oracle.ts'
import { right } from './fixture.ts'

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.toReversed()) await end()
})

/** A stopped instance. In S3's log, records 0 and 1 create the buckets `orders` and `drafts`, and 2 to 4 their objects. */
let undamaged: Home
let KeyId: string
test.before(async () => {
  const instance = await startInstance({ teardown: (end) => void ends.push(end) }, { permanent: true })
  const { kms, s3, ec2 } = clientsAt(instance)
  KeyId = (await kms.createKey({})).KeyMetadata!.KeyId!
  for (const Bucket of ['orders', 'drafts']) await s3.createBucket({ Bucket })
  await s3.putObject({ Bucket: 'orders', Key: 'a', Body: 'first', ServerSideEncryption: 'aws:kms', SSEKMSKeyId: KeyId })
  await s3.putObject({ Bucket: 'drafts', Key: 'b', Body: 'second' })
  await s3.putObject({ Bucket: 'orders', Key: 'c', Body: 'third' })
  await ec2('CreateVolume', { AvailabilityZone: 'us-east-1a', Size: '1' })
  await instance.stop()
  undamaged = instance
})

const copyOfIntact = async (t: ExecutionContext): Promise<Home> => {
  const home = await makeHome(t)
  await cp(undamaged.data, home.data, { recursive: true })
  return home
}

const flipBit = async ({ data }: Home, log: string, position: number): Promise<void> => {
  // Opening moves the records into a table file, from which LevelDB returns them even if they are corrupted.
  right(await right(await levelDisk(join(data, log)).open(false)).close())
  await alterRecord(join(data, log), position)
}

const filesBelow = async (folder: string): Promise<number> =>
  (await readdir(folder, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile()).length

const listsKeys = async (home: Home): Promise<boolean> => (await home.cloudhsmCli(USER1, 'key', 'list')).status === 0

test.serial('a flipped bit stops only S3, and repair keeps its intact records', async (t) => {
  const home = await copyOfIntact(t)
  await flipBit(home, 's3', 1)
  const damaged = await up(t, home)
  const before = clientsAt(damaged)
  await t.throwsAsync(before.read('a'), { name: 'ServiceUnavailable', message: /S3 is stopped.*hsmlab repair s3/ })
  t.truthy((await before.kms.generateDataKey({ KeyId, KeySpec: 'AES_256' })).Plaintext)
  t.true(await listsKeys(home))
  t.like(await before.health(), { status: 'ready', problems: [{ log: 's3', kind: 'damaged' }] })
  t.regex((await home.hsmlab('status')).text, /S3 is stopped\. The log of s3 is damaged: record 1 was altered/)

  t.regex((await home.hsmlab('repair', 's3', '--yes')).text, /Stop it first.*--stop/)
  const asked = await home.hsmlab('repair', 's3', '--stop')
  t.regex(asked.text, /Lost: 1 record, and 1 record that .* Kept: 3\.\n.*\nNothing was changed\. Add --yes/)
  const { repaired } = await home.asked<{ repaired: Array<{ keptIn: string }> }>('repair', '--stop', '--yes')
  t.like(repaired, [{ log: 's3', lost: 1, dropped: 1, kept: 3 }])

  const after = clientsAt(await upOnWarmHost(t, home))
  t.deepEqual([await after.read('a'), await after.read('c')], ['first', 'third'])
  await t.throwsAsync(after.read('b', 'drafts'), { name: 'NoSuchBucket' })
  t.is(await filesBelow(join(repaired[0]!.keptIn, 'objects')), 3)
  t.is((await after.health()).problems, undefined)
  t.regex((await home.hsmlab('status')).text, /The log of s3 was repaired at/)
  const verified = await home.hsmlab('audit', 'verify')
  t.is(verified.status, 4)
  t.regex(verified.text, /The log of s3 was repaired at/)
  t.regex(verified.text, /^s3 {2}3 records: unaltered since its repair$/m)
})

test.serial(
  'the controller restores a damaged record from its copy, and status reports a record that both copies lost',
  async (t) => {
    const records = await valuesOf(join(undamaged.data, 'controller'))
    const position = records.findIndex((record) => record.includes('ClusterInitializationStarted'))
    const home = await copyOfIntact(t)
    await flipBit(home, 'controller', position)
    t.regex((await home.hsmlab('repair', '--yes')).text, /^Repaired controller\. No record is lost/)
    t.is(await servesOrExplains(t, home), undefined)
    const message = await servesOrExplains(t, await withoutRecord(t, home, records[position]!))
    t.regex(message ?? '', /has lost the certificate of cluster-\w+, so no program can use that cluster/)
  },
)

test.serial('repair --reset empties one service, and the others keep their data', async (t) => {
  const home = await copyOfIntact(t)
  t.regex((await home.hsmlab('repair')).text, /^No log is damaged/)
  t.regex((await home.hsmlab('repair', 'S4')).text, /no log of S4\. Choose one of: controller, kms, s3/)
  t.regex((await home.hsmlab('repair', '--reset')).text, /needs one of these services: kms, s3/)
  t.regex((await home.hsmlab('repair', 'controller', '--reset')).text, /To start over: hsmlab reset/)
  await rm(join(home.data, 's3'), { recursive: true })
  t.regex((await home.hsmlab('repair', 's3', '--reset', '--yes')).text, /^Reset s3/)
  t.regex((await home.hsmlab('repair', 'cloudtrail', '--reset', '--yes')).text, /^Reset cloudtrail/)
  const { s3, kms } = clientsAt(await upOnWarmHost(t, home))
  t.deepEqual((await s3.listBuckets({})).Buckets ?? [], [])
  t.like(await kms.describeKey({ KeyId }), { KeyMetadata: { Enabled: true } })
  t.like((await home.status()).logRepairs, [
    { log: 's3', isReset: true },
    { log: 'cloudtrail', isReset: true },
  ])
})

test.serial('tagging networks and reading other objects still work while EBS and KMS are stopped', async (t) => {
  const home = await copyOfIntact(t)
  for (const log of ['ebs', 'kms']) await flipBit(home, log, 0)
  await writeFile(home.file('fixtures.yaml'), 'kms:\n  - id: 1234abcd-12ab-34cd-56ef-1234567890ab\n')
  const { ec2, read } = clientsAt(await upOnWarmHost(t, home, '--fixtures', home.file('fixtures.yaml')))
  const [, vpcId = ''] = /<vpcId>([^<]+)/.exec(await ec2('DescribeVpcs', {})) ?? []
  await ec2('CreateTags', { 'ResourceId.1': vpcId, 'Tag.1.Key': 'a', 'Tag.1.Value': 'b' })
  await t.throwsAsync(ec2('DescribeVolumes', {}), { message: /EBS is stopped/ })
  t.is(await read('c'), 'third')
  await t.throwsAsync(read('a'), { message: /KMS is stopped/ })
  t.regex((await home.hsmlab('clock', 'forward', '1d', '--yes')).text, /KMS is stopped/)
})

test.serial('hsmlab starts when every log has lost its head file, and one repair restores all services', async (t) => {
  const home = await copyOfIntact(t)
  const logs = ['controller', ...REGION_LOGS]
  for (const log of logs) await rm(join(home.data, log, 'head'))
  const damaged = await up(t, home)
  t.deepEqual(
    (await home.status()).logProblems?.map(({ log, kind }) => `${log} ${kind}`),
    logs.map((log) => `${log} damaged`),
  )
  t.is((await clientsAt(damaged).health()).status, 'not ready')
  t.regex((await home.hsmlab('audit', 'verify')).text, /^controller {2}NOT INTACT$/m)
  const repaired = await home.hsmlab('repair', '--stop', '--yes')
  t.is(repaired.status, 0, repaired.text)
  const after = clientsAt(await upOnWarmHost(t, home))
  t.is(await after.read('a'), 'first')
  t.true(await listsKeys(home))
  t.is((await home.status()).logProblems, undefined)
  t.is((await home.hsmlab('replay', '--verify')).status, 0)
})

test.serial(
  "an unreadable backup store stops only the controller, and is repaired with the controller's log",
  async (t) => {
    const home = await copyOfIntact(t)
    await writeFile(join(home.data, 'controller/backups/log/CURRENT'), 'damaged')
    t.is(await clientsAt(await up(t, home)).read('a'), 'first')
    t.regex((await home.hsmlab('status')).text, /The controller is stopped\. The store of its backups is damaged/)
    t.regex((await home.hsmlab('repair', '--stop', '--yes')).text, /^Repaired controller\. No record is lost/)
    await upOnWarmHost(t, home)
    t.true(await listsKeys(home))
  },
)

test.serial('status lists the backups that are missing from the backup store', async (t) => {
  const home = await copyOfIntact(t)
  await rm(join(home.data, 'controller/backups'), { recursive: true })
  await upOnWarmHost(t, home)
  t.regex((await home.hsmlab('status')).text, /These backups are damaged or missing on the disk.*: backup-\w+/)
})
