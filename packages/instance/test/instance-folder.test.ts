import { mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom, listenerPublicKey } from '@hsmlab/adapter-node'
import type { AvailabilityZone } from '@hsmlab/domain'
import { type Instance, keepInstance, lendKeys, openInstance } from '../src/data-folder/instance-folder.ts'
import { servicesIn } from '../src/services/index.ts'
import { titleOf } from '../src/services/service.ts'

const ZONES = ['us-east-1a', 'us-east-1b'].map((zone) => zone as AvailabilityZone)

const lab = async (t: ExecutionContext) => {
  const engine = opensslEngine()
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-instance-'))
  t.teardown(async () => {
    await engine.close()
    await rm(folder, { recursive: true, force: true })
  })
  return { folder, open: (zones = ZONES) => openInstance(folder, engine, systemRandom, zones) }
}

/** The keys of every service, by service name. */
const keysOf = ({ keys }: Instance) =>
  Object.fromEntries([...keys].map(([service, content]) => [titleOf(service), content]))

/** Folders of the region's logs. */
const REGION_LOGS = [
  'kms',
  's3',
  'ebs',
  'cloudtrail',
  'cloudtrail-events',
  'databases',
  'iam',
  'log-groups',
  'cloudwatch',
]

/** The folders of the logs that a start has to create. */
const toMake = ({ logsToMake }: Instance) => logsToMake.map(({ folder }) => folder)

const right = (opened: E.Either<unknown, Instance>): Instance => {
  if (E.isLeft(opened)) throw new Error(JSON.stringify(opened.left))
  return opened.right
}

test('an instance keeps its keys from one start to the next', async (t) => {
  const { open } = await lab(t)
  const first = right(await open())
  t.true(first.isNew)
  await keepInstance(first)
  const second = right(await open())
  t.false(second.isNew)
  t.deepEqual(second.logsToMake, [])
  t.deepEqual(keysOf(second), keysOf(first))
})

test('new zones get a persistent hsm-node, and existing zones are unchanged', async (t) => {
  const { open } = await lab(t)
  const first = right(await open())
  await keepInstance(first)
  const more = right(await open([...ZONES, 'eu-west-1a' as AvailabilityZone]))
  const [before, after] = [keysOf(first), keysOf(more)]
  for (const zone of ZONES) t.deepEqual(after[`hsm-node-${zone}`], before[`hsm-node-${zone}`])
  t.deepEqual(more.zones, [...ZONES, 'eu-west-1a' as AvailabilityZone])
  const authorities = (title: string) => [after[title]?.['manufacturerKey'], after[title]?.['awsKey']]
  t.deepEqual(authorities('hsm-node-eu-west-1a'), authorities('hsm-node-us-east-1a'))
  const again = right(await open())
  t.deepEqual([keysOf(again), again.zones], [after, more.zones])
})

test('logs that one start failed to create are left to the next start, which has the same keys', async (t) => {
  const { open } = await lab(t)
  const first = right(await open())
  await lendKeys(first)
  const second = right(await open())
  t.false(second.isNew)
  t.deepEqual(toMake(second), ['controller', 'audit', ...REGION_LOGS, 'key-uses'])
  t.deepEqual(keysOf(second), keysOf(first))
  await keepInstance(second)
  t.deepEqual(right(await open()).logsToMake, [])
})

test('a start that was interrupted before it stored its keys is discarded', async (t) => {
  const { open } = await lab(t)
  const first = right(await open())
  const second = right(await open())
  t.true(second.isNew)
  t.notDeepEqual(keysOf(second), keysOf(first))
})

test('each service has its own key file, readable only by its owner', async (t) => {
  const { folder, open } = await lab(t)
  await keepInstance(right(await open()))
  const files = await readdir(join(folder, 'keys'))
  t.deepEqual(
    files.toSorted(),
    servicesIn(ZONES)
      .map(({ keyFile }) => `${keyFile}.json`)
      .toSorted(),
  )
  for (const file of files) t.is((await stat(join(folder, 'keys', file))).mode & 0o777, 0o600, file)
})

const listenerKeyOf = (doorKey: unknown): string =>
  Buffer.from(listenerPublicKey(Buffer.from((doorKey as { privateKey: string }).privateKey, 'base64'))).toString(
    'base64',
  )

test('no service receives the secrets of another service', async (t) => {
  const { folder, open } = await lab(t)
  const keys = keysOf(right(await open()))
  await keepInstance(right(await open()))
  const read = async (name: string) => readFile(join(folder, 'keys', `${name}.json`), 'utf8')
  const { doorKey, ...known } = JSON.parse(await read('client-proxy')) as Record<string, Record<string, string>>
  t.false(JSON.stringify(known).includes('privateKey'))
  const node = await read('rack-us-east-1a')
  t.true(node.includes(listenerKeyOf(doorKey)))
  t.false(node.includes(doorKey?.['privateKey'] ?? ''))
  t.notDeepEqual(keys['hsm-node-us-east-1a']?.['channelKey'], keys['hsm-node-us-east-1b']?.['channelKey'])
})

test('an instance from an older version gets a key for its TLS listener, and its HSMs get the public key', async (t) => {
  const { folder, open } = await lab(t)
  await keepInstance(right(await open()))
  const file = join(folder, 'keys', 'client-proxy.json')
  const { doorKey: _none, ...older } = JSON.parse(await readFile(file, 'utf8')) as Record<string, unknown>
  await writeFile(file, JSON.stringify(older))
  const keys = keysOf(right(await open()))
  t.is(keys['hsm-node-us-east-1a']?.['doorPublicKey'], listenerKeyOf(keys['client-proxy']?.['doorKey']))
  t.deepEqual(keysOf(right(await open())), keys)
})

test('a folder with HSMs but no keys is left unchanged', async (t) => {
  const { folder, open } = await lab(t)
  await mkdir(join(folder, 'hsm', 'us-east-1a', 'hsm-aaaaaaaaaaa'), { recursive: true })
  await mkdir(join(folder, 'hsm', 'us-east-1b'))
  t.like(await open(), { left: { _tag: 'InstanceKeysMissing' } })
})

test('zone folders without an HSM do not count as an instance', async (t) => {
  const { folder, open } = await lab(t)
  await mkdir(join(folder, 'hsm', 'us-east-1a'), { recursive: true })
  t.true(right(await open()).isNew)
})

test('an unreadable key file is named in the error', async (t) => {
  const { folder, open } = await lab(t)
  await keepInstance(right(await open()))
  const path = join(folder, 'keys', 'audit-sink.json')
  await writeFile(path, 'not JSON')
  t.deepEqual(await open(), E.left({ _tag: 'InstanceKeysDamaged' as const, path }))
})

/** An instance with a log in each folder, as a start leaves it. */
const withLogs = async (t: ExecutionContext) => {
  const fixture = await lab(t)
  const first = right(await fixture.open())
  await keepInstance(first)
  const write = async (folder: string): Promise<void> => {
    await mkdir(join(fixture.folder, folder), { recursive: true })
    await writeFile(join(fixture.folder, folder, 'head'), '')
  }
  await Promise.all(['controller', 'audit'].map(write))
  return { ...fixture, first, keyFile: (name: string) => join(fixture.folder, 'keys', `${name}.json`) }
}

test('a service that an older version lacked gets keys and a log, and the other services keep theirs', async (t) => {
  const { folder, first, open, keyFile } = await withLogs(t)
  await Promise.all([rm(keyFile('audit-sink')), rm(join(folder, 'audit'), { recursive: true })])
  const second = right(await open())
  t.deepEqual(toMake(second), ['audit'])
  const [before, after] = [keysOf(first), keysOf(second)]
  // The region learns the new service's public key.
  const ofOthers = (keys: typeof before) => ({
    ...keys,
    'audit-sink': {},
    region: { ...keys['region'], auditCallKey: '' },
  })
  t.deepEqual(ofOthers(after), ofOthers(before))
  t.notDeepEqual(after['audit-sink'], before['audit-sink'])

  // The log stays pending until it has been created.
  const third = right(await open())
  t.deepEqual([toMake(third), keysOf(third)], [['audit'], after])
  await keepInstance(third)
  t.deepEqual(right(await open()).logsToMake, [])
})

test('an instance from an older version gets the logs added since, but a deleted log is not recreated', async (t) => {
  const { folder, open, keyFile } = await withLogs(t)
  const { logs, ...older } = JSON.parse(await readFile(keyFile('region'), 'utf8')) as Record<string, unknown>
  t.deepEqual(logs, REGION_LOGS)
  await writeFile(keyFile('region'), JSON.stringify(older))
  const first = right(await open())
  t.deepEqual(toMake(first), REGION_LOGS.slice(1))
  // The logs stay pending until they have been created.
  const second = right(await open())
  t.deepEqual(toMake(second), REGION_LOGS.slice(1))
  await keepInstance(second)
  await rm(join(folder, 's3'), { recursive: true, force: true })
  t.deepEqual(toMake(right(await open())), [])
})

test('a client proxy from an older version gets the key usage log once, and keeps its keys', async (t) => {
  const { first, open, keyFile } = await withLogs(t)
  const { logs: _, ...older } = JSON.parse(await readFile(keyFile('client-proxy'), 'utf8')) as Record<string, unknown>
  await writeFile(keyFile('client-proxy'), JSON.stringify(older))
  const second = right(await open())
  t.deepEqual([toMake(second), keysOf(second)], [['key-uses'], keysOf(first)])
  await keepInstance(second)
  t.deepEqual(toMake(right(await open())), [])
})

test('a service that has a log but no keys is reported, not treated as new', async (t) => {
  const { open, keyFile } = await withLogs(t)
  await rm(keyFile('audit-sink'))
  t.deepEqual(await open(), E.left({ _tag: 'InstanceKeysMissing' as const, path: keyFile('audit-sink') }))
})

test('a key file that lacks the public key of another service is completed', async (t) => {
  const { first, open, keyFile } = await withLogs(t)
  const { controllerSigningKey: _left, ...own } = keysOf(first)['audit-sink'] ?? {}
  await writeFile(keyFile('audit-sink'), JSON.stringify(own))
  t.deepEqual(keysOf(right(await open())), keysOf(first))
  t.deepEqual(JSON.parse(await readFile(keyFile('audit-sink'), 'utf8')), keysOf(first)['audit-sink'])
})

test("each start gives the folder a .gitignore, and keeps the user's own", async (t) => {
  const { folder, open } = await lab(t)
  const path = join(folder, '.gitignore')
  await keepInstance(right(await open()))
  t.regex(await readFile(path, 'utf8'), /^\*$/m)
  await rm(path)
  right(await open())
  t.regex(await readFile(path, 'utf8'), /^\*$/m)
  await writeFile(path, 'keys\n')
  right(await open())
  t.is(await readFile(path, 'utf8'), 'keys\n')
})

test('a folder whose keys cannot be listed is not taken for a new instance', async (t) => {
  const { folder, open } = await lab(t)
  await symlink('keys', join(folder, 'keys'))
  t.like(await open(), { left: { _tag: 'FolderUnavailable', cause: { code: 'ELOOP' } } })
})
