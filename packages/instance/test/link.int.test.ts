import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { createCa } from '@hsmlab/adapter-node'
import { fingerprintOf, servingLines } from '@hsmlab/adapter-node/link'
import { AUDIT_READER_METHODS } from '@hsmlab/operator-api'
import { memoryLogger } from '@hsmlab/ports/memory'
import { greetOperator, STREAMS } from '../src/link/greet-operator.ts'
import { openHub } from '../src/link/hub.ts'
import { keepLinked } from '../src/link/keep-linked.ts'
import { linkClient } from '../src/link/link-client.ts'
import { serverOf } from '../src/services/open-service.ts'

const NONE = E.right({ streams: [] })
const AWAY = { left: { code: 'ServiceAway' } }

/** `errors`: the codes with which the operator answers the first callers. */
const startHub = async (t: ExecutionContext, errors: string[] = []) => {
  const roster = {
    ...createCa('operator', Date.now() * 1000),
    port: 0,
    joined: [],
    invitations: [],
    forgotten: [],
    proxies: 1,
  }
  const secrets: string[] = []
  const opened = await openHub({ host: '127.0.0.1', port: 0 }, roster, {
    admit: async ({ hello }) => {
      secrets.push(hello.secret)
      const code = errors.shift()
      return code === undefined ? E.right(undefined) : E.left({ code, message: code })
    },
  })
  if (E.isLeft(opened)) throw new Error(String(opened.left))
  const hub = opened.right
  t.teardown(hub.close)
  const operator = { host: '127.0.0.1', port: hub.port, fingerprint: fingerprintOf(roster.certificate) }
  const greet = (answer: () => Promise<void> = async () => undefined, at: Partial<typeof operator> = {}) => {
    const auditStreams = async () => answer().then(() => NONE)
    const serve = serverOf(AUDIT_READER_METHODS, { audit: async () => E.right({}), auditStreams })
    return greetOperator({
      operator: { ...operator, ...at },
      hello: { purpose: 'serve', title: 'sink', secret: 'word' },
      servers: { [STREAMS.methods]: servingLines(serve) },
    })
  }
  /** Connects a service. The returned function closes its link. */
  const link = async (...args: Parameters<typeof greet>): Promise<() => void> => {
    const greeted = await greet(...args)
    if (E.isLeft(greeted)) throw new Error(greeted.left.message)
    t.teardown(greeted.right.close)
    return greeted.right.close
  }
  const ask = (options: Parameters<typeof linkClient>[3] = {}) =>
    linkClient(hub, 'sink', AUDIT_READER_METHODS, options).call('auditStreams', {})
  return { hub, operator, greet, link, ask, secrets }
}

test('a service sends its secret only to a server with the pinned certificate', async (t) => {
  const { greet, secrets } = await startHub(t)
  t.like(await greet(undefined, { fingerprint: 'x'.repeat(22) }), { left: { code: 'OtherOperator' } })
  t.deepEqual(secrets, [])
})

test('calls wait for a restarting service, and unanswered calls are retried', async (t) => {
  const { link, ask } = await startHub(t)
  let wasAsked = (): void => undefined
  const asked = new Promise<void>((resolve) => (wasAsked = resolve))
  const end = await link(() => new Promise(() => wasAsked()))
  const [patient, other] = [ask({ reconnectTimeoutMillis: 60_000 }), ask()]
  await asked
  end()
  t.like(await other, AWAY)
  await link()
  t.deepEqual(await patient, NONE)
})

test('calls do not wait for a service that never connected or was stopped deliberately', async (t) => {
  const { link, ask } = await startHub(t)
  t.like(await ask({ reconnectTimeoutMillis: 60_000 }), AWAY)
  await link()
  t.like(await ask({ reconnectTimeoutMillis: 60_000, isPaused: () => true }), AWAY)
  t.deepEqual(await ask(), NONE)
})

test('a call over a stalled link fails, and the link recovers when traffic resumes', async (t) => {
  const { hub, link, ask } = await startHub(t)
  const sockets: Socket[] = []
  const wire = createServer((near) => {
    const far = connect(hub.port, '127.0.0.1')
    sockets.push(near, far)
    for (const socket of sockets) socket.on('error', () => undefined)
    near.pipe(far).pipe(near)
  })
  await once(wire.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => {
    wire.close()
    for (const socket of sockets) socket.destroy()
  })
  await link(undefined, { port: (wire.address() as AddressInfo).port })
  for (const socket of sockets) socket.cork()
  t.like(await ask(), AWAY)
  t.true(hub.of('sink')?.isSilent())
  for (const socket of sockets) socket.uncork()
  while (hub.of('sink')?.isSilent() === true) await new Promise(setImmediate)
  t.deepEqual(await ask(), NONE)
})

test('non-TLS bytes and links that close during a call do not crash the operator', async (t) => {
  const { hub, link, ask } = await startHub(t)
  const stranger = connect(hub.port, '127.0.0.1').end('GET / HTTP/1.1\r\n\r\n')
  await new Promise((resolve) => stranger.on('error', resolve).on('close', resolve).resume())
  for (let round = 0; round < 30; round += 1) {
    const end = await link()
    const answers = Promise.all(Array.from({ length: 20 }, () => ask()))
    setTimeout(end, round % 4)
    for (const answer of await answers) t.true(E.isRight(answer) || answer.left.code === 'ServiceAway')
  }
  await link()
  t.deepEqual(await ask(), NONE)
})

test('a service reconnects after every operator error, and stops only when it is refused', async (t) => {
  const errors = ['OperatorFailed', 'RosterNotWritten', 'InternalError', 'CodeOfALaterVersion', 'ServiceUnknown']
  for (const purpose of ['serve', 'report'] as const) {
    const { operator, secrets } = await startHub(t, [...errors])
    const linked = await keepLinked(
      () => ({ operator, hello: { purpose, title: 'sink', secret: 'word' } }),
      memoryLogger(),
    )
    t.teardown(linked.close)
    t.like(await linked.refused, { code: 'ServiceUnknown' })
    t.is(secrets.length, errors.length)
  }
})
