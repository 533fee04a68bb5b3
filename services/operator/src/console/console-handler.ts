import * as t from 'io-ts'
import { joinBytes, parseJson, utf8Bytes, utf8Text } from '@hsmlab/base'
import {
  CA_PATH,
  CALL_PATH,
  CONTROL_METHODS,
  type ControlMethods,
  HEARTBEAT_MILLIS,
  LOCAL_LINE_SIZE_MAX,
  type LocalHandlers,
  type LocalMethods,
  LOGIN_PATH,
  serveLocal,
  VERSION_HEADER,
} from '@hsmlab/operator-api'
import {
  type Clock,
  type HttpHandler,
  type HttpHead,
  type HttpIncoming,
  type HttpResponse,
  type LocalUser,
  type Random,
  readWhole,
} from '@hsmlab/ports'
import { apiHandler } from '../api/api-handler.ts'
import type { EventFeed } from '../services.ts'
import { type LoginCodes, loginCodes } from './login-codes.ts'
import { replyStream } from './reply-stream.ts'
import { type PeerAt, refuseStranger, refuseWithoutToken } from './guard.ts'

/** A file of the page, with its media type. */
export type ConsoleFile = Readonly<{ type: string; bytes: Uint8Array }>

export type ConsoleOptions = Readonly<{
  handlers: LocalHandlers<ControlMethods>
  eventFeed: EventFeed
  token: string
  version: string
  clock: Clock
  random: Random
  peerAt: PeerAt
  /** PEM: the CA of the port's certificate. */
  ca: string
  /** Returns a static file by name, or `undefined` if there is none. `index.html` is the page itself. */
  file: (name: string) => Promise<ConsoleFile | undefined>
}>

export type Console = Readonly<{
  /** The HTTP status for an unauthorized request, or `undefined` if the request is authorized. */
  refusal: (head: HttpHead) => number | undefined
  handler: HttpHandler<HttpIncoming>
  issueCode: LoginCodes['issue']
  /** Closes all streaming responses. */
  close: () => void
}>

const CODE_SIZE_MAX = 64
const FILE = /^[\w.-]+$/

/** The page may load only its own scripts and styles, may connect only to its own server, and cannot be embedded in a frame. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "worker-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')

const HEADERS = {
  'content-security-policy': POLICY,
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-cache',
} as const

const plain = (status: number, body: string, headers: HttpResponse['headers'] = {}): HttpResponse => ({
  status,
  headers: { ...HEADERS, 'content-type': 'text/plain; charset=utf-8', ...headers },
  body,
})

/** The last line of a response is a result or an error; events come before it. */
const isEvent = (line: string): boolean => /^\{"id":\d+,"event":/.test(line)

const METHODS: LocalMethods = CONTROL_METHODS
const MethodRequest = t.type({ method: t.string })
const LastingRequest = t.type({ params: t.type({ whileConnected: t.literal(true) }) })

/** The effect of such a request lasts as long as its connection, which stays open after the result. */
const lasts = (request: unknown): boolean =>
  LastingRequest.is(request) || (MethodRequest.is(request) && METHODS[request.method]?.lastsWhileConnected === true)

/**
 * Serves the console page, the HTTP API under `/v1/`, and the methods of the control socket at `CALL_PATH`. A request to that route is one
 * line of the socket protocol. The response has the reply lines, with the result last.
 */
export const openConsole = ({
  handlers,
  eventFeed,
  token,
  version,
  clock,
  random,
  peerAt,
  ca,
  file,
}: ConsoleOptions): Console => {
  const api = apiHandler(handlers, token, peerAt, eventFeed)
  const open = new Set<() => void>()
  const codes = loginCodes(clock, random)

  const logIn = async (incoming: HttpIncoming): Promise<HttpResponse> => {
    const { sourceIp = '', localUser = async (): Promise<LocalUser> => ({ kind: 'unknown' }) } = incoming
    const code = utf8Text((await readWhole(incoming, CODE_SIZE_MAX)).body) ?? ''
    return (await codes.redeem(code, peerAt(sourceIp), localUser))
      ? plain(200, token, { 'cache-control': 'no-store' })
      : plain(401, 'This link is used up, has expired, or is for another user. To get a new one, run: hsmlab open\n')
  }

  const answerCall = async (incoming: HttpIncoming): Promise<HttpResponse> => {
    const { body } = await readWhole(incoming, LOCAL_LINE_SIZE_MAX)
    if (body.length > LOCAL_LINE_SIZE_MAX) return plain(413, `A request has at most ${LOCAL_LINE_SIZE_MAX} bytes.\n`)
    const isLasting = lasts(parseJson(utf8Text(body)))
    const beat = (): void => {
      stream.beat()
      stopBeating = clock.after(HEARTBEAT_MILLIS, beat)
    }
    let stopBeating = clock.after(HEARTBEAT_MILLIS, beat)
    const stream = replyStream(() => {
      stopBeating()
      open.delete(stream.connection.close)
      peer.ended()
    })
    const { connection } = stream
    const peer = serveLocal(
      CONTROL_METHODS,
      { handlers, ended: () => undefined },
      {
        ...connection,
        send: async (line) => {
          const sent = connection.send(line)
          if (!isEvent(line) && !isLasting) connection.close()
          await sent
        },
      },
    )
    open.add(connection.close)
    peer.receive(body.at(-1) === 10 ? body : joinBytes([body, utf8Bytes('\n')]))
    return { status: 200, headers: { ...HEADERS, 'content-type': 'application/x-ndjson' }, body: stream.body }
  }

  const giveFile = async (name: string, method: string): Promise<HttpResponse> => {
    const found = FILE.test(name) ? await file(name) : undefined
    if (found === undefined) return plain(404, 'There is nothing here. The console is at /\n')
    const headers = { ...HEADERS, 'content-type': found.type, 'content-length': String(found.bytes.length) }
    return { status: 200, headers, body: method === 'HEAD' ? '' : found.bytes }
  }

  const route = async (incoming: HttpIncoming): Promise<HttpResponse> => {
    const { method, path } = incoming
    if (path === CA_PATH && method === 'GET') return plain(200, ca)
    const refused = refuseStranger(incoming, peerAt)
    if (refused !== undefined) return refused
    if (path === LOGIN_PATH && method === 'POST') return logIn(incoming)
    if (path === CALL_PATH) {
      if (method !== 'POST') return plain(405, 'Use POST.\n', { allow: 'POST' })
      return refuseWithoutToken(incoming, token) ?? answerCall(incoming)
    }
    if (method !== 'GET' && method !== 'HEAD') return plain(405, 'Use GET.\n', { allow: 'GET, HEAD' })
    return giveFile(path === '/' ? 'index.html' : path.slice(1), method)
  }

  return {
    refusal: (head) => (refuseStranger(head, peerAt) ?? refuseWithoutToken(head, token))?.status,
    issueCode: codes.issue,
    handler: async (incoming) => {
      if (incoming.path.startsWith('/v1/')) return api(incoming)
      const response = await route(incoming)
      return { ...response, headers: { ...response.headers, [VERSION_HEADER]: version } }
    },
    close: () => {
      for (const end of open) end()
    },
  }
}
