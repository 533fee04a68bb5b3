import { writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { CreateKeyCommand, KMSClient, ScheduleKeyDeletionCommand } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { API_OPERATIONS, type ApiOperations } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { ownAddress } from '../support/network.ts'
import { bin, makeHome } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

const instance = shareInstance(test, { args: ['--allow-reset'] })

type Json = Readonly<Record<string, unknown>>
type Answer = Readonly<{ status: number; body: Json }>

const ask = async (method: string, path: string, body?: unknown, headers: Json = {}): Promise<Answer> => {
  const { env } = await instance()
  const answer = await fetch(`${env['HSMLAB_API_URL']}${path}`, {
    method,
    // The validators can block this process for longer than the server keeps an idle connection.
    headers: { connection: 'close', authorization: `Bearer ${env['HSMLAB_API_TOKEN']}`, ...headers },
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  })
  return { status: answer.status, body: (await answer.json()) as Json }
}

const DESCRIPTION = 'docs/openapi.json'

test.serial(`${DESCRIPTION} matches the description that hsmlab serves without a token`, async (t) => {
  const { body } = await ask('GET', '/v1/openapi.json', undefined, { authorization: '' })
  const fix = `hsmlab run -- sh -c 'curl -s $HSMLAB_API_URL/v1/openapi.json' | npx prettier --parser json > ${DESCRIPTION}`
  t.deepEqual(
    JSON.parse(read(DESCRIPTION)),
    body,
    `Version 1 may only grow. If it has, regenerate the file with: ${fix}`,
  )
})

type Validator = Readonly<{ validate: (path: string) => Promise<Json> }>
type Ajv = Readonly<{ validate: (schema: unknown, value: unknown) => boolean; errorsText: () => string }>

/** The member at the end of a path. */
const at = (value: unknown, ...keys: ReadonlyArray<string>): unknown =>
  keys.reduce((inner, key) => (inner as Json | undefined)?.[key], value)

/** Calls operations by id, and validates each request and response against the OpenAPI description. */
const describedCalls = async (t: ExecutionContext, parser: string) => {
  const require = createRequire(join(parser, 'package.json'))
  const description = await (require(parser) as Validator).validate(join(root, DESCRIPTION))
  const ajv = new (require('ajv/dist/2020.js') as new (options: Json) => Ajv)({
    strict: false,
    code: { optimize: false },
  })
  const fits = (part: unknown, value: unknown): void => {
    t.true(ajv.validate(at(part, 'content', 'application/json', 'schema'), value), ajv.errorsText())
  }
  const called = new Set<string>()
  const call = async (id: keyof ApiOperations, given?: Json, what = '', query = ''): Promise<Json> => {
    const { method, path } = API_OPERATIONS[id]
    const operation = at(description, 'paths', path, method.toLowerCase())
    if (given !== undefined) fits(at(operation, 'requestBody'), given)
    const { status, body } = await ask(method, path.replace('{what}', what) + query, given)
    t.is(status, 200, JSON.stringify(body))
    fits(at(operation, 'responses', '200'), body)
    called.add(id)
    return body
  }
  return { call, called }
}

test.serial('the description is valid OpenAPI, and every operation conforms to it', async (t) => {
  const parser = requireTool(t, 'swagger-parser')
  if (parser === undefined) return
  const { call, called } = await describedCalls(t, parser)
  const { id } = await call('injectFault', { fault: 'kill-az', zone: 'us-east-1a', forMillis: 600_000 })
  await call('injectFault', { fault: 'latency', places: ['us-east-1b'], millis: 1 })
  await call('injectFault', { fault: 'lose-login' })
  t.like(await call('listRefusals'), { silent: [], summary: '' })
  t.like(await call('getStatus'), { faults: [{ id, text: 'kill-az us-east-1a' }] })
  t.like(await call('heal', undefined, String(id)), { healed: [{ id }] })
  t.like(await call('healAll'), { healed: [{ fault: { fault: 'latency' } }] })
  t.like(await call('listFaults'), { ended: [{ text: 'lose-login' }, { id }] })

  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const kms = new KMSClient({ endpoint: (await instance()).ready.endpoint, region: 'us-east-1', credentials })
  await call('startRecording')
  const KeyId = (await kms.send(new CreateKeyCommand({}))).KeyMetadata?.KeyId ?? ''
  await call('stopRecording')
  await kms.send(new ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 7 }))
  const { calls } = await call('getRecording')
  t.like(calls, [{ name: 'kms:CreateKey', nth: 1, result: 'OK' }])
  t.deepEqual((await ask('GET', '/v1/recording?from=1')).body, { calls: [], dropped: 0 })

  const millis = 9 * 86_400_000
  const revision = await call('getRevision')
  const { done } = await call('forwardClock', { millis })
  t.notDeepEqual(await call('getRevision'), revision)
  t.true(JSON.stringify(done).includes(KeyId))
  t.true(Number((await call('getClock'))['aheadMicros']) > (millis - 60_000) * 1000)
  const query = new URLSearchParams({ name: KeyId, fromMicros: String((Date.now() - 3_600_000) * 1000) })
  t.like(await call('getKeyStory', undefined, '', `?${query.toString()}`), {
    story: { keys: [{ state: 'Deleted' }] },
    omitted: { lines: 0 },
  })
  t.like(await call('listFindings'), { omitted: { findings: 0 } })
  t.like(await call('listEvents', undefined, '', `?key=${KeyId}&limit=1`), {
    events: [{ type: 'KeyCreated' }],
    hasMore: true,
  })
  await call('checkpoint')
  await call('injectFault', { fault: 'kill-az', zone: 'us-east-1b' })
  t.like(await call('takeMissedFaults'), { faults: [{ text: 'kill-az us-east-1b' }], isFailure: false })
  await call('reset')
  await call('beginTest', { name: 'test_orders.py::test_signs' })
  t.deepEqual([...called].toSorted(), Object.keys(API_OPERATIONS).toSorted())
})

test.serial('an invalid request gets an error status, a code and a reason, and changes nothing', async (t) => {
  const kill = { fault: 'kill-az', zone: 'us-east-1a' }
  for (const [request, status, code, why] of [
    [['POST', '/v1/faults', kill, { authorization: 'Bearer 0' }], 401, 'Unauthorized', /hsmlab env/],
    [['POST', '/v1/faults', kill, { origin: 'http://other.example' }], 403, 'OriginRefused', /other origins/],
    [['POST', '/v1/faults', '{'], 400, 'InvalidArgument', /one JSON object/],
    [['POST', '/v1/faults', { ...kill, for: 5 }], 400, 'InvalidArgument', /does not take for/],
    [['POST', '/v1/faults', { ...kill, forMillis: '5s' }], 400, 'InvalidArgument', /forMillis must be/],
    [['POST', '/v1/faults', { fault: 'lose-feed', forMillis: 5 }], 400, 'InvalidArgument', /at once/],
    [['POST', '/v1/faults', { ...kill, zone: 'eu-west-1a' }], 400, 'ZoneUnknown', /there are us-east-1a/],
    [
      ['POST', '/v1/faults', { fault: 'call', function: 'cloudhsm-cli:*', lose: 'login' }],
      409,
      'NotPossibleHere',
      /--lose/,
    ],
    [['POST', '/v1/reset?slot=start'], 400, 'InvalidArgument', /slot must be/],
    [['POST', '/v1/clock/forward', {}], 400, 'InvalidArgument', /millis must be/],
    [['GET', '/v1/key-story'], 400, 'InvalidArgument', /name must be/],
    [['GET', '/v1/key-story?name=100%'], 400, 'InvalidArgument', /%25/],
    [['GET', '/v1/key-story?name=alias%2Fno+such'], 404, 'KeyUnknown', /alias\/no such/],
    [['GET', '/v1/findings?atMicros=today'], 400, 'InvalidArgument', /atMicros must be/],
    [['GET', '/v1/recording?from=x'], 400, 'InvalidArgument', /from must be/],
    [['DELETE', '/v1/faults?id=f1'], 400, 'InvalidArgument', /no query/],
    [['DELETE', '/v1/faults/f999'], 404, 'NothingToHeal', /f999/],
    [['DELETE', '/v1/faults/'], 404, 'NotFound', /openapi\.json/],
    [['PUT', '/v1/faults'], 405, 'MethodNotAllowed', /GET, POST, DELETE/],
  ] satisfies ReadonlyArray<readonly [Parameters<typeof ask>, number, string, RegExp]>) {
    const answer = await ask(...(request as Parameters<typeof ask>))
    t.like(answer, { status, body: { code } })
    t.regex(String(answer.body['message']), why)
  }
  t.deepEqual((await ask('GET', '/v1/faults')).body['active'], [])
})

test.serial('HSMLAB_CONSOLE_HOST serves the API at another address, but not the console itself', async (t) => {
  const { folder, file } = await makeHome(t)
  const address = ownAddress()
  await writeFile(
    file('ask.mjs'),
    `const { HSMLAB_API_URL: url, HSMLAB_API_TOKEN: token } = process.env
    const statusOf = async (path) => (await fetch(url + path, { headers: { authorization: 'Bearer ' + token } })).status
    console.log(new URL(url).hostname, await statusOf('/v1/status'), await statusOf('/'))`,
  )
  const options = { cwd: folder, env: { ...process.env, HSMLAB_CONSOLE_HOST: address } }
  const { stdout, text } = await run(NODE, [bin('hsmlab'), 'run', '--empty', '--', NODE, 'ask.mjs'], options)
  t.is(stdout.toString(), `${address} 200 421\n`, text)
})
