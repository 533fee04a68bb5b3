import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { KMS } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { p11KitModule } from '@hsmlab/pkcs11-module'
import { leaveOut, NODE } from '@hsmlab/ports/programs'
import { startCluster } from '@hsmlab/testing'
import { ADMIN, bin, type CliLogin, type Home, startInstance, up, USER1 } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'
import { until } from '../support/until.ts'

const OWN_PASSWORD = 'myOwnPass1'
/** More attempts than lock a user. */
const ATTEMPTS = 7

const nameOf = ({ pin }: CliLogin): string => pin.slice(0, pin.indexOf(':'))
const changed = (login: CliLogin): CliLogin => ({ ...login, pin: `${nameOf(login)}:${OWN_PASSWORD}` })

const setPassword = async (t: ExecutionContext, home: Home, login: CliLogin, password = OWN_PASSWORD) => {
  const user = ['--username', nameOf(login), '--role', login.role, '--password', password]
  const { status, text } = await home.cloudhsmCli(login, 'user', 'change-password', ...user)
  t.is(status, 0, text)
}

const assertNoAttempt = async (t: ExecutionContext, home: Home): Promise<void> => {
  const { text } = await home.hsmlab('events', '--all', '--json')
  t.true(text.includes('LoginSucceeded'))
  t.false(text.includes('LoginRefused'))
}

const inject = async (home: Home, ...fault: ReadonlyArray<string>) => home.asked('chaos', ...fault)
const faultsOf = async (home: Home) => (await home.status()).faults.map(({ text }) => text)

const started = (t: ExecutionContext, { data }: Home, ...args: ReadonlyArray<string>) => {
  const child = launch(NODE, [bin('hsmlab'), ...args, '--data', data], {})
  t.teardown(() => killGroup(child))
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
  return { child, ended: once(child, 'close'), output: async () => output }
}

test('KMS, the benchmark and an exercise name a changed password without trying it', async (t) => {
  const instance = await startInstance(t)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'any' }
  const kms = new KMS({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 })
  const describe = () => kms.describeKey({ KeyId: 'alias/hsmlab' })
  for (const login of [ADMIN, USER1]) await setPassword(t, instance, login)
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1)
    await t.throwsAsync(describe, { message: /password of admin, but that password has been changed.*change-password/ })
  for (const args of ['bench --running', 'learn sign-a-file', 'learn read-the-audit --json'])
    t.regex((await instance.hsmlab(...args.split(' '))).text, /needs the published password of/)
  await assertNoAttempt(t, instance)
  await setPassword(t, instance, changed(ADMIN), 'password1')
  await t.notThrowsAsync(describe)
})

test('fixtures, a kit and a search try no changed password, and fixtures take the new one', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  for (const login of [ADMIN, USER1]) await setPassword(t, instance, login)
  const from = instance.file('saved')
  await instance.asked('save', from)
  await instance.stop()

  const cluster = await startCluster({ from })
  t.teardown(cluster.stop)
  await t.throwsAsync(cluster.login(), { message: /published password of user1 .* has been changed/ })
  await t.notThrowsAsync(cluster.login({ username: 'user1', password: OWN_PASSWORD }))

  const recipe = instance.file('recipe.yaml')
  const load = 'load: [{ name: a, kind: command, command: "true" }]'
  await writeFile(recipe, `name: a\nduration: 1s\nsetup: { keys: [{ name: k }] }\n${load}`)
  t.regex(
    (await instance.hsmlab('chaos', 'explore', '--scenario', recipe, '--from', from)).text,
    /published\s+password\s+of\s+user1/,
  )

  const file = instance.file('fixtures.yaml')
  const withUsers = (password: string) =>
    writeFile(
      file,
      `users: [{ name: user1, password: ${password} }, { name: admin, role: admin, password: ${OWN_PASSWORD} }, { name: app, password: appPassword1 }]\nkeys: [{ label: k }]`,
    )
  await withUsers('outdated1')
  const { text } = await instance.hsmlab('up', '--port', '0', '--console-port', '0', '--fixtures', file)
  t.regex(text.replaceAll(/\s+/g, ' '), /needs the file's password of user1, but that password has been changed/)
  await withUsers(OWN_PASSWORD)
  await up(t, instance, '--fixtures', file)
  await assertNoAttempt(t, instance)
})

test('status shows each locked user, with a fix that depends on whether an admin is left', async (t) => {
  const instance = await startInstance(t)
  const lock = async (login: CliLogin) => {
    await Promise.all(Array.from({ length: ATTEMPTS }, () => instance.cloudhsmCli(changed(login), 'key', 'list')))
    return (await instance.status()).clusters[0]?.lockedUsers?.map(({ username, fix }) => `${username}: ${fix}`).sort()
  }
  t.regex(String(await lock(USER1)), /^user1: .*change-password --username user1 --role crypto-user$/)
  t.regex(String(await lock(ADMIN)), /^admin: .*backup restore.*,user1: .*backup restore/)
  const { status, text } = await instance.hsmlab('status')
  t.is(status, 0)
  t.regex(text, /The admin "admin" is locked on all HSMs/)
})

test("an interrupted benchmark heals its zone and removes its keys, and leaves the user's fault", async (t) => {
  if (p11KitModule() === undefined) return leaveOut(t, 'this machine lacks p11-kit')
  const instance = await startInstance(t)
  await inject(instance, 'latency', 'us-east-1a', '--millis', '1')
  const own = await faultsOf(instance)
  const bench = started(t, instance, 'bench', '--running')
  await until(
    () => faultsOf(instance),
    ({ length }) => length > 1,
  )
  bench.child.kill('SIGTERM')
  t.deepEqual(await bench.ended, [130, null], await bench.output())
  t.deepEqual(await faultsOf(instance), own)
  t.notRegex((await instance.cloudhsmCli(USER1, 'key', 'list')).text, /hsmlab-bench/)
})

test("an interrupted exercise heals the zone of its step, and leaves the user's fault", async (t) => {
  const instance = await startInstance(t)
  const learning = started(t, instance, 'learn', 'lose-a-zone')
  await until(learning.output, (text) => text.includes('○'))
  for (const zone of ['us-east-1a', 'us-east-1b']) await inject(instance, 'kill-az', zone)
  learning.child.kill('SIGINT')
  t.deepEqual(await learning.ended, [0, null])
  t.deepEqual(await faultsOf(instance), ['kill-az us-east-1b'])
})
