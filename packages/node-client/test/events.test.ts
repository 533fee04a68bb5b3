import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { follow } from '../src/events/follow.ts'
import { events, EventsError, type HsmlabEvent } from '../src/events/index.ts'

type Reply = (response: ServerResponse) => void

const token = 'a'.repeat(43)
const QUICK = { pauseMillis: 1, pauseMillisMax: 4 }

const json =
  (status: number, body: unknown): Reply =>
  (response) =>
    response.writeHead(status).end(JSON.stringify(body))

/** A page whose events are named by the letters of `cursors`. */
const page = (cursors: string, cursor: string, more: object = {}): Reply => {
  const list = cursors.split('').map((each) => ({ type: 'KeyGenerated', cursor: each }))
  return json(200, { events: list, cursor, hasMore: false, unavailable: [], notes: [], ...more })
}

const without = (...logs: ReadonlyArray<string>) => ({
  unavailable: logs.map((log) => ({ log, code: 'Down', message: 'Down.' })),
})
const END = json(409, { code: 'CursorOutdated', message: 'The instance was reset.' })
const HANG: Reply = () => undefined

/** Answers each request with the next reply, and never after the last one. */
const serve = async (t: ExecutionContext, ...replies: ReadonlyArray<Reply>) => {
  const queries: string[] = []
  const server = createServer(({ url = '', headers }, response) => {
    t.is(headers.authorization, `Bearer ${token}`)
    replies[queries.push(decodeURIComponent(url.replace('/v1/events?', ''))) - 1]?.(response)
  })
  t.teardown(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { server, queries, access: { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token } }
}

/** The items up to the refusal `END`. */
const itemsOf = async (t: ExecutionContext, items: ReturnType<typeof follow>): Promise<string> => {
  const texts: string[] = []
  const read = async () => {
    for await (const item of items) {
      const logs = item.type === 'LogsUnavailable' ? `(${item.logs.map(({ log }) => log).join()})` : ''
      texts.push(`${item.type === 'KeyGenerated' ? '' : item.type}${logs}${'cursor' in item ? `@${item.cursor}` : ''}`)
    }
  }
  await t.throwsAsync(read, { instanceOf: EventsError, code: 'CursorOutdated', message: 'The instance was reset.' })
  return texts.join(' ')
}

test('the iterator pages to the end, reports it once, and then waits', async (t) => {
  const { access, queries } = await serve(
    t,
    page('ab', 'b', { hasMore: true }),
    page('c', 'd'),
    page('', 'e'),
    page('f', 'f'),
    END,
  )
  const filter = { logs: ['hsm', 'kms'], types: ['KeyGenerated'], key: 'k', all: true } as const
  t.is(
    await itemsOf(t, follow({ ...access, ...filter, from: new Date(0) }, QUICK)),
    '@a @b @c CaughtUp@d @f CaughtUp@f',
  )
  const shared = 'log=hsm,kms&type=KeyGenerated&key=k&all=true'
  t.deepEqual(queries.slice(0, 4), [
    `from=1970-01-01T00:00:00.000Z&${shared}&waitMillis=0`,
    `${shared}&waitMillis=0&after=b`,
    `${shared}&waitMillis=10000&after=d`,
    `${shared}&waitMillis=10000&after=e`,
  ])
})

test('a cursor overrides the starting time', async (t) => {
  const { access, queries } = await serve(t, page('', 'x'), END)
  t.is(await itemsOf(t, events({ ...access, after: 'x', from: 'now' })), 'CaughtUp@x')
  t.is(queries[0], 'after=x&waitMillis=0')
})

test('unavailable logs are reported at each change, after the other events, and the iterator is not caught up', async (t) => {
  const { access, queries } = await serve(
    t,
    page('a', 'a', { ...without('kms'), hasMore: true }),
    page('b', 'b', without('kms')),
    page('c', 'c', without('kms')),
    page('', 'c', without('kms', 's3')),
    page('', 'c', without('s3', 'kms')),
    page('', 'c'),
    page('', 'c', without('kms')),
    END,
  )
  t.is(
    await itemsOf(t, follow(access, QUICK)),
    '@a @b LogsUnavailable(kms)@b @c LogsUnavailable(kms,s3)@c CaughtUp@c LogsUnavailable(kms)@c',
  )
  t.is(queries[2], 'waitMillis=1000&after=b')
})

test('a note follows the events of its page, and is not repeated', async (t) => {
  const { access } = await serve(t, page('a', 'b', { notes: ['x'] }), page('', 'c', { notes: ['x', 'y'] }), END)
  t.is(await itemsOf(t, follow(access, QUICK)), '@a Notice@b CaughtUp@b Notice@c')
})

const cut: Reply = (response) =>
  response.write('{"events":[{"type":"KeyGenerated","cursor":"z"}', () => response.destroy())

const OUTAGES: Readonly<Record<string, Reply>> = {
  'a closed connection': (response) => response.destroy(),
  'a cut response': cut,
  'a 503': json(503, { code: 'Starting', message: 'Wait.' }),
  'a 429': json(429, {}),
  'a response that is not a page': json(200, {}),
  'a server that hangs': HANG,
  'a server that hangs in a response': (response) => response.write('{'),
}

for (const [name, failure] of Object.entries(OUTAGES)) {
  test(`${name} is one outage, after which the iterator continues at its cursor`, async (t) => {
    const { access, queries } = await serve(
      t,
      page('a', 'a'),
      failure,
      failure,
      page('', 'a'),
      failure,
      page('b', 'b'),
      END,
    )
    const items = follow(access, { ...QUICK, waitMillis: 1, answerMillis: 1500 })
    t.is(await itemsOf(t, items), '@a CaughtUp@a Disconnected CaughtUp@a Disconnected @b CaughtUp@b')
    t.is(queries[3], 'waitMillis=0&after=a')
  })
}

test('an instance that starts after the iterator is found', async (t) => {
  const { server, access } = await serve(t, page('a', 'a'), END)
  await once(server.close(), 'close')
  const items = follow(access, QUICK)
  t.like((await items.next()).value, {
    type: 'Disconnected',
    message: `hsmlab at ${access.url} is unavailable: nobody listens there (ECONNREFUSED)`,
  })
  server.listen(Number(new URL(access.url).port), '127.0.0.1')
  t.is(await itemsOf(t, items), '@a CaughtUp@a')
})

const ABORTED = { name: 'AbortError', code: 'ABORT_ERR' }

test('an abort ends a request, a pause and a page with the error of Node', async (t) => {
  for (const reply of [page('', 'a'), json(503, {}), page('ab', 'b')]) {
    const [{ access }, controller] = [await serve(t, reply), new AbortController()]
    const items = follow({ ...access, signal: controller.signal }, { pauseMillis: 600_000, pauseMillisMax: 600_000 })
    const first: unknown = (await items.next()).value
    if ((first as HsmlabEvent).type === 'KeyGenerated') controller.abort('why')
    else setTimeout(() => controller.abort('why'), 20)
    t.is((await t.throwsAsync(items.next(), ABORTED)).cause, 'why')
    t.true((await items.next()).done)
    t.throws(() => events({ ...access, signal: controller.signal }), ABORTED)
  }
})

test('return ends a wait, and closes its connection', async (t) => {
  const { server, access } = await serve(t, HANG)
  const items = events(access)
  const pending = items.next()
  const [, response] = (await once(server, 'request')) as [unknown, ServerResponse]
  await Promise.all([once(response, 'close'), items.return?.()])
  t.true((await pending).done)
})

test('wrong options and a foreign server are errors with a fix', async (t) => {
  const { access } = await serve(t, json(404, 'Not found'))
  for (const name of ['HSMLAB_API_URL', 'HSMLAB_URL', 'HSMLAB_API_TOKEN']) process.env[name] = ''
  t.throws(() => events(), { code: 'UrlMissing', message: /HSMLAB_API_URL.*hsmlab env/ })
  t.throws(() => events({ url: access.url }), { code: 'TokenMissing', message: /HSMLAB_API_TOKEN.*hsmlab env/ })
  t.throws(() => events({ token, url: 'localhost' }), { code: 'UrlInvalid', message: /^url must/ })
  t.throws(() => events({ ...access, types: [] }), { code: 'InvalidArgument' })
  await t.throwsAsync(events(access).next(), { code: 'NotHsmlab', message: /404.*hsmlab env/ })
})

test('the options and the type narrow the data', async (t) => {
  const { access } = await serve(t, page('', 'a'), page('', 'a'))
  for await (const item of events({ ...access, types: ['KeyDeleted', 'KeyChanged'] })) {
    if (item.type === 'KeyChanged') t.fail(item.data.attributes.label + item.data.changes?.[0]?.attribute)
    if (item.type === 'KeyDeleted') {
      // @ts-expect-error -- KMS has this type too.
      t.fail(String(item.data.changeId))
      t.fail(item.log === 'kms' ? item.data.arn : item.data.changeId)
    }
    // @ts-expect-error -- This type is not selected.
    t.false(item.type === 'KeyGenerated')
    break
  }
  for await (const item of events({ ...access, logs: ['us-east-1a'] })) {
    if (item.type === 'KeyDeleted') t.fail(item.data.changeId)
    // @ts-expect-error -- No HSM has this type.
    t.false(item.type === 'AliasDeleted')
    break
  }
  // @ts-expect-error -- There is no such type.
  await events({ ...access, types: ['KeyMade'] }).return?.()
})
