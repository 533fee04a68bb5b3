import { once } from 'node:events'
import { readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { bareClient } from '@hsmlab/adapter-nats/testing'
import { isRunning } from '@hsmlab/adapter-node/local'
import { failedLogins, failsOneLogin } from '../cloudwatch/alarms-setup.ts'
import { agreement, makeKey, succeeds } from '../support/cluster.ts'
import { type Home, makeHome, type PermanentInstance, type Running, startInstance, up } from '../support/instance.ts'
import { auditIsComplete, labelsOf } from '../support/nats-services.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { childrenOf } from '../support/processes.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

const LOCAL = ['--nats', 'local']

const startLocal = async (t: ExecutionContext): Promise<PermanentInstance | undefined> => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return undefined
  process.env['HSMLAB_NATS_SERVER'] = binary
  return startInstance(t, { permanent: true, args: LOCAL })
}

const accessFile = ({ data }: Home): string => join(data, 'jetstream/local/access.json')
const accessOf = async (home: Home) =>
  JSON.parse(await readFile(accessFile(home), 'utf8')) as Readonly<{ client: number; token: string }>

const serversOf = async ({ ready }: Running): Promise<ReadonlyArray<number>> =>
  [...(await childrenOf(ready.pid))].flatMap(([pid, command]) => (command.includes('--store_dir') ? [pid] : []))

test.serial(
  'the local server needs a secret, returns after a kill, and ends with down although it is paused',
  async (t) => {
    const instance = await startLocal(t)
    const programs = instance && systemPrograms(t, instance)
    if (instance === undefined || programs === undefined) return
    const { client, token } = await accessOf(instance)
    await t.throwsAsync(bareClient({ servers: [`nats://127.0.0.1:${client}`] }), { message: /Authorization/i })
    t.is((await stat(accessFile(instance))).mode & 0o777, 0o600)

    const [first = NaN] = await serversOf(instance)
    process.kill(first, 'SIGKILL')
    const [second = NaN] = await until(
      () => serversOf(instance),
      ([pid = first]) => pid !== first,
    )
    await agreement(instance, 3)
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--private')
    t.deepEqual(await labelsOf(instance), ['pair', 'pair'])
    await auditIsComplete(t, instance)

    const children = await childrenOf(instance.ready.pid)
    process.kill(second, 'SIGSTOP')
    await instance.stop()
    t.false(isRunning(second))
    const files = ['hsmlab.log', ...(await readdir(join(instance.data, 'log'))).map((name) => `log/${name}`)]
    const logs = await Promise.all(files.map((name) => readFile(join(instance.data, name), 'utf8')))
    t.regex(logs.join(), /Listening for client connections on 127\.0\.0\.1:/)
    t.false([...logs, ...children.values(), ...Object.values(instance.said())].join().includes(token))
  },
)

test.serial('faults stop the local server, and a killed operator leaves no process, even a paused one', async (t) => {
  const instance = await startLocal(t)
  if (instance === undefined) return
  await succeeds(t, instance, 'chaos', 'kill-service', 'nats')
  t.deepEqual(await serversOf(instance), [])
  await succeeds(t, instance, 'chaos', 'restart-service', 'nats')
  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)
  await makeKey(t, instance, 'kept')
  await succeeds(t, instance, 'chaos', 'kill-service', 'nats')
  t.deepEqual(await serversOf(instance), [], 'the operator still controls the restarted server')
  await succeeds(t, instance, 'chaos', 'heal')

  for (const name of ['audit', 'nats']) await succeeds(t, instance, 'chaos', 'pause-service', name)
  const children = [...(await childrenOf(instance.ready.pid)).keys()]
  instance.process.kill('SIGKILL')
  await until(
    async () => children.filter(isRunning),
    (left) => left.length === 0,
  )

  // Another program has taken the server's port by the next start.
  const other = createServer().listen((await accessOf(instance)).client, '127.0.0.1')
  t.teardown(() => void other.close())
  await once(other, 'listening')
  await up(t, instance, ...LOCAL)
  t.deepEqual(await labelsOf(instance), ['kept'])
})

test.serial('keys outlast a change of mode, a damaged access file, and a save', async (t) => {
  const instance = await startLocal(t)
  if (instance === undefined) return
  await makeKey(t, instance, 'local')
  await instance.stop()
  const embedded = await up(t, instance)
  await makeKey(t, instance, 'embedded')
  await embedded.stop()
  await writeFile(accessFile(instance), '{')
  const again = await up(t, instance, ...LOCAL)
  await succeeds(t, instance, 'save', instance.file('state'))
  await again.stop()

  const copy = await makeHome(t)
  await up(t, copy, ...LOCAL, '--from', instance.file('state'))
  t.deepEqual((await labelsOf(copy)).toSorted(), ['embedded', 'local'])
  t.false((await accessOf(copy)).token === (await accessOf(instance)).token)
  await auditIsComplete(t, copy)
})

test.serial('a metric filter counts the records that arrived directly before the stop', async (t) => {
  const instance = await startLocal(t)
  if (instance === undefined) return
  const { records } = await failsOneLogin(instance)
  await instance.stop()
  t.true(records > 0)
  t.is(await failedLogins(await up(t, instance, ...LOCAL)), records)
})
