import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, type Home, makeHome, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { countedCluster } from './counted-cluster.ts'

/** Counts guard the speed, because they are the same on every machine. Raise one only on purpose. */

/**
 * The calls of calls.py on three HSMs. Each new key or session is destroyed again. PyKCS11 adds a round trip: it asks for the length of
 * each output first, and continues a search until no object is left.
 */
// prettier-ignore
const CALLS = {
  //                    round trips, HSM requests, log records, syncs
  'a signature':        [2, 1, 0, 0],
  'an HMAC':            [2, 1, 0, 0],
  'an encryption':      [2, 1, 0, 0],
  'a search by label':  [4, 3, 0, 0],
  'a further session':  [2, 0, 0, 0],
  'a session key':      [2, 2, 2, 4],
  'a token key':        [2, 10, 7, 14],
  'a wrap':             [2, 2, 1, 2],
  'an unwrapped key':   [2, 2, 2, 4],
  'a logout and login': [2, 6, 6, 12],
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
