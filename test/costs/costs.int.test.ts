import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { connect } from '@hsmlab/node-client'
import { NODE } from '@hsmlab/ports/programs'
import { bin, type Home, makeHome, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { countedCluster } from './counted-cluster.ts'
import { countingRelay } from './counting-relay.ts'

/** Counts guard the speed, because they are the same on every machine. Raise one only on purpose. */

/**
 * The calls of calls.py on three HSMs. Each new key or session is destroyed again. PyKCS11 adds a round trip: it asks for the length of
 * each output first.
 */
// prettier-ignore
const CALLS = {
  //                    round trips, HSM requests, log records, syncs
  'a signature':        [2, 1, 0, 0],
  'an HMAC':            [2, 1, 0, 0],
  'an encryption':      [2, 1, 0, 0],
  'a search by label':  [1, 3, 0, 0],
  'an attribute read':  [2, 2, 0, 0],
  'a further session':  [2, 0, 0, 0],
  'a session key':      [2, 2, 2, 4],
  'a token key':        [2, 10, 7, 14],
  'a wrap':             [2, 2, 1, 2],
  'an unwrapped key':   [2, 2, 2, 4],
  'a logout and login': [2, 6, 6, 12],
}
/** The round trips in which Java encrypts 512 KiB with AES-CBC. A CipherInputStream passes them in 1,024 pieces. */
const JAVA_CIPHER = { doFinal: 33, stream: 35 }
/** The bytes that `hsmlab/client` may send to sign or verify a message of 1 MiB. */
const LONG_MESSAGE_BYTES_MAX = 300
/** The kilobytes that a command may receive from an instance whose HSM logs have 6,000 records. `events` needs more than 1,500. */
const SHORT_COMMANDS = {
  'events -n 10': 700,
  'events --since LATE': 700,
  'replay --at EARLY': 300,
  'backup list': 100,
  'backup create': 250,
}
const LIGHT_COMMANDS = ['--version', 'status', 'env', 'why', 'run -- true']
const LIGHT_BYTES_MAX = 1_000_000

test('each kind of PKCS#11 call has its known cost', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const { folder: cwd, file } = await makeHome(t)
  const totals = await countedCluster(t, file('socket'))
  const args = [join(root, 'test/costs/calls.py'), toolOf(t, 'libhsmlab_pkcs11.so')]
  const python = launch(toolOf(t, 'pytest with PyKCS11'), args, { cwd, env: { HSMLAB_PKCS11_SOCKET: file('socket') } })
  t.teardown(() => killGroup(python))
  const [lines, errors] = [createInterface(python.stdout)[Symbol.asyncIterator](), text(python.stderr)]
  const totalsAfter = async (name: string): Promise<ReadonlyArray<number>> => {
    python.stdin.write(`${name}\n`)
    return (await lines.next()).done === true ? t.fail(await errors) : totals()
  }
  const costs: Record<string, ReadonlyArray<number>> = {}
  for (const name of Object.keys(CALLS)) {
    // The first call fills the caches.
    const before = await totalsAfter(name)
    costs[name] = (await totalsAfter(name)).map((total, column) => total - (before[column] ?? 0))
  }
  t.deepEqual(costs, CALLS)
})

test('a cipher stream of Java takes about as many round trips as doFinal', async (t) => {
  if (!hasTools(t, 'java', 'cloudhsm-jce.jar')) return
  const { folder: cwd, file, ready } = await startInstance(t)
  const traffic = await countingRelay(t, file('relay'), ready.pkcs11Socket)
  const env = { HSMLAB_PKCS11_SOCKET: file('relay'), HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
  const java = launch(toolOf(t, 'java'), ['-cp', toolOf(t, 'cloudhsm-jce.jar'), join(root, 'test/costs/Stream.java')], {
    cwd,
    env,
  })
  t.teardown(() => killGroup(java))
  const [lines, errors] = [createInterface(java.stdout)[Symbol.asyncIterator](), text(java.stderr)]
  const tripsOf = async (kind: string): Promise<number> => {
    java.stdin.write(kind)
    return (await lines.next()).done === true ? t.fail(await errors) : traffic().requests
  }
  // The first message includes the login and the key.
  await tripsOf('d')
  t.deepEqual({ doFinal: await tripsOf('d'), stream: await tripsOf('s') }, JAVA_CIPHER)
})

test('hsmlab/client sends only the digest of a long message', async (t) => {
  const { file, ready } = await startInstance(t)
  const traffic = await countingRelay(t, file('relay'), ready.pkcs11Socket)
  await using hsm = await connect({ socket: file('relay'), username: 'user1', password: 'password1' })
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { token: false })
  const message = Buffer.alloc(1 << 20)
  traffic()
  const signature = await hsm.sign(privateKey, 'ECDSA-SHA256', message)
  const signing = traffic()
  t.true(await hsm.verify(publicKey, 'ECDSA-SHA256', message, signature))
  for (const { requests, bytes } of [signing, traffic()])
    t.true(requests === 1 && bytes < LONG_MESSAGE_BYTES_MAX, `${requests} requests have ${bytes} bytes`)
})

const RECEIVED = `
const [fs, { Socket }] = ['fs', 'net'].map(require)
const { push } = Socket.prototype
let bytes = 0
Socket.prototype.push = function (chunk, ...rest) {
  bytes += chunk?.length ?? 0
  return push.call(this, chunk, ...rest)
}
process.on('exit', () => fs.writeFileSync('received', String(bytes)))`

test('a short command receives only the records that its answer needs, and lists the same events', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t)
  const { folder: cwd, file, data } = instance
  await writeFile(file('received.cjs'), RECEIVED)
  const costOf = async (command: string) => {
    const env = { PATH: process.env['PATH'], HSMLAB_DATA: data, NODE_OPTIONS: `--require ${file('received.cjs')}` }
    const {
      status,
      stdout,
      text: output,
    } = await run(NODE, [bin('hsmlab'), ...command.split(' '), '--json'], { cwd, env })
    t.is(status, 0, output)
    return {
      lines: String(stdout).trimEnd().split('\n'),
      kilobytes: Number(await readFile(file('received'), 'utf8')) / 1000,
    }
  }
  const args = [join(root, 'test/costs/calls.py'), toolOf(t, 'libhsmlab_pkcs11.so')]
  const python = launch(toolOf(t, 'pytest with PyKCS11'), args, { cwd, env: instance.env })
  t.teardown(() => killGroup(python))
  const [lines, errors] = [createInterface(python.stdout)[Symbol.asyncIterator](), text(python.stderr)]
  const timeAfter = async (calls: string, count: number): Promise<string> => {
    python.stdin.write(calls.repeat(count))
    for (let done = 0; done < 2 * count; done += 1) if ((await lines.next()).done === true) t.fail(await errors)
    await setTimeout(2)
    return new Date().toISOString()
  }
  const EARLY = await timeAfter('a wrap\na token key\n', 1)
  const LATE = await timeAfter('a wrap\na session key\n', 2000)
  await timeAfter('a wrap\na token key\n', 2)
  const whole = await costOf('events')
  t.true(whole.kilobytes > 1500, `events receives ${whole.kilobytes} kB`)
  const expected: Record<string, ReadonlyArray<string>> = {
    'events -n 10': whole.lines.slice(-10),
    'events --since LATE': whole.lines.filter((line) => JSON.parse(line).atMicros >= Date.parse(LATE) * 1000),
  }
  for (const [command, limit] of Object.entries(SHORT_COMMANDS)) {
    const { kilobytes, lines: listed } = await costOf(command.replace('EARLY', EARLY).replace('LATE', LATE))
    t.true(kilobytes > 0 && kilobytes < limit, `${command} receives ${kilobytes} kB`)
    if (command in expected) t.deepEqual(listed, expected[command])
  }
})

/** Records each module that a process requires, and the length of each bundle that it compiles. */
const RECORDER = `
const [fs, vm, { prototype }] = ['fs', 'vm', 'module'].map(require)
const record = (what) => fs.appendFileSync(process.argv[1].endsWith('hsmlab.mjs') ? 'command' : 'host', what + '\\n')
const original = prototype.require
prototype.require = function (name) {
  record(name)
  return original.call(this, name)
}
vm.Script = class extends vm.Script {
  constructor(source, options) {
    super(source, options)
    record(source.length)
  }
}`

const loadedBy = async (t: ExecutionContext, { folder, file, data }: Home, command: string): Promise<string[]> => {
  await writeFile(file('recorder.cjs'), RECORDER)
  await writeFile(file('command'), '')
  const env = { PATH: process.env['PATH'], HSMLAB_DATA: data, NODE_OPTIONS: `--require ${file('recorder.cjs')}` }
  const result = await run(NODE, [bin('hsmlab'), ...command.split(' ')], { cwd: folder, env })
  t.is(result.status, 0, result.text)
  return (await readFile(file('command'), 'utf8')).split('\n')
}

test('a light command loads under a megabyte, and an embedded host loads no code for separate processes', async (t) => {
  const instance = await startInstance(t)
  await writeFile(instance.file('hsmlab.yaml'), 'empty: true\n')
  t.is((await instance.configure('configure-cli', '--disable-key-availability-check')).status, 0)
  for (const command of LIGHT_COMMANDS) {
    const loaded = await loadedBy(t, instance, command)
    const bytes = loaded.reduce((sum, line) => sum + (Number(line) || 0), 0)
    t.true(bytes > 0 && bytes < LIGHT_BYTES_MAX, `${command} loads ${bytes} bytes`)
    t.notRegex(loaded.join(' '), /classic-level|node:(http|tls)/, command)
  }
  t.notRegex(await readFile(instance.file('host'), 'utf8'), /node:http2/)
})
