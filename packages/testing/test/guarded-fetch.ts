/**
 * Calls `fetch` in the way that the argument names, for a guarded server on loopback. Prints the outcome, and what the server has seen.
 * A guard is never removed, so each call needs its own process.
 */

import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { DISPATCHER, installGuard } from '../src/guard/transports.ts'

type Dispatcher = NonNullable<RequestInit['dispatcher']>

const way = process.argv[2] ?? ''
const seen = { connections: 0, requests: 0 }
const server = way === 'allowH2' ? http2.createServer() : http.createServer()
server.on('connection', (socket: Socket) => {
  seen.connections += 1
  socket.unref()
})
server.on('request', (_, response: http.ServerResponse) => response.end(`request ${(seen.requests += 1)}`))
await once(server.listen(0, '127.0.0.1').unref(), 'listening')
const { port } = server.address() as AddressInfo

// The first call loads Node's own undici.
await fetch('data:,')
const Agent = (Reflect.get(globalThis, DISPATCHER) as object).constructor as new (options?: object) => Dispatcher
class OwnAgent extends Agent {}
const mock = {
  dispatch: () => {
    throw new Error('mocked')
  },
}
const connectHttp2 = (_: unknown, done: (error: null, socket: object) => void): void => {
  const socket = connect(port, '127.0.0.1', () => done(null, Object.assign(socket, { alpnProtocol: 'h2' })))
}
const dispatchers: Readonly<Record<string, object>> = {
  'a mock as its dispatcher': mock,
  'a dispatcher that sends': new OwnAgent(),
  'a dispatcher that sends after the end of the file': new OwnAgent(),
  allowH2: new Agent({ allowH2: true, connect: connectHttp2 }),
}
const original = fetch
if (way === 'a mock as the global dispatcher') Reflect.set(globalThis, DISPATCHER, mock)
if (way === 'a replacement that answers') globalThis.fetch = () => Promise.resolve(new Response('mocked'))
if (way === 'a replacement that sends') globalThis.fetch = (...args) => original(...args)
if (way === 'allowH2') globalThis.fetch = (url) => original(url, { dispatcher: dispatchers[way] as Dispatcher })

installGuard({ decide: () => ({ refusal: 'refused' }), isOver: () => way.endsWith('the end of the file') })
const url = `http://127.0.0.1:${port}/a?AWSAccessKeyId=OWN`
const outcome = await fetch(url, { dispatcher: dispatchers[way] as Dispatcher }).then(
  (response) => response.text(),
  (error: Error) => ((error.cause ?? error) as Error).message,
)
const result = { outcome, ...seen }
const unsigned = way === 'allowH2' ? await (await fetch(new URL('/', url))).text() : undefined
process.stdout.write(JSON.stringify({ ...result, unsigned }))
// In Node 26.0, an idle HTTP/2 connection keeps the process alive.
await (dispatchers['allowH2'] as Dispatcher).destroy()
