import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { PIN } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup } from '../support/run.ts'
import { hasTools } from '../support/tools.ts'
import { privateHome } from './private-home.ts'

/** Prints the process ids of itself, a child and the instance, then waits. Answers SIGUSR2, and exits with code 7 on SIGTERM. */
const WAITER = `trap '' USR2; sleep 600 & trap 'echo signalled' USR2; trap 'exit 7' TERM
echo $$ $! $(head -n 1 "$HSMLAB_DATA/pid"); wait; wait`

const startWaiter = async (t: ExecutionContext) => {
  const home = await privateHome(t)
  const child = home.launch('run', '--empty', '--', 'sh', '-c', WAITER)
  t.teardown(() => killGroup(child))
  const [line] = (await once(child.stdout, 'data')) as [Buffer]
  const pids = line.toString().trim().split(' ').map(Number)
  t.deepEqual(pids.map(isRunning), [true, true, true])
  // The command may print before the run has told its host whom to kill. The run passes a signal on only after that.
  child.kill('SIGUSR2')
  await once(child.stdout, 'data')
  const left = async () => [...pids.filter(isRunning), ...(await home.leftBehind())]
  return { child, untilNothingIsLeft: () => until(left, ({ length }) => length === 0) }
}

test('the command uses the private instance even if the environment points to another instance', async (t) => {
  if (!hasTools(t, 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
  const home = await privateHome(t, { HSMLAB_PKCS11_SOCKET: '/nowhere/pkcs11.sock' })
  const script = `pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" -l -p ${PIN} --keypairgen --private --key-type EC:prime256v1 -a first`
  const result = await home.hsmlab('run', '--', 'sh', '-c', script)
  t.is(result.status, 0, result.text)
  t.regex(result.text, /label: +first/)
  t.deepEqual(await home.leftBehind(), [])
})

test('two concurrent runs that share a settings file have their own output and exit code', async (t) => {
  const home = await privateHome(t)
  await writeFile(home.file('hsmlab.yaml'), 'port: 4590\ndata: kept\ndetach: true\nempty: true\n')
  const script = `fetch(process.env.AWS_ENDPOINT_URL).then((answer) => {
    console.log(answer.status, process.argv[2], process.env.AWS_ENDPOINT_URL)
    process.exit(Number(process.argv[1]))
  })`
  const both = await Promise.all(
    ['0', '42'].map((code) => home.hsmlab('run', '--', NODE, '-e', script, code, '--json')),
  )
  t.like(both, [{ status: 0 }, { status: 42 }])
  for (const { stdout } of both) t.regex(stdout.toString(), /^200 --json http:\/\/127\.0\.0\.1:\d{5}\n$/)
  t.deepEqual(await home.leftBehind(), [])
  await t.throwsAsync(readFile(home.file('kept')), { code: 'ENOENT' })
})

for (const [name, code] of [
  ['SIGTERM', 7],
  ['SIGHUP', 129],
] as const) {
  test(`${name} is forwarded to the command, and the exit code is ${code}`, async (t) => {
    const { child, untilNothingIsLeft } = await startWaiter(t)
    child.kill(name)
    t.deepEqual(await once(child, 'exit'), [code, null])
    await untilNothingIsLeft()
  })
}

test('kill -9 of the process group leaves no command, instance or folder behind', async (t) => {
  const { child, untilNothingIsLeft } = await startWaiter(t)
  killGroup(child)
  await untilNothingIsLeft()
})

test('a failed start and a missing command have distinct exit codes', async (t) => {
  const home = await privateHome(t)
  const refused = await home.hsmlab('run', '--fixtures', 'none.yaml', '--', 'true')
  t.is(refused.status, 125)
  t.regex(refused.stderr, /none\.yaml/)
  const missing = await home.hsmlab('run', '--empty', '--', 'no-such-program')
  t.is(missing.status, 127)
  t.regex(missing.stderr, /no-such-program cannot be run: there is no such file/)
  t.deepEqual(await home.leftBehind(), [])
})

test('a refused option ends the command, although its host has started already', async (t) => {
  const home = await privateHome(t)
  t.like(await home.hsmlab('run', '--no-such-option', '--', 'true'), { status: 2 })
  t.deepEqual(await home.leftBehind(), [])
})

const TWO_EMULATORS = `
const sdk = (name) => require(process.argv[1] + '/node_modules/@aws-sdk/client-' + name)
if (!process.env.AWS_ENDPOINT_URL) process.exit(1)
Promise.all([
  new (sdk('kms').KMS)({}).createKey({}).then(({ KeyMetadata }) => KeyMetadata.KeyState),
  new (sdk('cloudhsm-v2').CloudHSMV2)({}).describeClusters({}).then(({ Clusters }) => Clusters.length),
  new (sdk('s3').S3)({}).getObject({ Bucket: 'bucket', Key: 'k' }).then(({ Body }) => Body.transformToString()),
]).then((results) => console.log(results.join(' ')))`

test('with --services, the SDK sends the named services to hsmlab and the rest to another server', async (t) => {
  const other = createServer((_, response) => response.end('other')).listen(0, '127.0.0.1')
  t.teardown(() => void other.close())
  await once(other, 'listening')
  const home = await privateHome(t, { AWS_ENDPOINT_URL: `http://127.0.0.1:${(other.address() as AddressInfo).port}` })
  const { stdout, text } = await home.hsmlab(
    'run',
    '--empty',
    '--services',
    'kms,cloudhsmv2',
    '--',
    NODE,
    '-e',
    TWO_EMULATORS,
    root,
  )
  t.is(stdout.toString(), 'Enabled 0 other\n', text)
})
