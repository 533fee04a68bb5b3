import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { TLSSocket } from 'node:tls'
import type { Either } from 'fp-ts/lib/Either.js'
import { joinBytes, type Tagged, tryAsync } from '@hsmlab/base'
import {
  ClientGone,
  closeBody,
  type HttpHandler,
  type HttpHead,
  type HttpIncoming,
  type HttpResponse,
  inTime,
  logBug,
  type Logger,
  refusalOfUser,
  type UserRefusal,
} from '@hsmlab/ports'
import { systemClock } from '../clock.ts'
import type { TlsIdentity } from '../local/tls-server.ts'
import { limitConnection } from '../system/open-files.ts'
import { acceptTls } from './accept-tls.ts'
import { type LocalUserOf, systemUsers } from './local-user.ts'
import { isLoopback } from './peers.ts'
import { untilTurn } from './pipelining.ts'
import { serveTunnel, type Tunnels } from './tunnel.ts'

export type HttpUnavailable = Tagged<'HttpUnavailable', { host: string; port: number; cause: unknown }>

type RefuseUser = (incoming: HttpIncoming, refusal: UserRefusal) => Promise<HttpResponse>

export type HttpOptions = Readonly<{
  /** An address of this machine, or `0.0.0.0` or `::` for all of them. */
  host: string
  /** 0: any free port. */
  port: number
  /** Logs the handler's exceptions. */
  logger: Logger
  /**
   * How long a client may take to send a request, in milliseconds. Default: 30 seconds. For a streamed body, the limit applies to each
   * chunk, because an upload of many gigabytes takes longer.
   */
  requestMillisMax?: number
  /** If set, the port accepts TLS as well as plain HTTP. The function is called once, at the first handshake. */
  tls?: (() => TlsIdentity) | undefined
  /** If unset, `CONNECT` is refused. Tunnels require `tls`, which closes their connections when the server closes. */
  tunnels?: Tunnels | undefined
  /** If set, a loopback port serves only this process's user and root. This function responds to the requests of other users. */
  refuseUser?: RefuseUser | undefined
}>

export type HttpServer = Readonly<{
  /** The URL for local clients, without a trailing slash, such as `http://127.0.0.1:4580`. */
  url: string
  port: number
  /**
   * Closes all connections, and frees the port. A request that has arrived completely gets `graceMillis` for its response, by default a
   * second. No time is given to a client that is still sending, or is behind with reading.
   */
  close: (graceMillis?: number) => Promise<void>
  /** Resolves when the handlers of all current requests have returned. A handler may outlive its connection. */
  idle: () => Promise<unknown>
}>

/** A slow client can hold a socket for this long, plus at most one second. */
const REQUEST_MILLIS_MAX = 30_000
/** By default Node checks for slow clients every 30 seconds, which could double the effective limit. */
const SLOW_CLIENTS_CHECK_MILLIS = 1000
/**
 * The idle timeout of a connection. A request that races with the close fails with ECONNRESET, and not every client honors the `Keep-Alive`
 * header. So the timeout is far longer than the pauses in a test.
 */
const KEEP_ALIVE_MILLIS = 3_600_000

const CLOSE_GRACE_MILLIS = 1000

/** Waits for data from a client. On timeout, closes the connection and rejects with `ClientGone`. */
type WithTimeout = <A>(arriving: Promise<A>) => Promise<A>

const withTimeout =
  (socket: Socket, outgoing: ServerResponse, millisMax: number): WithTimeout =>
  async (arriving) => {
    const timer = setTimeout(() => {
      if (!outgoing.headersSent) socket.write('HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n\r\n')
      socket.destroySoon()
    }, millisMax).unref()
    try {
      return await arriving
    } catch (cause) {
      throw new ClientGone('The client did not send its whole request.', { cause })
    } finally {
      clearTimeout(timer)
    }
  }

type Sender = Readonly<{
  /** Sends `100 Continue` if the client is waiting for it. */
  mayContinue: () => void
  waitFor: WithTimeout
}>

/** Streams the request body in chunks. */
async function* bodyOf(incoming: IncomingMessage, { mayContinue, waitFor }: Sender): AsyncGenerator<Uint8Array> {
  mayContinue()
  const parts = incoming.iterator({ destroyOnReturn: false })
  try {
    for (let next = await waitFor(parts.next()); next.done !== true; next = await waitFor(parts.next())) {
      yield next.value as Buffer
    }
  } finally {
    await parts.return?.()
  }
}

/** Reads the whole request body. Event listeners are cheaper than an iterator. */
const wholeOf =
  (incoming: IncomingMessage, { mayContinue, waitFor }: Sender) =>
  (sizeMax: number): Promise<Uint8Array | undefined> => {
    mayContinue()
    const whole = new Promise<Uint8Array | undefined>((resolve, reject) => {
      const chunks: Buffer[] = []
      let size = 0
      incoming.on('data', (chunk: Buffer) => {
        size += chunk.length
        if (size <= sizeMax) chunks.push(chunk)
        else resolve(undefined)
      })
      incoming.on('end', () => resolve(joinBytes(chunks)))
      incoming.on('error', reject)
    })
    return waitFor(whole)
  }

/**
 * Drains the unread body, so that a client that reads only after sending still gets its response. Without keep-alive, Node closes the
 * socket after the response, and a client that is still sending would lose the response.
 */
const untilSent = async (incoming: IncomingMessage, { waitFor }: Sender): Promise<void> => {
  incoming.resume()
  if (incoming.complete) return
  const ended = waitFor(once(incoming, 'end'))
  if (incoming.headers.connection?.toLowerCase() === 'close') await ended
  // Send the response now. Errors are ignored, because the client has disconnected in that case.
  else void ended.catch(() => undefined)
}

/** Node returns an array only for `set-cookie`, which clients do not send. */
const headersOf = ({ headers }: IncomingMessage): HttpHead['headers'] =>
  headers['set-cookie'] === undefined
    ? (headers as HttpHead['headers'])
    : { ...headers, 'set-cookie': headers['set-cookie'].join(', ') }

/** A response without a body may declare the length that the body would have (RFC 9110 §8.6). */
const lengthOf = ({ status, headers, body }: HttpResponse, method: string | undefined): string | undefined => {
  const given = headers['content-length']
  if (status === 204 || status === 304 || (method === 'HEAD' && given !== undefined)) return given
  if (typeof body === 'string') return String(Buffer.byteLength(body))
  return body instanceof Uint8Array ? String(body.length) : given
}

/** The length comes last: Node mangles the Latin-1 characters of a `Content-Disposition` that follows it. */
const headersFor = (response: HttpResponse, method: string | undefined): Record<string, string> => {
  const headers: Record<string, string> = {}
  for (const [name, value] of Object.entries(response.headers)) if (name !== 'content-length') headers[name] = value
  const length = lengthOf(response, method)
  if (length !== undefined) headers['content-length'] = length
  return headers
}

const send = (response: HttpResponse, outgoing: ServerResponse): Promise<void> => {
  const { status, body } = response
  outgoing.writeHead(status, headersFor(response, outgoing.req.method))
  if (typeof body !== 'string' && !(body instanceof Uint8Array)) return pipeline(Readable.from(body), outgoing)
  // Node sends a string body in the same write as the headers.
  outgoing.end(body)
  return new Promise((resolve, reject) => {
    if (outgoing.closed) resolve()
    else outgoing.on('close', resolve).on('error', reject)
  })
}

const FAILED = 'hsmlab has a bug, and could not answer. Please report it with what this command shows: hsmlab logs\n'

/** Finishes a request whose handler threw, or whose response was interrupted. */
const giveUp = (logger: Logger, outgoing: ServerResponse, cause: unknown): void => {
  // A failing body has already logged its error, and a disconnected client needs no response.
  if (outgoing.headersSent || cause instanceof ClientGone) return void outgoing.destroy()
  logBug(logger, cause)
  for (const name of outgoing.getHeaderNames()) outgoing.removeHeader(name)
  outgoing.writeHead(500, 'Internal Server Error', { 'content-type': 'text/plain; charset=utf-8', connection: 'close' })
  outgoing.end(FAILED)
}

/** The requests in flight. */
type Answers = Map<IncomingMessage, Promise<void>>

/** A closed socket has no protocol. */
const negotiated = (socket: TLSSocket): HttpIncoming['tls'] => {
  const tlsVersion = socket.getProtocol()
  return tlsVersion === null ? undefined : { tlsVersion, cipherSuite: socket.getCipher().name }
}

/** The connections that the process has no room for, by the client's address. A TLS socket does not lead to its TCP socket. */
const refusals = new Map<string, string>()
const endpointsOf = (socket: Socket): string => `${socket.remoteAddress} ${socket.remotePort} ${socket.localPort}`

const noteRefusal = (socket: Socket): void => {
  const refusal = limitConnection(socket)
  if (refusal === undefined) return
  const key = endpointsOf(socket)
  refusals.set(key, refusal)
  socket.once('close', () => refusals.delete(key))
}

const receive =
  (handler: HttpHandler<HttpIncoming>, millisMax: number, userOf: LocalUserOf) =>
  async (incoming: IncomingMessage, outgoing: ServerResponse, expectsContinue: boolean): Promise<void> => {
    if (outgoing.socket === null) await untilTurn(incoming, outgoing)
    const refusal = refusals.size === 0 ? undefined : refusals.get(endpointsOf(incoming.socket))
    if (refusal !== undefined) outgoing.setHeader('connection', 'close')
    const [path = '/', query] = (incoming.url ?? '/').split(/\?(.*)/s, 2)
    let isContinued = !expectsContinue
    const mayContinue = (): void => {
      if (!isContinued) outgoing.writeContinue()
      isContinued = true
    }
    const sender = { mayContinue, waitFor: withTimeout(incoming.socket, outgoing, millisMax) }
    const body = bodyOf(incoming, sender)
    const whole = wholeOf(incoming, sender)
    const sourceIp = incoming.socket.remoteAddress
    const isTls = 'encrypted' in incoming.socket
    const tls = isTls ? negotiated(incoming.socket as TLSSocket) : undefined
    const { method = 'GET' } = incoming
    const { socket } = incoming
    const localUser = () => userOf(socket)
    const asked = { method, path, headers: headersOf(incoming), body, whole, sourceIp, isTls, tls, localUser, refusal }
    const response = await handler(query === undefined ? asked : { ...asked, query })
    // A streamed response may depend on data that the client is still sending.
    const isWhole = typeof response.body === 'string' || response.body instanceof Uint8Array
    if (!isContinued) outgoing.setHeader('connection', 'close')
    else if (isWhole) await untilSent(incoming, sender)
    try {
      await send(response, outgoing)
    } finally {
      // `pipeline` leaves its source open if the client has already disconnected.
      if (!isWhole) await closeBody(response.body)
    }
  }

const ownerOnly =
  (handler: HttpHandler<HttpIncoming>, refuse: RefuseUser): HttpHandler<HttpIncoming> =>
  async (incoming) => {
    const refusal = refusalOfUser((await incoming.localUser?.()) ?? { kind: 'unknown' })
    return refusal === undefined ? handler(incoming) : refuse(incoming, refusal)
  }

/** Clients cannot connect to a wildcard address (RFC 1122 §3.2.1.3, RFC 4291 §2.5.2). */
const urlOf = (host: string, port: number): string => {
  if (host === '0.0.0.0') return `http://127.0.0.1:${port}`
  if (host.includes(':')) return `http://[${host === '::' ? '::1' : host}]:${port}`
  return `http://${host}:${port}`
}

const listening = async (server: Server, { host, port }: HttpOptions): Promise<AddressInfo> => {
  server.listen({ host, port })
  await once(server, 'listening')
  return server.address() as AddressInfo
}

const closed = async (
  server: Server,
  underWay: Answers,
  graceMillis: number,
  endOthers?: () => void,
): Promise<void> => {
  const free = once(server, 'close')
  server.close()
  const asked = [...underWay].flatMap(([{ complete, socket }, answering]) =>
    complete && socket.writableLength === 0 ? [answering] : [],
  )
  await inTime(systemClock, graceMillis, Promise.allSettled(asked))
  server.closeAllConnections()
  endOthers?.()
  await free
}

/** Serves `handler` on one address. An exception of the handler is logged, and answered with 500. */
export const serveHttp = (
  handler: HttpHandler<HttpIncoming>,
  options: HttpOptions,
): Promise<Either<HttpUnavailable, HttpServer>> =>
  tryAsync(
    async () => {
      const millisMax = options.requestMillisMax ?? REQUEST_MILLIS_MAX
      const times = {
        // Node's limit would cut off long uploads.
        requestTimeout: 0,
        headersTimeout: millisMax,
        connectionsCheckingInterval: Math.min(SLOW_CLIENTS_CHECK_MILLIS, millisMax),
        keepAliveTimeout: KEEP_ALIVE_MILLIS,
      }
      const underWay: Answers = new Map()
      let guarded = options.refuseUser && ownerOnly(handler, options.refuseUser)
      const respond = receive((incoming) => (guarded ?? handler)(incoming), millisMax, systemUsers())
      const serve =
        (expectsContinue: boolean) =>
        (incoming: IncomingMessage, outgoing: ServerResponse): void => {
          const answering = respond(incoming, outgoing, expectsContinue)
            .catch((cause: unknown) => giveUp(options.logger, outgoing, cause))
            .finally(() => underWay.delete(incoming))
          underWay.set(incoming, answering)
        }
      const server = createServer(times, serve(false))
      // A client that sends `Expect: 100-continue` can be refused before it uploads an oversized body.
      server.on('checkContinue', serve(true))
      server.on('connect', serveTunnel(options.tunnels))
      const endOthers = options.tls && acceptTls(server, options.tls, millisMax)
      server.on('connection', noteRefusal)
      const { address, port } = await listening(server, options)
      // The host may be a name. A port on a network is open to everybody there, and so to the users of this machine.
      if (!isLoopback(address.replace(/^::ffff:/, ''))) guarded = undefined
      return {
        url: urlOf(options.host, port),
        port,
        close: (graceMillis = CLOSE_GRACE_MILLIS) => closed(server, underWay, graceMillis, endOthers),
        idle: () => Promise.allSettled(underWay.values()),
      }
    },
    (cause) => ({ _tag: 'HttpUnavailable', host: options.host, port: options.port, cause }),
  )
