import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { connect } from '@hsmlab/node-client'
import { NODE } from '@hsmlab/ports/programs'
import { startCluster } from '@hsmlab/testing'
import { environmentWith, issue, runAsAdmin } from '../admission/programs.ts'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { bin, type Home, makeHome, startInstance } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { read, root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

const USER = { username: 'user1', password: 'password1' }
const BUNDLE = 'packages/node-client/dist/bundle/client.cjs'

/** Writes a program that signs three times with the options of each argument, and never closes its clients. */
const programIn = async ({ file }: Home): Promise<string> => {
  const text = `const { connect } = require(${JSON.stringify(join(root, BUNDLE))})
    const sign = async (options) => {
      const hsm = await connect({ ...${JSON.stringify(USER)}, ...JSON.parse(options) })
      const key = (await hsm.findKeys('orders'))[0] ?? await hsm.generateKey('HMAC', { label: 'orders' })
      await Promise.all(['a', 'b', 'c'].map((text) => hsm.sign(key, 'HMAC-SHA256', text)))
      return 'signed'
    }
    Promise.all(process.argv.slice(2).map((each) => sign(each).catch(String))).then((lines) => console.log(lines.join('\\n')))`
  await writeFile(file('orders.cjs'), text)
  return file('orders.cjs')
}

const signWith = async (home: Home, env: NodeJS.ProcessEnv): Promise<string> =>
  (await run(NODE, [await programIn(home), '{}'], { cwd: home.folder, env })).text.trim()

test.serial('status, the audit and the list of calls name the script of a program', async (t) => {
  const instance = await startInstance(t)
  t.is(await signWith(instance, { HSMLAB_DATA: instance.data }), 'signed')
  t.is(await signWith(instance, { HSMLAB_PKCS11_SOCKET: join(instance.data, 'pkcs11.sock') }), 'signed')
  const stays = ['--import', 'data:text/javascript,process.stdin.resume()']
  const child = launch(NODE, [...stays, await programIn(instance), '{}'], { env: instance.env })
  t.teardown(() => killGroup(child))
  await once(child.stdout, 'data')
  t.regex((await instance.hsmlab('status')).text, /orders\.cjs/)
  t.regex((await instance.hsmlab('audit', 'key', 'orders')).text, /orders\.cjs.* sign +9 /)
  const listed = await run(NODE, [bin('hsmlab'), 'run', '--calls', '--', NODE, await programIn(instance), '{}'], {
    cwd: instance.folder,
  })
  t.is(listed.text.match(/orders\.cjs.* C_Sign /g)?.length, 3, listed.text)
})

test.serial('a strict cluster refuses a program whose configured HSM was replaced', async (t) => {
  const instance = await startInstance(t, { args: ['--strict'] })
  const { eniIp = '', hsmId = '' } = (await hsmsOf(instance))[0] ?? {}
  await instance.configure('configure-pkcs11', '-a', eniIp)
  await succeeds(t, instance, 'chaos', 'replace-hsm', hsmId)
  const error = await t.throwsAsync(connect({ ...USER, socket: join(instance.data, 'pkcs11.sock') }), {
    message: /has a configured address/,
  })
  t.like(error, { code: 'CKR_GENERAL_ERROR', lost: 'connection' })
})

test.serial('over the network, the client checks the CA and presents its certificate', async (t) => {
  if (!hasTools(t, 'openssl')) return
  const address = ownAddress()
  const instance = await startInstance(t, { args: ['--strict', '--listen', address] })
  const { file, data } = instance
  await issue(t, instance, 'root')
  await issue(t, instance, 'own', 'root')
  const options = { ...USER, address, ca: join(data, 'customerCA.crt') }
  const works = async (more: object) => t.deepEqual(await (await connect({ ...options, ...more })).findKeys('x'), [])
  const fails = async (more: object, message: RegExp, lost?: string) =>
    t.like(await t.throwsAsync(connect({ ...options, ...more }), { name: 'HsmError', message }), { lost })
  await works({})
  await works({ address: `${address}:2223`, ca: await readFile(options.ca) })
  await fails({ ca: file('root.crt') }, /does not chain to the CA/)
  await fails({ ca: file('missing.crt') }, /missing\.crt/)
  await fails({ cert: file('own.crt'), key: file('root.key') }, /not the key of the certificate/)

  for (const command of ['register-trust-anchor --path root.crt', 'set-enforcement --level cluster'])
    t.is((await runAsAdmin(instance, { certificate: 'own' }, `cluster mtls ${command}`)).status, 0)
  await fails({}, /client certificate.*options cert and key/, 'connection')
  await works({ cert: file('own.crt'), key: await readFile(file('own.key'), 'utf8') })
  for (const listener of [address, undefined]) {
    t.is(await signWith(instance, await environmentWith(instance, { listener, certificate: 'own' })), 'signed')
    t.regex(await signWith(instance, await environmentWith(instance, { listener })), /client certificate/)
  }
})

test.serial('a paused, killed or stopped proxy gives a clear error', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const options = { ...USER, socket: join(instance.data, 'pkcs11.sock') }
  const [hsm, closed] = [await connect(options), await connect(options)]
  instance.process.kill('SIGSTOP')
  t.teardown(() => void instance.process.kill('SIGCONT'))
  const open = t.throwsAsync(hsm.findKeys('a'), { code: 'CKR_DEVICE_ERROR', message: /has ended.*call connect again/ })
  const lostConnection = { code: 'CKR_DEVICE_ERROR', lost: 'connection' }
  t.like(await t.throwsAsync(connect({ ...options, timeout: 200 }), { message: /may be paused/ }), lostConnection)
  await closed.close()
  await instance.kill()
  t.like(await open, lostConnection)
  t.like(await t.throwsAsync(hsm.findKeys('a')), lostConnection)
  t.like(await t.throwsAsync(connect(options), { message: /nothing listens there/ }), lostConnection)
  t.regex(await signWith(instance, { HSMLAB_DATA: instance.data }), /hsmlab is not running on .* hsmlab up/)
})

test.serial('the address of a simulated HSM is never dialled, in any spelling', async (t) => {
  if (!hasTools(t, 'unshare', 'openssl')) return
  const home = await makeHome(t)
  await issue(t, home as never, 'root')
  const [ca, settings] = [home.file('root.crt'), home.file('own.cfg')]
  const cluster = { hsm_ca_file: ca, servers: [{ hostname: '10.0.1.10' }] }
  await writeFile(settings, JSON.stringify({ clusters: [{ type: 'hsm1', cluster }] }))
  const addresses = [
    '192.0.2.1',
    '10.0.1.10',
    '10.0.1.10.:2223',
    '167772426',
    '0xa.0.1.0xA',
    '010.000.001.010',
    '[::ffff:10.0.1.10]',
    '[fd00:0:0:1::a]',
  ]
  const args = [...addresses.map((address) => JSON.stringify({ address, ca })), '{}']
  // The namespace has no route, so an attempt to connect fails with ENETUNREACH.
  const { text } = await run(toolOf(t, 'unshare'), ['-rn', NODE, await programIn(home), ...args], {
    cwd: home.folder,
    env: { CLOUDHSM_CONFIG_FILENAME: settings },
  })
  const [dialled = '', ...others] = text.trim().split('\n')
  t.regex(dialled, /ENETUNREACH/)
  t.is(others.filter((line) => line.includes('never dialled')).length, addresses.length, text)
})

test.serial("the kit's login has the named methods over NATS, and refuses the others", async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const cluster = await startCluster({ nats: 'local' })
  t.teardown(cluster.stop)
  const hsm = await cluster.login()
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256')
  t.true(await hsm.verify(publicKey, 'ECDSA-SHA256', 'a', await hsm.sign(privateKey, 'ECDSA-SHA256', 'a')))
  await t.throwsAsync(hsm.getKey(privateKey.handle), { code: 'NotEmbedded' })
  await t.throwsAsync(cluster.login({ ...cluster.admin, role: 'admin' }), { code: 'NotEmbedded' })
  await hsm.deleteKey(privateKey)
  await hsm.close()
})

test("the client's bundle needs only Node's modules, and has nothing of the server", (t) => {
  const text = read(BUNDLE)
  t.deepEqual(text.match(/require\(["'](?!node:).*?\)/g), null)
  for (const name of ['servePkcs11', 'evolveHsm', 'openEventStore', 'CONTROL_METHODS'])
    t.false(text.includes(name), name)
  t.true(text.length < 280_000, `${text.length} bytes`)
})
