import { readFile, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { packageVersion, readInstanceFile, withStandInFolder } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import { freePorts } from '../support/free-ports.ts'
import { bin, makeHome, startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const NOBODY = 65_534
const REFUSAL = /only its owner and root, and this connection is from user 65534\..*--share.*--host.* 403$/s

/** The body and the status of a request that the user `nobody` sends. */
const asNobody = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<string> => {
  const all = ['--disable', '--silent', '--insecure', '--write-out', ' %{http_code}', ...args]
  return (await run(toolOf(t, 'curl'), all, { uid: NOBODY, cwd: '/', env: {} })).text
}

const signed = (service: string): ReadonlyArray<string> => [
  '--aws-sigv4',
  `aws:amz:us-east-1:${service}`,
  '--user',
  'any:thing',
]
const LIST_KEYS = [
  ...signed('kms'),
  '-H',
  'X-Amz-Target: TrentService.ListKeys',
  '-H',
  'Content-Type: application/x-amz-json-1.1',
  '-d',
  '{}',
]

test('another user is refused in the protocol of each service, and can read only the simulated subnets', async (t) => {
  if (!hasTools(t, 'root', 'curl')) return
  const { endpoint } = (await startInstance(t)).ready
  for (const [args, code] of [
    [[...LIST_KEYS, endpoint], '"__type":"AccessDeniedException"'],
    [[...LIST_KEYS, endpoint.replace('http:', 'https:')], '"__type":"AccessDeniedException"'],
    [[...signed('s3'), `${endpoint}/bucket/key`], '<Error><Code>AccessDenied<'],
    [[...signed('s3'), `${endpoint}/_hsmlab/hsm-subnets`], '<Error><Code>AccessDenied<'],
    [
      [...signed('ec2'), '-d', 'Action=DescribeVpcs&Version=2016-11-15', endpoint],
      '<Errors><Error><Code>UnauthorizedOperation<',
    ],
    [[...signed('sts'), '-d', 'Action=GetCallerIdentity&Version=2011-06-15', endpoint], '</Type><Code>AccessDenied<'],
    ...['', 'health', 'metrics', 'bucket/key'].map((path) => [[`${endpoint}/${path}`], 'hsmlab serves'] as const),
  ] as const) {
    const response = await asNobody(t, ...args)
    t.regex(response, REFUSAL)
    t.true(response.includes(code), response)
  }
  t.regex(await asNobody(t, `${endpoint}/_hsmlab/hsm-subnets`), /^[\d./\n]* 200$/)
})

test('another user cannot use the link of the start screen, and no unrequested output has the token', async (t) => {
  if (!hasTools(t, 'root', 'curl')) return
  const instance = await startInstance(t, { permanent: true })
  const { origin, hash } = new URL((JSON.parse(instance.said().output) as Readonly<{ console: string }>).console)
  const [code, token = ''] = [hash.replace('#code=', ''), instance.env['HSMLAB_API_TOKEN']]
  t.regex(await asNobody(t, '-d', code, `${origin}/login`), / 401$/)
  t.is(await (await fetch(`${origin}/login`, { method: 'POST', body: code })).text(), token)
  t.false(JSON.stringify(instance.said()).includes(token))
  for (const args of [['status', '--json'], ['status', '--all'], ['logs']])
    t.false((await instance.hsmlab(...args)).text.includes(token))
})

test("the browser's arguments, which every user can read, have a code and not the token", async (t) => {
  if (!hasTools(t, 'root', 'curl')) return
  const { env, file, folder } = await startInstance(t)
  await writeFile(file('xdg-open'), `#!/bin/sh\necho "$@" >'${file('arguments')}'\n`, { mode: 0o700 })
  const { text } = await run(NODE, [bin('hsmlab'), 'open'], { env: { ...env, PATH: folder } })
  t.regex(text, /^http:\/\/127\.0\.0\.1:\d+\/#code=[\da-f]{32}\n$/)
  t.false(text.includes(env['HSMLAB_API_TOKEN'] ?? ''))
  await until(
    () => readFile(file('arguments'), 'utf8').catch(() => ''),
    (written) => written === text,
  )
})

test('the tunnel to the endpoint of a remote instance serves only its own user', async (t) => {
  if (!hasTools(t, 'root', 'curl')) return
  const { HSMLAB_API_URL: url = '', HSMLAB_API_TOKEN: token } = (await startInstance(t)).env
  const result = await withStandInFolder({ url, token, ca: undefined, version: packageVersion() }, async (folder) => {
    const health = `${(await readInstanceFile(folder))?.endpoint}/health`
    t.regex(await asNobody(t, health), /another user.* 403$/s)
    return E.right((await fetch(health)).status)
  })
  t.deepEqual(result, E.right(200))
})

for (const isShared of [false, true]) {
  for (const isOverNats of [false, true]) {
    test(`${isOverNats ? 'over NATS' : 'in one process'}, ${isShared ? '--share admits' : 'a named loopback refuses'} other users`, async (t) => {
      if (!hasTools(t, 'root', 'curl', 'nats-server')) return
      process.env['HSMLAB_NATS_SERVER'] = toolOf(t, 'nats-server')
      const [home, [port]] = [await makeHome(t), await freePorts(5)]
      const nats = isOverNats ? ['--nats', 'local', '--metrics-port', String(port)] : []
      const access = isShared ? ['--share', home.file('shared')] : ['--host', 'localhost']
      const { endpoint } = (await up(t, home, '--empty', ...nats, ...access)).ready
      const expected = isShared ? / 200$/ : REFUSAL
      t.regex(await asNobody(t, ...LIST_KEYS, endpoint), expected)
      if (isOverNats) t.regex(await asNobody(t, `http://127.0.0.1:${port}/metrics`), expected)
    })
  }
}
