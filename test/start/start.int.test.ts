import { existsSync, readdirSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { createServer } from 'node:net'
import { once } from 'node:events'
import { join } from 'node:path'
import test from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import { NODE } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { ADMIN, bin, dataOf, makeHome, startInstance, up, USER1 } from '../support/instance.ts'
import { launch } from '../support/run.ts'

type UpOutput = Readonly<{ pid: number; clusters: ReadonlyArray<Readonly<{ state: string }>> }>
type KeyList = Readonly<{
  matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>>
  total_key_count: number
}>
type UserList = Readonly<{ users: ReadonlyArray<Readonly<{ username: string; 'cluster-coverage': string }>> }>

const aesKey = (label: string) => ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
const createUser = (name: string) => ['user', 'create', '--username', name, '--role', 'crypto-user']

test.serial('hsmlab up starts three HSMs, prints the settings, and locks its data folder until down', async (t) => {
  const home = await makeHome(t)
  t.teardown(() => home.hsmlab('down'))
  const started = await home.hsmlab('up', '--detach', '--port', '0')
  t.is(started.status, 0, started.text)
  t.log(started.text.split('\n')[0])
  const banner = started.stdout.toString()
  t.regex(banner, /^hsmlab \S+ is ready \(pid \d+, \d+ ms\)$/m)
  t.regex(banner, /^ {2}AWS endpoint {2}http:\/\/127\.0\.0\.1:\d+$/m)
  t.regex(banner, /^ {2}PKCS#11 {7}P11_KIT_SERVER_ADDRESS=unix:path=\S+\/pkcs11\.sock$/m)
  t.regex(banner, /^ {2}Cluster {7}cluster-\w+ {2}ACTIVE {2}3 HSMs in us-east-1a, us-east-1b, us-east-1c$/m)
  t.regex(banner, /^ {2}Admin {9}admin \/ password1$/m)
  t.regex(banner, /^ {2}Crypto user {3}user1 \/ password1 {3}PIN user1:password1$/m)
  const pid = Number(/pid (\d+)/.exec(banner)?.[1])

  const second = await home.hsmlab('up', '--port', '0')
  t.is(second.status, 1)
  t.is(
    second.text.replace(`--data ${home.data}`, '--data data'),
    `hsmlab: The data folder ${home.data} is held by process ${pid}. Stop it with: hsmlab down --data data\n`,
  )

  const { stdout: exports, text: envOutput } = await home.hsmlab('env')
  const module = moduleForPrograms()
  if (module === undefined) t.regex(envOutput, /^hsmlab: HSMLAB_PKCS11_MODULE is not set: .*apt-get install/m)
  t.deepEqual(
    [...exports.toString().matchAll(/^export (\w+)=\S+$/gm)]
      .map(([, name]) => name)
      .filter((name) => !/^(AWS_CA_BUNDLE|AWS_USE_\w+|no_proxy)$/i.test(name ?? '')),
    [
      'HSMLAB_DATA',
      'AWS_ENDPOINT_URL',
      'AWS_REGION',
      'AWS_DEFAULT_REGION',
      'AWS_ACCESS_KEY_ID',
      'AWS_SECRET_ACCESS_KEY',
      'P11_KIT_SERVER_ADDRESS',
      'HSMLAB_API_URL',
      'HSMLAB_API_TOKEN',
      ...(module === undefined ? [] : ['HSMLAB_PKCS11_MODULE']),
      'AWS_ENDPOINT_URL_S3_CONTROL',
      'HSMLAB_ENDPOINT_CA',
      'SSL_CERT_DIR',
      'AWS_IGNORE_CONFIGURED_ENDPOINT_URLS',
    ],
  )
  const rows = ['us-east-1a', 'us-east-1b', 'us-east-1c'].map(
    (zone) => new RegExp(`^ {2}${zone} {2}hsm-\\w+ {2}10\\.0\\.\\d\\.10 {2}ACTIVE +\\d+ +0 +0 +[0-9a-f]{6}$`, 'm'),
  )
  // New HSMs count as lagging until they have compared their keys with all the others.
  const status = await until(
    () => home.hsmlab('status'),
    ({ text }) => rows.every((row) => row.test(text)),
  )
  t.regex(status.text, /All HSMs hold the same keys\./)

  const stopped = await home.hsmlab('down')
  t.is(stopped.text, `Stopped (pid ${pid}).\n`)
  t.false(isRunning(pid))
  t.is((await home.hsmlab('status')).status, 3)
})

test.serial('--empty starts without a cluster', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  t.deepEqual(instance.ready.clusters, [])
  t.regex((await instance.hsmlab('status')).text, /No cluster/)
  t.deepEqual(
    readdirSync(instance.data).filter((name) => name === 'hsm' || name === 'ready-made'),
    [],
  )
})

test.serial('Ctrl-C exits with code 0, and removes the sockets and the pid file', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const { controlSocket, clientSocket, pkcs11Socket } = instance.ready
  t.is((await stat(pkcs11Socket)).mode & 0o777, 0o600)
  process.kill(instance.ready.pid, 'SIGINT')
  t.is(await instance.exited, 0)
  t.regex(instance.said().errors, /Stopped\.\n$/)
  for (const path of [
    controlSocket,
    clientSocket,
    pkcs11Socket,
    `${instance.data}/pid`,
    `${instance.data}/instance.json`,
  ]) {
    t.false(existsSync(path), path)
  }
})

test.serial('after kill -9 the next start has every key and user that was acknowledged', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const acknowledged: string[] = []
  const makeKeys = async (worker: number): Promise<void> => {
    for (let i = 0; ; i += 1) {
      const label = `key-${worker}-${i}`
      const created = await instance.cloudhsmCli(USER1, ...aesKey(label))
      if (created.status !== 0) return
      acknowledged.push(label)
      if (acknowledged.length === 6) await instance.kill()
    }
  }
  const made = await instance.cloudhsmCli(ADMIN, ...createUser('alice'), '--password', 'password2')
  t.is(made.status, 0, made.text)
  // The instance is killed while clients create keys.
  await Promise.all([makeKeys(0), makeKeys(1)])
  t.true(acknowledged.length >= 6)
  t.true(existsSync(instance.ready.pkcs11Socket))

  await up(t, instance)
  const list = ['key', 'list', '--max-items', '100']
  const { matched_keys: keys } = dataOf<KeyList>(await instance.cloudhsmCli(USER1, ...list))
  const labels = keys.map(({ attributes }) => attributes.label)
  for (const label of acknowledged) t.true(labels.includes(label), label)
  const { users } = dataOf<UserList>(await instance.cloudhsmCli(undefined, 'user', 'list'))
  t.like(
    users.find(({ username }) => username === 'alice'),
    { 'cluster-coverage': 'full' },
  )
  const { same, compared } = await instance.asked<Readonly<{ same: boolean; compared: boolean }>>('replay', '--verify')
  t.true(same && compared)
})

test.serial('of two simultaneous starts one gets the data folder, and the other prints its pid', async (t) => {
  const home = await makeHome(t)
  t.teardown(() => home.hsmlab('down'))
  const starts = await Promise.all([
    home.hsmlab('up', '--empty', '--detach', '--port', '0', '--json'),
    home.hsmlab('up', '--empty', '--detach', '--port', '0', '--json'),
  ])
  const winners = starts.filter(({ status }) => status === 0)
  t.is(winners.length, 1, starts.map(({ text }) => text).join('\n'))
  const { pid } = JSON.parse(winners[0]?.stdout.toString() ?? '') as UpOutput
  t.regex(starts.find(({ status }) => status !== 0)?.text ?? '', new RegExp(`held by process ${pid}`))
})

test.serial('a port in use is reported with a hint', async (t) => {
  const home = await makeHome(t)
  const squatter = createServer().listen(0, '127.0.0.1')
  await once(squatter, 'listening')
  t.teardown(() => squatter.close())
  const address = squatter.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  const refused = await home.hsmlab('up', '--empty', '--port', String(port))
  t.is(refused.status, 1)
  t.is(
    refused.text,
    `hsmlab: Port ${port} on 127.0.0.1 is in use. Choose another one with --port, or --port 0 for any.\n`,
  )
  await up(t, home, '--empty')
  t.pass('and the folder is as good as before')
})

test.serial('a --host address that this machine does not have is reported with a hint', async (t) => {
  const home = await makeHome(t)
  const refused = await home.hsmlab('up', '--empty', '--port', '0', '--host', '192.0.2.77')
  t.is(refused.status, 1)
  t.is(
    refused.text,
    'hsmlab: 192.0.2.77 is not an address of this machine. Choose one with --host; 0.0.0.0 is all of them.\n',
  )
})

test.serial('SIGTERM during the start stops hsmlab cleanly', async (t) => {
  const home = await makeHome(t)
  const child = launch(NODE, [bin('hsmlab'), 'up', '--data', home.data, '--port', '0'])
  const ended = once(child, 'exit')
  await until(
    async () => existsSync(join(home.data, 'keys')),
    (isThere) => isThere,
  )
  child.kill('SIGTERM')
  t.deepEqual(await ended, [0, null])
  t.false(existsSync(join(home.data, 'pid')))
})
