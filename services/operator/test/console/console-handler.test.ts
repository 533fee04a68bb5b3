import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import type { ControlMethods, EventSink, LocalHandlers } from '@hsmlab/operator-api'
import type { HttpIncoming, HttpResponse, Peer } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { openConsole } from '../../src/console/console-handler.ts'

const TOKEN = 'a'.repeat(32)

const PEERS: Readonly<Record<string, Peer>> = { '172.17.0.1': 'published-port', '172.17.0.3': 'other-machine' }

const open = (handlers: Partial<LocalHandlers<ControlMethods>> = {}) =>
  openConsole({
    handlers: handlers as LocalHandlers<ControlMethods>,
    eventFeed: async (query) => E.right(JSON.stringify(query)),
    token: TOKEN,
    version: '0.3.0',
    clock: { wallMicros: () => 0, monotonicMillis: () => 0, after: () => () => undefined },
    random: seededRandom(1),
    peerAt: (sourceIp) => PEERS[sourceIp] ?? 'this-machine',
    ca: 'a certificate',
    file: async (name) => (name === 'index.html' ? { type: 'text/html', bytes: utf8Bytes('<p>page') } : undefined),
  })

async function* bodyOf(text: string): AsyncGenerator<Uint8Array> {
  yield utf8Bytes(text)
}

const request = (method: string, path: string, headers: HttpIncoming['headers'] = {}, body = ''): HttpIncoming => ({
  method,
  path,
  headers: { host: '127.0.0.1:4581', ...headers },
  body: bodyOf(body),
})

const asked = (method: string): HttpIncoming =>
  request('POST', '/door', { authorization: `Bearer ${TOKEN}` }, `{"id":1,"method":"${method}","params":{}}`)

const textOf = async ({ body }: HttpResponse): Promise<string> => {
  if (typeof body === 'string') return body
  if (body instanceof Uint8Array) return utf8Text(body) ?? ''
  const lines: string[] = []
  for await (const line of body) lines.push(utf8Text(line) ?? '')
  return lines.join('')
}

const refuses = async (t: ExecutionContext, incoming: HttpIncoming, status: number, why: RegExp): Promise<void> => {
  const answer = await open().handler(incoming)
  t.is(answer.status, status)
  t.regex(await textOf(answer), why)
}

test('the page is served without a token, with a policy that allows only its own server', async (t) => {
  const page = await open().handler(request('GET', '/'))
  t.like(page, { status: 200, headers: { 'content-type': 'text/html' } })
  t.regex(page.headers['content-security-policy'] ?? '', /default-src 'none'.*frame-ancestors 'none'/)
  t.is(await textOf(page), '<p>page')
})

test('a foreign host name that resolves to this machine is refused', (t) =>
  refuses(t, request('GET', '/', { host: 'evil.example:4581' }), 421, /127\.0\.0\.1, localhost/))

test('a cross-origin request is refused even with the token', (t) =>
  refuses(
    t,
    { ...asked('status'), headers: { ...asked('status').headers, origin: 'http://b.localhost:4580' } },
    403,
    /other origins/,
  ))

test('a call without the token is refused', (t) =>
  refuses(t, { ...asked('status'), headers: { host: 'localhost' } }, 401, /hsmlab open --print/))

test('plain HTTP is accepted only from the loopback, or at a published port addressed as the loopback', async (t) => {
  const { handler } = open({ chaosList: async () => E.right({ active: [], ended: [] }) })
  const statuses = (sourceIp: string, host: string, isTls = false): Promise<ReadonlyArray<number>> => {
    const headers = { host, authorization: `Bearer ${TOKEN}` }
    const requests = [asked('chaosList'), request('GET', '/'), request('GET', '/v1/faults'), request('GET', '/ca.crt')]
    return Promise.all(requests.map(async (each) => (await handler({ ...each, headers, sourceIp, isTls })).status))
  }
  t.deepEqual(await statuses('172.17.0.1', '127.0.0.1:4581'), [200, 200, 200, 200])
  t.deepEqual(await statuses('172.17.0.1', 'lab.example:4581'), [421, 421, 403, 200])
  t.deepEqual(await statuses('172.17.0.3', 'localhost:4581'), [403, 403, 403, 200])
  t.deepEqual(await statuses('172.17.0.3', 'lab.example:4581', true), [200, 200, 200, 200])
})

test("over TLS, only the console's own https origin is accepted", async (t) => {
  const from = async (origin: string): Promise<number> =>
    (await open().handler({ ...request('GET', '/', { host: 'lab.example:4581', origin }), isTls: true })).status
  t.is(await from('https://lab.example:4581'), 200)
  t.is(await from('http://lab.example:4581'), 403)
})

test('a request path cannot reach files outside the console', async (t) => {
  await refuses(t, request('GET', '/../keys/region.json'), 404, /nothing here/)
  await refuses(t, request('GET', '/%2e%2e/x'), 404, /nothing here/)
})

test('a response streams the events before the result', async (t) => {
  const { handler } = open({
    audit: async (_params, { emit }) => {
      await emit({ records: [] })
      return E.right({})
    },
  })
  const incoming = request(
    'POST',
    '/door',
    { authorization: `Bearer ${TOKEN}` },
    '{"id":7,"method":"audit","params":{"follow":false}}',
  )
  t.is(await textOf(await handler(incoming)), '{"id":7,"event":{"records":[]}}\n{"id":7,"result":{}}\n')
})

test('a malformed request gets an error response', async (t) => {
  const { handler } = open()
  const answer = await handler(request('POST', '/door', { authorization: `Bearer ${TOKEN}` }, 'nonsense'))
  t.regex(await textOf(answer), /"code":"MalformedRequest"/)
})

test('a streaming call ends when its reader disconnects or the instance stops', async (t) => {
  let gone = 0
  const follow: LocalHandlers<ControlMethods>['audit'] = async (_params, { emit, onGone }) => {
    await emit({ records: [] })
    await new Promise<void>((resolve) => onGone(resolve))
    gone += 1
    return E.right({})
  }
  const { handler, close } = open({ audit: follow })
  const ask = async () => {
    const { body } = await handler(
      request(
        'POST',
        '/door',
        { authorization: `Bearer ${TOKEN}` },
        '{"id":1,"method":"audit","params":{"follow":true}}',
      ),
    )
    const lines = (body as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]()
    t.false((await lines.next()).done)
    return lines
  }
  const left = await ask()
  await left.return?.()
  await new Promise(setImmediate)
  t.is(gone, 1)

  const closed = await ask()
  const last = closed.next()
  close()
  t.true((await last).done)
  await new Promise(setImmediate)
  t.is(gone, 2)
})

for (const [method, params] of [
  ['lockRestore', {}],
  ['dockerFaultInjected', { fault: { fault: 'feed-down' }, agoMillis: 0 }],
  ['chaosInject', { fault: { fault: 'feed-down' }, whileConnected: true }],
] as const) {
  test(`the effect of ${method} outlasts its result, and ends with the connection`, async (t) => {
    let isGone = false
    const { handler } = open({
      [method]: async (_params: unknown, { onGone }: EventSink<never>) => {
        onGone(() => (isGone = true))
        return E.left({ code: 'Done', message: '' })
      },
    })
    const { body } = await handler({ ...asked(method), body: bodyOf(JSON.stringify({ id: 1, method, params })) })
    const lines = (body as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]()
    t.regex(utf8Text((await lines.next()).value as Uint8Array) ?? '', /"Done"/)
    const more = lines.next()
    await new Promise((resolve) => setImmediate(resolve))
    t.false(isGone)
    await Promise.all([lines.return?.(), more])
    t.true(isGone)
  })
}

test('a code is exchanged for the token once, and is not a token itself', async (t) => {
  const { handler, issueCode } = open()
  const code = issueCode(false)
  const logIn = (headers = {}): Promise<HttpResponse> =>
    handler({ ...request('POST', '/login', headers, code), localUser: async () => ({ kind: 'owner' }) })
  t.like(await handler(request('POST', '/door', { authorization: `Bearer ${code}` })), { status: 401 })
  t.like(await logIn({ origin: 'http://other.test' }), { status: 403 })
  t.like(await logIn(), { status: 200, body: TOKEN })
  t.like(await logIn(), { status: 401 })
})
