import { once } from 'node:events'
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { text as textOf } from 'node:stream/consumers'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { runExplore, idsOf } from '../own-program/explored.ts'
import { type PrivateHome, privateHome } from '../own-program/private-home.ts'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup } from '../support/run.ts'
import { until } from '../support/until.ts'

const startTemporary = async (t: ExecutionContext, environment: NodeJS.ProcessEnv = {}) => {
  const home = await privateHome(t, environment)
  await writeFile(home.file('hsmlab.yaml'), 'empty: true\nport: 4590\n')
  const child = home.launch('temporary')
  t.teardown(() => killGroup(child))
  const [line] = (await once(child.stdout, 'data')) as [Buffer]
  t.regex(line.toString(), /^\{.*\}\n$/)
  return { home, child, variables: JSON.parse(line.toString()) as Record<string, string> }
}

test('hsmlab temporary prints its variables, outlives Ctrl-C, and stops when standard input closes', async (t) => {
  const { home, child, variables } = await startTemporary(t, { HSMLAB_URL: 'https://localhost:1', HSMLAB_RUN: 'ended' })
  const { AWS_ENDPOINT_URL: endpoint = '', HSMLAB_URL: inherited } = variables
  t.is(inherited, '')
  child.kill('SIGINT')
  t.is((await fetch(endpoint)).status, 200)
  t.notRegex(endpoint, /:4590$/)
  child.stdin.end()
  t.deepEqual(await once(child, 'exit'), [0, null])
  t.deepEqual(await home.leftBehind(), [])
})

test('hsmlab temporary leaves nothing behind after SIGKILL', async (t) => {
  const { home, child } = await startTemporary(t)
  killGroup(child)
  await until(home.leftBehind, ({ length }) => length === 0)
})

test('hsmlab temporary reports an instance that stops early, or does not start', async (t) => {
  const { home, child, variables } = await startTemporary(t)
  const [errors, exit] = [textOf(child.stderr), once(child, 'exit')]
  process.kill(Number.parseInt(await readFile(join(variables['HSMLAB_DATA'] ?? '', 'pid'), 'utf8')), 'SIGKILL')
  t.deepEqual(await exit, [1, null])
  t.regex(await errors, /killed by SIGKILL/)
  const refused = await home.hsmlab('temporary', '--fixtures', 'missing.yaml')
  t.deepEqual([refused.status, refused.stdout.toString()], [125, ''])
  t.regex(refused.stderr, /missing\.yaml/)
  t.deepEqual(await home.leftBehind(), [])
})

/** Creates a project with `suite.mjs`, in which `kms(cluster)` is a client of the AWS SDK. */
const projectWith = async (t: ExecutionContext, suite: string): Promise<PrivateHome> => {
  const home = await privateHome(t)
  await mkdir(home.file('node_modules'))
  await symlink(root, home.file('node_modules/hsmlab'))
  await symlink(join(root, 'node_modules/@aws-sdk'), home.file('node_modules/@aws-sdk'))
  await writeFile(
    home.file('suite.mjs'),
    `import { KMS } from '@aws-sdk/client-kms'
    import { startCluster } from 'hsmlab/testing'
    const kms = ({ endpoint }) => new KMS({ endpoint })
    const ofRun = { endpoint: process.env.AWS_ENDPOINT_URL }
    ${suite}`,
  )
  return home
}

test('the clusters of a suite have the state and the options of hsmlab run, and its profile counts their calls', async (t) => {
  const home = await projectWith(
    t,
    `const keysOf = async (cluster) => (await kms(cluster).listKeys({})).Keys.length
    await kms(ofRun).createKey({})
    const first = await startCluster()
    await kms(first).createKey({})
    await first.inject({ fault: 'kill-az', zone: 'us-east-1a' })
    const second = await startCluster()
    const third = await startCluster({ empty: true })
    const [signer, other] = await Promise.all([first.login(), second.login()])
    const key = await other.generateKey('AES-256', { label: 'orders' })
    const encrypted = await other.encrypt(key, 'AES-GCM', Buffer.alloc(16_000, 7))
    const seen = {
      isOfRun: [first, second].map(({ endpoint }) => endpoint === ofRun.endpoint),
      keys: [await keysOf(first), await keysOf(second), await keysOf(third)],
      hsmKeys: (await signer.findKeys('orders')).length,
      decrypted: Buffer.alloc(16_000, 7).equals(await other.decrypt(key, 'AES-GCM', encrypted)),
      strict: [(await second.status()).strict, (await third.status()).strict],
    }
    await first.stop()
    console.log(JSON.stringify({ ...seen, keysAfter: await keysOf(ofRun) }))`,
  )
  const script = `'${NODE}' suite.mjs && '${NODE}' '${bin('hsmlab')}' temporary | grep -qF "$HSMLAB_DATA"`
  const result = await home.hsmlab('run', '--strict', '--profile', '--', 'sh', '-c', script)
  t.is(result.status, 0, result.text)
  t.deepEqual(JSON.parse(result.stdout.toString()), {
    isOfRun: [true, false],
    keys: [2, 1, 0],
    hsmKeys: 0,
    decrypted: true,
    strict: [true, true],
    keysAfter: 1,
  })
  const { calls } = JSON.parse(await readFile(home.file('hsmlab-reports/profile.json'), 'utf8')) as {
    calls: ReadonlyArray<{ name: string; count: number }>
  }
  t.deepEqual(Object.fromEntries(calls.map(({ name, count }) => [name, count])), {
    'kms:CreateKey': 2,
    'kms:ListKeys': 4,
  })
  t.deepEqual(await home.leftBehind(), [])
})

test('explore numbers the calls of a suite across its resets, and sees what it leaves before each', async (t) => {
  const home = await projectWith(
    t,
    `const cluster = await startCluster({ empty: true })
    await cluster.checkpoint()
    await kms(cluster).createKey({})
    await cluster.reset()
    await kms(cluster).createKey({})`,
  )
  const search = ['--only', 'lost-answer', '--jobs', '1', '--timeout', '50s', '--', NODE, 'suite.mjs']
  const found = await runExplore(home, '--empty', ...search)
  t.deepEqual(idsOf(found), ['leaves-more/kms-key/kms:CreateKey#1', 'leaves-more/kms-key/kms:CreateKey#2'])
  const refused = await home.hsmlab('chaos', 'explore', ...search)
  t.is(refused.status, 2)
  t.regex(refused.text, /give the same options to hsmlab chaos explore/)
  t.deepEqual(await home.leftBehind(), [])
})
