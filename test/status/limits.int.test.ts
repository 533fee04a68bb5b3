import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { connect, type Socket } from 'node:net'
import {
  DescribeCustomKeyStoresCommand,
  DisconnectCustomKeyStoreCommand,
  EncryptCommand,
  KMSClient,
} from '@aws-sdk/client-kms'
import test from 'ava'
import { connect as connectToHsm } from '@hsmlab/node-client'
import { bin, type Instance, makeHome, startInstance, USER1 } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

const ENCRYPT = new EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext: Uint8Array.of(1) })

const kmsOf = ({ ready }: Instance): KMSClient =>
  new KMSClient({
    endpoint: ready.endpoint,
    region: 'us-east-1',
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
    maxAttempts: 1,
  })

test('status names a disconnected key store, and the command that connects it', async (t) => {
  const instance = await startInstance(t)
  const kms = kmsOf(instance)
  await kms.send(ENCRYPT)
  t.regex((await instance.hsmlab('status')).text, /^No outage was found\.$/m)
  const { CustomKeyStores: [store] = [] } = await kms.send(new DescribeCustomKeyStoresCommand())
  await kms.send(new DisconnectCustomKeyStoreCommand({ CustomKeyStoreId: store?.CustomKeyStoreId }))
  const { text } = await until(
    () => instance.hsmlab('status'),
    (status) => status.text.includes('is DISCONNECTED'),
  )
  t.regex(text, /^Outage: The key store cks-\w+ is DISCONNECTED\.\n +Fix: Connect it:\n.* connect-custom-key-store /m)
  t.regex(text, /Use KMS keys of a key store +fails/)
  t.notRegex(text, /No outage/)
})

test('the limit of open files is named to each kind of client, in status and in the log, until connections close', async (t) => {
  const prlimit = requireTool(t, 'prlimit')
  if (prlimit === undefined) return
  const instance = await startInstance(t, { permanent: true })
  const { pid, pkcs11Socket } = instance.ready
  await run(prlimit, ['--pid', String(pid), '--nofile=256:'])
  const held: Socket[] = []
  t.teardown(() => held.forEach((socket) => socket.destroy()))
  while (held.length < 300) {
    const socket = connect(pkcs11Socket).on('error', () => undefined)
    held.push(socket)
    await once(socket, 'connect')
  }

  const named = /too many open files, and refuses new connections\. Its limit is 256\..*ulimit -n/s
  const login = { socket: pkcs11Socket, username: 'user1', password: 'password1' }
  const listKeys = () => instance.cloudhsmCli(USER1, 'key', 'list')
  await t.throwsAsync(connectToHsm(login), { message: named })
  await t.throwsAsync(kmsOf(instance).send(ENCRYPT), { message: named })
  t.regex((await listKeys()).text, named)
  t.like((await instance.status()).diagnosis?.causes, [{ summary: 'hsmlab has too many open files' }])
  await until(
    () => readFile(`${instance.data}/hsmlab.log`, 'utf8'),
    (log) => named.test(log),
  )

  for (const socket of held) socket.destroy()
  await until(instance.status, ({ diagnosis }) => diagnosis?.causes.length === 0)
  await (await connectToHsm(login)).close()
  await kmsOf(instance).send(ENCRYPT)
  t.is((await listKeys()).status, 0)

  await run(prlimit, ['--pid', String(pid), '--nofile=3:'])
  const { text } = await instance.hsmlab('status')
  await run(prlimit, ['--pid', String(pid), '--nofile=256:'])
  t.regex(text, /too many open files.*Its limit is 3\./s)
})

test('a start whose limit of open files leaves no room for connections fails, and names the limit', async (t) => {
  const prlimit = requireTool(t, 'prlimit')
  if (prlimit === undefined) return
  const home = await makeHome(t)
  const up = [bin('hsmlab'), 'up', '--detach', '--port', '0', '--console-port', '0', '--data', home.data]
  t.teardown(() => home.hsmlab('down').then(() => undefined))
  const { status, text } = await run(prlimit, ['--nofile=105', process.execPath, ...up], { cwd: home.folder })
  t.is(status, 1)
  t.regex(text, /ulimit -n/)
})
