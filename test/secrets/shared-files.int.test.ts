/* A program gets secrets in every way, and prints them all. No file or output that people share may contain one. */
import { randomBytes } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, type Owner, up, USER1 } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { filesIn, outputHaystack } from '../support/secrets/haystacks.ts'
import { findSecrets } from '../support/secrets/needles.ts'

const madeUp = () => `made-up-${randomBytes(8).toString('hex')}`
const VALUES = { variable: madeUp(), option: madeUp(), header: madeUp(), url: madeUp(), setup: madeUp() }
const needlesOf = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name, bytes: Buffer.from(value) }))

/** It calls KMS without a retry, once or for each request, and fails without its secret. */
const PROGRAM = `import { createServer } from 'node:http'
const given = [...process.argv, process.env.DEPLOY_TOKEN].join(' ')
console.error('error:', given)
if (!given.includes('${VALUES.option}')) process.exit(9)
const call = () => fetch(process.env.AWS_ENDPOINT_URL, { method: 'POST', body: '{"KeyId":"alias/hsmlab","Plaintext":"AA=="}', headers: {
  'x-amz-target': 'TrentService.Encrypt', 'content-type': 'application/x-amz-json-1.1',
  authorization: 'AWS4-HMAC-SHA256 Credential=000000000000/20260101/us-east-1/kms/aws4_request, SignedHeaders=host, Signature=' + '0'.repeat(64) } })
if (process.argv[2] !== 'serve') process.exitCode = (await call()).ok ? 0 : 1
else createServer(async (request, response) => {
  const echo = request.url + JSON.stringify(request.headers)
  console.log(echo)
  response.writeHead((await call()).status).end(echo)
}).listen(process.env.PORT, '127.0.0.1')`

const project = async (t: Owner) => {
  const home = await makeHome(t)
  const cwd = home.file('project')
  await mkdir(cwd)
  await writeFile(home.file('app.mjs'), PROGRAM)
  const ran: CommandResult[] = []
  const hsmlab = async (args: string[], variables = {}) => {
    const env = { ...process.env, DEPLOY_TOKEN: VALUES.variable, ...variables }
    const result = await run(NODE, [bin('hsmlab'), ...args], { cwd, env })
    ran.push(result)
    return result
  }
  const leaks = async (values: Record<string, string> = VALUES) =>
    findSecrets(needlesOf(values), [...(await filesIn(cwd)), outputHaystack(ran)])
  const command = (mode: string) => [
    process.execPath,
    home.file('app.mjs'),
    mode,
    '--api-key',
    VALUES.option,
    VALUES.variable,
  ]
  return { home, cwd, hsmlab, leaks, command }
}

test('the files of init, of a profile and of a search hold no secret, and the finding repeats with its variables', async (t) => {
  const { cwd, hsmlab, leaks, command } = await project(t)
  t.is((await hsmlab(['init', '--', ...command('once')])).status, 0)
  await run(NODE, [bin('hsmlab'), 'run', '--profile', '--', ...command('once')], { cwd })
  const options = ['--jobs', '1', '--only', 'error', '--setup', `SETUP_PASSWORD=${VALUES.setup} env`, '--json']
  const search = await hsmlab(['chaos', 'explore', ...options, '--', ...command('once')])
  t.is(search.status, 1, search.text)
  const [{ scenario }] = JSON.parse(search.stdout.toString()).findings
  t.like(await hsmlab(['chaos', 'run', scenario]), { status: 2 })
  const repeated = await hsmlab(['chaos', 'run', scenario], { API_KEY: VALUES.option, SETUP_PASSWORD: VALUES.setup })
  t.is(repeated.status, 1, repeated.text)
  t.regex(repeated.text, /exit 1/)
  t.deepEqual(await leaks(), [])
})

test('the reports of a scenario, and the scenario of its random faults, hold no secret', async (t) => {
  const { home, cwd, hsmlab, leaks, command } = await project(t)
  const url = `http://127.0.0.1:$PORT/?token=${VALUES.url}`
  const scenario = {
    name: 'own',
    duration: '2s',
    program: { command: command('serve'), ready: { url } },
    load: [
      { name: 'web', kind: 'http', url, headers: { Authorization: `Bearer ${VALUES.header}` } },
      { name: 'job', kind: 'command', command: command('once') },
    ],
    timeline: [
      { at: '0s', do: 'run', command: `echo --password ${VALUES.setup}; exit 1` },
      { at: '0s', fault: 'aws', action: 'kms:Encrypt', error: 'KMSInternalException', for: '1s' },
      { at: '100ms', random: ['slow-hsm'], every: '500ms' },
    ],
  }
  await writeFile(home.file('own.yaml'), JSON.stringify(scenario))
  const result = await hsmlab(['chaos', 'run', home.file('own.yaml'), '--junit', 'junit.xml'])
  t.is(result.status, 1, result.text)
  t.regex(await readFile(join(cwd, 'hsmlab-reports/own.expanded.yaml'), 'utf8'), /\$\{secret:AUTHORIZATION\}/)
  t.regex(await readFile(join(cwd, 'hsmlab-reports/own.json'), 'utf8'), /Bearer \*{4}/)
  t.deepEqual(await leaks(), [])
})

test('the reports of an incident hold no secret', async (t) => {
  const { hsmlab, leaks, command } = await project(t)
  const result = await hsmlab(['chaos', 'run', 'hsm-restarts', '--junit', 'junit.xml', '--', ...command('once')])
  t.regex(result.text, /hsm-restarts\.html/)
  t.deepEqual(await leaks(), [])
})

test('no export of an instance holds its token or the key of one of its CAs', async (t) => {
  const { home, hsmlab, leaks } = await project(t)
  const { env } = await up(t, home)
  await home.cloudhsmCli(USER1, ...'key generate-symmetric aes --label orders --key-length-bytes 32'.split(' '))
  const keyIn = async (path: string) =>
    JSON.parse(await readFile(join(home.data, path), 'utf8')).privateKey.split('\n')[2]
  const values = {
    token: env['HSMLAB_API_TOKEN'] ?? '',
    "the console's CA": await keyIn('keys/console-ca.json'),
    "the endpoint's CA": await keyIn('services/region/endpoint-ca.json'),
  }
  const commands = ['status', 'status --json', 'logs', 'metrics', 'events --json', 'why', 'audit report']
  for (const command of [...commands, 'audit key orders --bundle bundle.tar', 'save state']) {
    const { status, text } = await hsmlab([...command.split(' '), '--data', home.data])
    t.is(status, 0, text)
  }
  t.deepEqual(await leaks(values), [])
  const inJob = await hsmlab(['env', '--format', 'github', '--data', home.data], { GITHUB_ACTIONS: 'true' })
  t.true(
    inJob.stderr.split('\n').includes(`::add-mask::${values.token}`),
    "the runner hides the token in the job's log",
  )
})
