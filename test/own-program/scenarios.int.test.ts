import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl, isRunning } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { until } from '../support/until.ts'
import { bin, type Home, makeHome } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

const SDK = JSON.stringify(join(root, 'node_modules/@aws-sdk/client-kms'))

/** Requests random bytes from KMS with the AWS SDK, using the given number of attempts. */
const RANDOM = `const kms = require(${SDK})
if (!process.env.AWS_ENDPOINT_URL) throw new Error('no endpoint')
const random = (maxAttempts) => new kms.KMSClient({ maxAttempts }).send(new kms.GenerateRandomCommand({ NumberOfBytes: 8 }))
`

const FILES = {
  'once.cjs': `${RANDOM}random(Number(process.argv[2])).catch((error) => {
  console.error('cannot go on with password1 <&>:', error.name)
  process.exit(3)
})`,
  'server.cjs': `${RANDOM}require('node:http').createServer((request, answer) => {
  if (request.url === '/health') return answer.end()
  if (request.url === '/quit') process.exit(7)
  random(1).then(() => answer.end(), (error) => answer.writeHead(503).end('KMS says ' + error.name))
}).listen(process.env.PORT, '127.0.0.1', () => console.log('listening with', process.env.HSMLAB_KEY_MY_KEY))`,
}

const NODE_ARGUMENTS = `${JSON.stringify(NODE)}, --no-warnings`

const chaosRun = async (home: Home, source: string, ...args: ReadonlyArray<string>) => {
  for (const [name, text] of Object.entries({ ...FILES, 'mine.yaml': source })) await writeFile(home.file(name), text)
  const paths = ['--html', 'report.html', '--json-report', 'report.json', '--junit', 'junit.xml']
  const ran = await run(NODE, [bin('hsmlab'), 'chaos', 'run', 'mine.yaml', ...paths, ...args], { cwd: home.folder })
  const read = (name: string) => readFile(home.file(name), 'utf8').catch(() => '{}')
  const report = JSON.parse(await read('report.json')) as Report
  return { ...ran, report, page: await read('report.html'), junit: await read('junit.xml') }
}

const THROTTLED = `name: throttled
duration: 1s
load: [{ name: signers, kind: sign-p256 }]
timeline: [{ at: 0s, fault: aws, action: 'kms:GenerateRandom', error: ThrottlingException, nth: 1 }]
assertions:
  - successRate: { of: signers, atLeast: 100% }
`

test.serial('a custom command without retries fails the scenario, and the reports show the cause', async (t) => {
  const home = await makeHome(t)
  const { status, stdout, text, report, page, junit } = await chaosRun(home, THROTTLED, '--', NODE, 'once.cjs', '1')
  t.is(status, 1, text)
  t.regex(
    stdout.toString(),
    /^throttled: FAILED \(seed 1, strict\)\n {2}Assertion FAILED: .*\n {4}Result: .*\n {2}The command failed once with exit code 3, .* during aws kms:GenerateRandom.*\n {4}Error: cannot go on with \*{4} <&>: ThrottlingException\n {4}Cause: kms:GenerateRandom returned ThrottlingException/,
  )
  t.like(report.calls.listed[0], { name: 'kms:GenerateRandom', nth: 1, struck: true, failed: true })
  t.true(page.indexOf('What failed') < page.indexOf('<svg'))
  t.true(page.includes('cannot go on with **** &lt;&amp;&gt;'))
  for (const all of [text, page, junit, JSON.stringify(report)]) t.false(all.includes('password1'))

  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const count = `import xml.etree.ElementTree as x; s = x.parse('junit.xml').find('testsuite')
print(s.get('failures'), [c.get('name') for c in s if c.find('failure') is not None], '<&>' in s.find('system-out').text)`
  const parsed = await run(python, ['-c', count], { cwd: home.folder })
  t.is(parsed.text.trim(), "1 ['all runs of the command succeed'] True")
})

test.serial('a custom command passes the scenario when its SDK retries', async (t) => {
  const { status, text, report } = await chaosRun(
    await makeHome(t),
    THROTTLED,
    '--no-strict',
    '--',
    NODE,
    'once.cjs',
    '3',
  )
  t.is(status, 0, text)
  t.false(report.isStrict)
  t.deepEqual(report.calls.byName[0]?.errors, { ThrottlingException: 1 })
})

test.serial('an outage hits a call in flight, so a signer without retries fails', async (t) => {
  const python = requireTool(t, 'python3')
  if (python === undefined) return
  const source = 'name: x\nduration: 1s\ntimeline: [{ at: 0s, fault: kill-az, zone: any-zone, for: 1s }]'
  const signer = join(root, 'examples/signers/no_retry.py')
  const { status, text } = await chaosRun(await makeHome(t), source, '--', python, '-B', signer)
  t.is(status, 1, text)
  t.regex(text, /\| cryptoki\.Pkcs11Error: C_Sign: CKR_DEVICE_ERROR\n[^]*The faults hit \d+ calls? of the program/)
})

const SERVER = `name: server
duration: 2s
setup: { keys: [{ name: my-key }] }
program:
  command: [${NODE_ARGUMENTS}, server.cjs]
  ready: { url: 'http://127.0.0.1:$PORT/health', output: listening, within: 2m }
load: [{ name: web, kind: http, url: 'http://127.0.0.1:$PORT/random', rate: 10/s, stop: 2s }]
timeline:
  - { at: 0s, fault: aws, action: 'kms:*', error: KMSInternalException, nth: 2 }
  - { at: 0s, do: run, command: 'echo on $PORT; exit 4', expect: failure }
  - { at: 1s, do: run, command: 'sleep 600', timeout: 100ms }
  - { at: 2s, do: run, command: [${NODE_ARGUMENTS}, -e, 'setTimeout(() => fetch(\`http://127.0.0.1:\${process.env.PORT}/quit\`).catch(() => setTimeout(() => {}, 1000)), 1000)'] }
assertions: [errors: { of: web, only: [HTTP 503], atLeast: 1 }]
`

test.serial('a scenario starts a program, waits until it is ready, probes it over HTTP and monitors it', async (t) => {
  const { status, text, report } = await chaosRun(await makeHome(t), SERVER)
  t.is(status, 1, text)
  t.true(report.assertions[0]?.holds, text)
  t.like(report.failures[0], { of: 'web', code: 'HTTP 503', count: 1, why: 'KMS says KMSInternalException' })
  const unexpected = report.events.filter(({ isUnexpected }) => isUnexpected === true).map((event) => event.text)
  t.is(unexpected.length, 2, text)
  t.is(unexpected[0], 'run sleep 600: no answer: sleep 600 did not end within 100 ms')
  t.regex(unexpected[1] ?? '', /^the program ended: exit 7/)
  const output = report.output.lines.map((line) => `${line.of}: ${line.text}`).join('\n')
  t.regex(output, /^program: listening with server-\w+-my-key\nrun 1: on \d+$/)
})

test.serial('a program that does not become ready stops the run, and its last output is shown', async (t) => {
  const source = 'name: x\nduration: 1s\nprogram: { command: "echo no settings >&2; exit 9", ready: { output: up } }'
  const { status, text, junit } = await chaosRun(await makeHome(t), source)
  t.is(status, 2)
  t.regex(text, /NOT RUN\nthe program ended: exit 9: no settings\n {2}\| no settings/)
  t.regex(junit, /errors="1"/)
})

test.serial("a run's instance and child processes stop with the run, even after kill -9", async (t) => {
  const home = await makeHome(t)
  const command = 'sleep 600 & echo $! $HSMLAB_DATA > part; mv part told; wait'
  const begun = 'timeline: [{ at: 0s, do: run, command: touch begun }]'
  await writeFile(home.file('mine.yaml'), `name: x\nduration: 5m\nprogram: { command: "${command}" }\n${begun}`)
  const running = launch(NODE, [bin('hsmlab'), 'chaos', 'run', 'mine.yaml'], { cwd: home.folder })
  await until(async () => existsSync(home.file('told')) && existsSync(home.file('begun')), Boolean)
  const [sleeper = '', data = ''] = (await readFile(home.file('told'), 'utf8')).trim().split(' ')
  const { pid } = JSON.parse(await readFile(join(data, 'instance.json'), 'utf8')) as { pid: number }
  running.kill('SIGKILL')
  await once(running, 'exit')
  const left = async () => ({ command: isRunning(Number(sleeper)), instance: isRunning(pid), folder: existsSync(data) })
  const found = await until(left, (each) => !Object.values(each).includes(true))
  t.deepEqual(found, { command: false, instance: false, folder: false })
})

const sharedInstance = shareInstance(test)

test.serial(
  "an instance with the default rules runs a user's program, unless the run asks for all rules",
  async (t) => {
    const instance = await sharedInstance()
    const ran = await chaosRun(instance, THROTTLED, '--data', instance.data, '--', 'true')
    t.is(ran.status, 5, ran.text)
    const refused = await chaosRun(instance, THROTTLED, '--data', instance.data, '--strict', '--', 'true')
    t.is(refused.status, 2)
    t.regex(refused.text, /hsmlab up --strict --data \S+, or add --fresh or --no-strict/)
  },
)

test.serial('the console rejects scenarios that run commands or request URLs', async (t) => {
  const instance = await sharedInstance()
  const control = await connectControl(instance.data)
  if (E.isLeft(control)) return t.fail(control.left.message)
  t.teardown(control.right.close)
  const touch = `command: [touch, ${JSON.stringify(instance.file('ran'))}]`
  for (const lines of [
    `program: { ${touch} }`,
    `timeline: [{ at: 0s, do: run, ${touch} }]`,
    `load: [{ name: a, kind: command, ${touch} }]`,
    `load: [{ name: a, kind: http, url: '${instance.ready.endpoint}' }]`,
  ]) {
    await writeFile(instance.file('mine.yaml'), `name: x\nduration: 1s\nstrict: false\n${lines}`)
    const name = instance.file('mine.yaml')
    t.like(await control.right.call('runScenario', { name }), { left: { code: 'NoSuchScenario' } })
    t.regex((await instance.hsmlab('chaos', 'run', '--from-console', name)).text, /does not start from the console/)
  }
  t.false(existsSync(instance.file('ran')))
})

test('chaos check accepts the built-in scenarios, and validates AWS action names', async (t) => {
  const home = await makeHome(t)
  const { scenarios } = await home.asked<{ scenarios: Array<{ name: string }> }>('chaos', 'scenarios')
  const shipped = await home.hsmlab('chaos', 'check', ...scenarios.map(({ name }) => name))
  t.is(shipped.status, 0, shipped.text)
  await writeFile(home.file('mine.yaml'), THROTTLED.replace('Random', 'Radnom').replace('Throttling', 'Throtling'))
  const { status, text } = await home.hsmlab('chaos', 'check', home.file('mine.yaml'))
  t.is(status, 2)
  t.regex(text, /:4: .*Did you mean kms:GenerateRandom\?\n.*:4: .*did you mean ThrottlingException\?/)
})

test.serial('a command finds the keys of --fixtures', async (t) => {
  const fixtures = ['--fixtures', join(root, 'examples/signers/keys.yaml')]
  const signer = join(root, 'examples/signers/kms-corrected.mjs')
  const { status, text } = await chaosRun(
    await makeHome(t),
    'name: x\nduration: 100ms',
    ...fixtures,
    '--',
    NODE,
    signer,
  )
  t.is(status, 0, text)
})
