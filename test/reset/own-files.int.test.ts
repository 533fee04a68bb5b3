import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, readlink, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { databaseTools, untilStatus } from '../databases/database-tools.ts'
import { clientsAt } from '../event-log/clients.ts'
import { unpacked, USERS } from '../released/data-folder-setup.ts'
import { makeKey, succeeds } from '../support/cluster.ts'
import { freePorts } from '../support/free-ports.ts'
import { type Home, type Instance, makeHome, startInstance, up } from '../support/instance.ts'
import { labelsOf } from '../support/nats-services.ts'
import { resetsCompletely } from '../support/reset-completely.ts'
import { hasTools, requireTool } from '../support/tools.ts'

for (const release of [...Object.keys(USERS), '0.6.0-eu-west-1']) {
  test.serial(`the data folder of ${release} resets completely`, async (t) => {
    if (hasTools(t, 'tar')) await resetsCompletely(t, await unpacked(t, release))
  })
}

test.serial("Compose's data folder of 0.2.0 resets completely, except for its NATS certificates", async (t) => {
  if (!hasTools(t, 'tar')) return
  const [archive, home] = [await unpacked(t, 'compose-0.2.0'), await makeHome(t)]
  await rename(join(archive.data, '.hsmlab-compose'), home.data)
  t.like(await home.asked('reset', '--yes'), { kept: ['nats'] })
  t.deepEqual((await readdir(home.data)).toSorted(), ['.gitignore', 'nats'])
})

const useServices = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const { s3, ec2, kms } = clientsAt(instance)
  await kms.createKey({})
  await s3.createBucket({ Bucket: 'orders' })
  await s3.putObject({ Bucket: 'orders', Key: 'a', Body: 'first' })
  await ec2('CreateVolume', { AvailabilityZone: 'us-east-1a', Size: '1', Encrypted: 'true' })
  await makeKey(t, instance, 'first')
  await instance.configure('configure-cli', '--disable-key-availability-check')
  await succeeds(t, instance, 'audit', 'checkpoint')
}

test.serial(
  'a folder on which every service was used, and that was repaired and killed, resets completely',
  async (t) => {
    const tools = databaseTools(t)
    if (tools === undefined) return
    const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
    await useServices(t, instance)
    const rds = (...args: string[]) => tools.awsAt(instance)('rds', ...args, '--db-instance-identifier', 'shop')
    const login = ['--master-username', 'owner', '--master-user-password', 'pass-word-1']
    const size = ['--db-instance-class', 'db.t4g.micro', '--allocated-storage', '20']
    await rds(
      'create-db-instance',
      '--engine',
      'postgres',
      '--port',
      String((await freePorts(1))[0]),
      ...size,
      ...login,
    )
    await untilStatus(() => rds('describe-db-instances', '--query', 'DBInstances[0].DBInstanceStatus'), 'available')
    await rds('create-db-snapshot', '--db-snapshot-identifier', 'copy')
    await untilStatus(() => rds('describe-db-snapshots', '--query', 'DBSnapshots[-1].Status'), 'available')
    await succeeds(t, instance, 'checkpoint')
    await succeeds(t, instance, 'reset', '--to-checkpoint')
    for (const log of ['s3', 'ebs', 'databases'])
      await succeeds(t, instance, 'repair', log, '--reset', '--stop', '--yes')
    const again = await up(t, instance, '--allow-reset')
    await succeeds(t, instance, 'checkpoint')
    await again.kill()
    await resetsCompletely(t, instance)
  },
)

test.serial('a folder of an instance with its own NATS server resets completely', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const instance = await startInstance(t, { permanent: true, args: ['--nats', 'local'] })
  await useServices(t, instance)
  await resetsCompletely(t, instance)
})

const write = async ({ data }: Home, paths: ReadonlyArray<string>, text: string): Promise<void> => {
  for (const path of paths) {
    await mkdir(dirname(join(data, path)), { recursive: true })
    await writeFile(join(data, path), text)
  }
}

test.serial("both kinds of reset, and the starts after them, keep the user's file in every folder", async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  const { data } = instance
  await useServices(t, instance)
  const entries = await readdir(data, { recursive: true, withFileTypes: true })
  const folders = entries.filter((each) => each.isDirectory()).map((each) => join(each.parentPath, each.name))
  const all = folders.map((folder) => join(relative(data, folder), 'notes.txt'))
  const inHsms = all.filter((path) => /^hsm.[^/\\]+.hsm-/.test(path))
  const mine = [...all.filter((path) => !inHsms.includes(path)), 'keys/mine/a.pem', 'log/app.log']
  const areIntact = async (): Promise<void> => {
    for (const path of mine) t.is(await readFile(join(data, path), 'utf8'), 'newer', path)
    t.is(await readlink(join(data, 'keys/link')), '.')
  }
  await write(instance, mine, 'older')
  await symlink('.', join(data, 'keys/link'))
  await succeeds(t, instance, 'checkpoint')
  await succeeds(t, instance, 'checkpoint')
  await write(instance, [...mine, ...inHsms], 'newer')
  await makeKey(t, instance, 'second')
  for (const args of [['checkpoint'], ['reset', '--to-checkpoint'], ['reset', '--stop', '--yes']])
    t.regex((await instance.hsmlab(...args)).text, /cannot leave in place: hsm\/\S+notes\.txt/)
  t.deepEqual((await labelsOf(instance)).toSorted(), ['first', 'second'])
  for (const path of inHsms) await rm(join(data, path))

  await succeeds(t, instance, 'reset', '--to-checkpoint')
  t.deepEqual(await labelsOf(instance), ['first'])
  t.is(await clientsAt(instance).read('a'), 'first')
  await succeeds(t, instance, 'audit', 'verify')
  await areIntact()

  await succeeds(t, instance, 'reset', '--stop', '--yes')
  const left = await readdir(data)
  t.false(left.includes('customerCA.key') || existsSync(join(data, 'keys/controller.json')))
  await areIntact()
  const again = { ...instance, ...(await up(t, instance)) }
  t.deepEqual(await labelsOf(again), [])
  await useServices(t, again)
  await succeeds(t, again, 'audit', 'verify')
  await areIntact()
})

test.serial("no start changes a project's folder, and reset does not take it for hsmlab's", async (t) => {
  const home = await makeHome(t)
  // A refused start of 0.9.0 has left the last two.
  const mine = ['keys/prod.pem', 'services/controller/app.js', 'customerCA.key', 'hsmlab.log', '.gitignore']
  await write(home, mine, 'mine')
  const before = await readdir(home.data, { recursive: true })
  const start = ['up', '--port', '0', '--console-port', '0']
  for (const args of [
    start,
    [...start, '--detach'],
    [...start, '--from', 'state'],
    ['join', 'token'],
    ['join', 'token', '--detach'],
  ])
    t.regex((await home.hsmlab(...args)).text, /: customerCA\.key, hsmlab\.log, keys, services\. Nothing was changed/)
  t.like(await home.asked('reset', '--yes'), { error: { code: 'NoDataFolder' } })
  t.deepEqual(await readdir(home.data, { recursive: true }), before)
  for (const path of mine) t.is(await readFile(join(home.data, path), 'utf8'), 'mine')
})

test.serial('a refused repair leaves the instance running', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  await clientsAt(instance).kms.createKey({})
  await write(instance, ['s3/log/notes.txt'], '')
  for (const [code, ...args] of [
    ['NotConfirmed', 'kms', '--reset'],
    ['LogUnknown', 'kmss', '--yes'],
    ['NotResettable', 'controller', '--reset', '--yes'],
    ['ForeignFile', 's3', '--reset', '--yes'],
  ]) {
    t.like(await instance.asked('repair', '--stop', ...args), { error: { code } })
    await succeeds(t, instance, 'status')
  }
  t.like(await instance.asked('repair', 'kms', '--reset', '--stop', '--yes'), { repaired: [{ dropped: 1 }] })
})
