/**
 * Puts the guard into Node's HTTP clients, in two layers.
 *
 * The functions of `http` and `https` redirect a request, and `fetch` and `http2` refuse it. A wrapper around a function is easily missed,
 * however: a client keeps the earlier function, a mock restores it, or a header is set later. Each socket therefore also reads the head of
 * an HTTP/1 request before it writes it. Mocks never reach a socket, so this layer comes after them.
 *
 * jest runs many files in one process, each in a sandbox, and they share Node's modules. The wrappers are installed once, and find the guard
 * of a request by the sandbox that created its arguments. A late timer is then guarded, and a later file without hsmlab is not.
 */

import { Buffer } from 'node:buffer'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import { syncBuiltinESMExports } from 'node:module'
import { isIPv6, Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { URL, urlToHttpOptions } from 'node:url'
import type { Interception } from './decide.ts'
import { type SignedRequest, signedRequest } from './signed-request.ts'

export interface Guard {
  readonly decide: (request: SignedRequest) => Interception | undefined
  /** Whether the process has gone on to the sandbox of another file. */
  readonly isOver: () => boolean
}

type Arguments = ReadonlyArray<unknown>
type Headers = Readonly<Record<string, unknown>>
/** The guards of a process. `request` is our wrapper of `http.request`. `fetches`: the running calls of `fetch` that were left to a mock. */
type Guards = {
  readonly bySandbox: WeakMap<object, Guard>
  readonly fetches: Set<Readonly<{ address: string; guard: Guard }>>
  latest: Guard
  request?: unknown
}

/** A redirected request keeps its signed Host header, so this header tells its socket that it goes to the cluster. */
const REDIRECTED = 'x-hsmlab-redirected'
const HEAD_BYTES_MAX = 65_536

/** A proxy keeps the properties of the function, which may be a mock. */
const wrap = (owner: object, name: string, run: (args: Arguments, proceed: () => unknown, self: never) => unknown) =>
  Reflect.set(
    owner,
    name,
    new Proxy(Reflect.get(owner, name) as () => unknown, {
      apply: (original, self, args) => run(args, () => Reflect.apply(original, self, args), self as never),
    }),
  )

/** Each sandbox has its own `Object.prototype`. */
const sandboxOf = (value: object): object => {
  const prototype = Reflect.getPrototypeOf(value)
  return prototype === null ? value : sandboxOf(prototype)
}

const intercept = ({ bySandbox, fetches, latest }: Guards, args: Arguments, request?: SignedRequest) => {
  if (request === undefined) return undefined
  const objects = args.filter((each): each is object => Object(each) === each)
  const own = objects.map((each) => bySandbox.get(sandboxOf(each))).find(Boolean)
  const ofFetch = [...fetches].find(({ address }) => address === request.address)?.guard
  return (own ?? ofFetch ?? (latest.isOver() ? undefined : latest))?.decide(request)
}

/** Whether a library such as nock or msw may answer a request, and the socket's guard would stop it otherwise. */
const isLeftToMocks = ({ latest, request }: Guards): boolean =>
  !latest.isOver() && (http.request !== request || http.ClientRequest.name !== 'ClientRequest')

/** Without a stack, jest prints no lines of this bundle. Version 2 of the SDK would mark the error as retryable. */
const errorOf = ({ refusal }: Interception): Error =>
  Object.defineProperties(new Error(refusal), {
    stack: { value: `Error: ${refusal}`, writable: true },
    retryable: { get: () => false, set: () => {} },
  })

/** Node takes headers as an object, as pairs, or as a flat list. */
const headersOf = (given: unknown): Headers => {
  if (!Array.isArray(given)) return Object(given) as Headers
  const flat: Arguments = Array.isArray(given[0]) ? given.flat() : given
  return Object.fromEntries(flat.flatMap((name, index) => (index % 2 === 0 ? [[String(name), flat[index + 1]]] : [])))
}

const headerOf = (headers: Headers, wanted: string): string =>
  Object.entries(headers)
    .flatMap(([name, value]) => (name.toLowerCase() === wanted ? [value] : []))
    .join()

/** Merges the arguments of `http.request`: a URL, options, or both. */
const optionsOf = ([first, second]: Arguments): http.RequestOptions => {
  const url = typeof first === 'string' && URL.canParse(first) ? new URL(first) : first
  return { ...(url instanceof URL ? urlToHttpOptions(url) : Object(url)), ...Object(second) } as http.RequestOptions
}

const guardHttp = (guards: Guards, module: object, name: 'request' | 'get'): void => {
  const send = http[name]
  wrap(module, name, (args, proceed) => {
    const options = optionsOf(args)
    const [headers, given] = [headersOf(options.headers), options.hostname || options.host || 'localhost']
    const host = (isIPv6(given) ? `[${given}]` : given) + (options.port ? `:${options.port}` : '')
    const found = intercept(guards, args, signedRequest(host, options.path ?? '', headerOf(headers, 'authorization')))
    if (found === undefined) return proceed()
    if (found.endpoint === undefined && isLeftToMocks(guards)) return proceed()
    if (found.endpoint === undefined) throw errorOf(found)
    const { hostname, port } = urlToHttpOptions(new URL(found.endpoint))
    const { method, path, signal, timeout } = options
    const marked = { ...(headerOf(headers, 'host') === '' && { host }), ...headers, [REDIRECTED]: 'true' }
    return Reflect.apply(send, http, [
      { hostname, port, method, path, signal, timeout, headers: marked, agent: false },
      ...args.filter((each) => typeof each === 'function'),
    ])
  })
}

const unconnectedSession = (): http2.ClientHttp2Session =>
  http2.connect('http://localhost', { createConnection: () => new PassThrough() }).on('error', () => undefined)

/** A stream that only reports the refusal. undici does not catch an exception of `session.request`, and its call would never end. */
const refusedStream = (found: Interception, session: http2.ClientHttp2Session): http2.ClientHttp2Stream => {
  const unconnected = unconnectedSession()
  const stream = unconnected.request({}, { endStream: false })
  stream.once('close', () => unconnected.destroy())
  // The session may have other requests. After the refusal, it must neither keep the process alive nor crash it by a failed connection.
  if (session.listenerCount('error') === 0) session.on('error', () => undefined)
  session.unref()
  process.nextTick(() => stream.destroy(errorOf(found)))
  return stream
}

/** The cluster does not speak HTTP/2. */
const guardHttp2 = (guards: Guards): void => {
  // Node does not export the class of sessions.
  const sample = unconnectedSession()
  sample.destroy()
  const origins = new WeakMap<object, string>()
  wrap(http2, 'connect', ([authority], proceed) => {
    const session = proceed()
    origins.set(Object(session) as object, String(authority))
    return session
  })
  wrap(Object.getPrototypeOf(sample) as object, 'request', (args, proceed, session: http2.ClientHttp2Session) => {
    const header = (name: string): string => headerOf(headersOf(args[0]), name)
    const origin = header(':authority') || header('host') || origins.get(session) || session.originSet?.[0] || ''
    const found = [origin, origins.get(session) ?? origin]
      .map((each) => intercept(guards, args, signedRequest(each, header(':path'), header('authorization'))))
      .find(Boolean)
    return found === undefined ? proceed() : refusedStream(found, session)
  })
}

const startOf = (chunk: unknown, length: number): string => {
  if (typeof chunk === 'string') return chunk.slice(0, length)
  return Buffer.isBuffer(chunk) ? chunk.toString('latin1', 0, length) : ''
}

const requestIn = (chunk: unknown): SignedRequest | undefined => {
  if (!/^[A-Z]{3,7} [/h]/.test(startOf(chunk, 9))) return undefined
  const [head = ''] = startOf(chunk, HEAD_BYTES_MAX).split('\r\n\r\n', 1)
  const [, path] = /^\w+ (\S+) HTTP\/1\.[01]\r\n/.exec(head) ?? []
  const header = (name: string): string => new RegExp(`^${name}: *(.*)`, 'im').exec(head)?.[1] ?? ''
  if (path === undefined || header(REDIRECTED) !== '') return undefined
  return signedRequest(header('host'), path, header('authorization'))
}

const guardSockets = (guards: Guards): void => {
  wrap(Socket.prototype, 'write', ([chunk], proceed, socket: Socket) => {
    const found = intercept(guards, [], requestIn(chunk))
    // A test may print a request, and standard output is a socket with `fd`.
    if (found === undefined || 'fd' in socket) return proceed()
    socket.destroy(errorOf(found))
    return false
  })
}

/** The global from which Node's `fetch` takes its dispatcher. The one that ends in 1 holds only an adapter for undici before 8. */
export const DISPATCHER = Symbol.for('undici.globalDispatcher.2')

/** Whether `fetch` has another dispatcher than undici's plain `Agent`. Such a dispatcher may answer by itself, as `MockAgent` does. */
const hasOwnDispatcher = (init: RequestInit | undefined): boolean => {
  const dispatcher: unknown = init?.dispatcher ?? Reflect.get(globalThis, DISPATCHER)
  return dispatcher !== undefined && (Object(dispatcher) as object).constructor?.name !== 'Agent'
}

/** `fetch` cannot keep the signed Host header, so its requests are not redirected. Each sandbox has its own global. */
const guardFetch = (guards: Guards, guard: Guard): void => {
  if (typeof globalThis.fetch !== 'function' || 'mock' in fetch) return
  // Node's own function loads undici.
  const isReplaced = !/undici/i.test(String(fetch))
  wrap(globalThis, 'fetch', ([input, init], proceed) => {
    const { url = String(input), headers: own } = Object(input) as Partial<Request>
    const given = Object((init as RequestInit | undefined)?.headers ?? own) as object
    const headers = headersOf('forEach' in given && Symbol.iterator in given ? [...(given as Arguments)] : given)
    const request = signedRequest(url, url, headerOf(headers, 'authorization'))
    const found = request && guard.decide(request)
    if (request === undefined || found === undefined) return proceed()
    if (!isReplaced && !hasOwnDispatcher(init as RequestInit | undefined) && !isLeftToMocks(guards))
      return Promise.reject(errorOf(found))
    // If no mock answers, the socket refuses the request, even if jest has gone on to another file by then.
    const call = { address: request.address, guard }
    guards.fetches.add(call)
    return new Promise((resolve) => resolve(proceed())).finally(() => guards.fetches.delete(call))
  })
}

/** Makes `guard` decide on all later requests of this process, or of this sandbox. */
export const installGuard = (guard: Guard): void => {
  const key = Symbol.for('hsmlab.guards')
  const guards: Guards = (Reflect.get(Socket, key) as Guards | undefined) ?? {
    bySandbox: new WeakMap(),
    fetches: new Set(),
    latest: guard,
  }
  if (guards.bySandbox.get(Object.prototype) !== guard) guardFetch(guards, guard)
  guards.bySandbox.set(Object.prototype, guard)
  guards.latest = guard
  if (key in Socket) return
  Reflect.set(Socket, key, guards)
  for (const module of [https, http]) for (const name of ['request', 'get'] as const) guardHttp(guards, module, name)
  guards.request = http.request
  guardHttp2(guards)
  guardSockets(guards)
  syncBuiltinESMExports()
}
