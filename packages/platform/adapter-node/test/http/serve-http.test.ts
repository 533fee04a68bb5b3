import { connect } from 'node:net'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { connect as connectTls } from 'node:tls'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  type HttpHandler,
  type HttpIncoming,
  type HttpRequest,
  type LogFields,
  type Logger,
  readWhole,
} from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { HttpServer } from '../../src/http/serve-http.ts'
import { createCa, issueServerCertificate, serveHttp } from '../../src/index.ts'

const LIMIT = 1000

const served = async (handler: HttpHandler<HttpIncoming>): Promise<HttpServer> => {
  const server = await serveHttp(handler, { host: '127.0.0.1', port: 0, logger: memoryLogger() })
  if (E.isLeft(server)) throw new Error('the port is not free')
  return server.right
}

/** A handler that responds and records its requests. */
const recorder = () => {
  const seen: HttpRequest[] = []
  const handler: HttpHandler<HttpIncoming> = async (request) => {
    seen.push(await readWhole(request, LIMIT))
    return {
      status: 418,
      headers: { 'content-type': 'application/x-amz-json-1.1', 'x-amzn-requestid': 'id' },
      body: '{}',
    }
  }
  return { seen, handler }
}

test('the request reaches the handler unchanged, and the response reaches the client', async (t) => {
  const { seen, handler } = recorder()
  const server = await served(handler)
  const response = await fetch(`${server.url}/?x=1`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/x-amz-json-1.1', 'X-Amz-Target': 'T.O' },
    body: '{"a":"é"}',
  })
  t.is(response.status, 418)
  t.is(response.headers.get('x-amzn-requestid'), 'id')
  t.is(response.headers.get('content-type'), 'application/x-amz-json-1.1')
  t.is(await response.text(), '{}')
  t.like(seen[0], { method: 'POST', path: '/', headers: { 'x-amz-target': 'T.O' } })
  t.is(Buffer.from(seen[0]?.body ?? []).toString(), '{"a":"é"}')
  await server.close()
})

test('an idle connection stays open for an hour, so that requests do not race with its closing', async (t) => {
  const server = await served(recorder().handler)
  t.is((await fetch(server.url)).headers.get('keep-alive'), 'timeout=3600')
  await server.close()
})

test('every method, path and content type is passed to the handler', async (t) => {
  const { seen, handler } = recorder()
  const server = await served(handler)
  await fetch(server.url)
  await fetch(`${server.url}/else/where`, { method: 'PUT', body: 'text' })
  await fetch(server.url, { method: 'POST', headers: { 'Content-Type': 'no type at all' }, body: '{' })
  await fetch(server.url, { method: 'DELETE' })
  t.deepEqual(
    seen.map(({ method, path }) => `${method} ${path}`),
    ['GET /', 'PUT /else/where', 'POST /', 'DELETE /'],
  )
  await server.close()
})

test('the handler can detect that a body is too long', async (t) => {
  const { seen, handler } = recorder()
  const server = await served(handler)
  const response = await fetch(server.url, { method: 'POST', body: 'x'.repeat(5_000_000) })
  t.is(response.status, 418)
  t.is(seen[0]?.body.length, LIMIT + 1)
  await server.close()
})

test('a body is read and answered chunk by chunk', async (t) => {
  const server = await served(async ({ body }) => ({ status: 200, headers: {}, body }))
  const socket = connect(server.port, '127.0.0.1')
  socket.write('PUT / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nfirst\r\n')
  let heard = ''
  socket.on('data', (bytes: Buffer) => (heard += bytes.toString()))
  while (!heard.includes('first')) await once(socket, 'data')
  socket.write('4\r\nlast\r\n0\r\n\r\n')
  await once(socket, 'close')
  t.regex(heard, /\r\nfirst\r\n4\r\nlast\r\n0\r\n/)
  await server.close()
})

/** A client that reads the response only after sending the whole request, as Python's does. */
const sentThenHeard = async ({ port }: HttpServer, head: string, size: number): Promise<string> => {
  const socket = connect(port, '127.0.0.1')
  const heard: Buffer[] = []
  const part = Buffer.alloc(65_536, 'x')
  socket.write(`PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: ${size}\r\n${head}\r\n`)
  for (let sent = 0; sent < size; sent += part.length) {
    if (!socket.write(part.subarray(0, size - sent))) await once(socket, 'drain')
  }
  socket.on('data', (bytes: Buffer) => heard.push(bytes))
  await once(socket, 'close')
  return Buffer.concat(heard).toString()
}

test('a client that sends a long request with Connection: close receives the response', async (t) => {
  const { handler } = recorder()
  const server = await served(handler)
  t.regex(await sentThenHeard(server, 'Connection: close\r\n', 5_000_000), /^HTTP\/1\.1 418 /)
  await server.close()
})

test('a client that disconnects in the middle of the body aborts the body stream', async (t) => {
  let heard = (_seen: string): void => undefined
  const ended = new Promise<string>((resolve) => (heard = resolve))
  const server = await served(async ({ body }) => {
    let text = ''
    try {
      for await (const part of body) {
        text += Buffer.from(part).toString()
        socket.destroy()
      }
      heard(`${text}, whole`)
    } catch {
      heard(`${text}, broken off`)
    }
    return { status: 200, headers: {}, body: '' }
  })
  const socket = connect(server.port, '127.0.0.1')
  socket.write('PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf')
  t.is(await ended, 'half, broken off')
  await server.close()
})

test('an active upload is read completely even if it exceeds the request timeout', async (t) => {
  const options = { host: '127.0.0.1', port: 0, logger: memoryLogger(), requestMillisMax: 1000 }
  const parts: string[] = []
  const handler: HttpHandler<HttpIncoming> = async ({ body }) => {
    for await (const part of body) {
      parts.push(Buffer.from(part).toString())
      socket.write(parts.length < 5 ? 'x' : '')
      // Time spent in the handler does not count against the client.
      await new Promise((resolve) => void setTimeout(resolve, 300))
    }
    return { status: 200, headers: {}, body: '' }
  }
  const server = await serveHttp(handler, options)
  if (E.isLeft(server)) return t.fail('the port is not free')
  t.teardown(server.right.close)
  const socket = connect(server.right.port, '127.0.0.1')
  socket.write('PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nx')
  const [answer] = (await once(socket, 'data')) as [Buffer]
  t.regex(answer.toString(), /^HTTP\/1.1 200 /)
  t.is(parts.join(''), 'xxxxx')
  socket.destroy()
})

test('a client that has its response but never finishes its request is disconnected', async (t) => {
  const handler: HttpHandler<HttpIncoming> = async () => ({ status: 403, headers: {}, body: '' })
  const server = await serveHttp(handler, {
    host: '127.0.0.1',
    port: 0,
    logger: memoryLogger(),
    requestMillisMax: 100,
  })
  if (E.isLeft(server)) return t.fail('the port is not free')
  t.teardown(server.right.close)
  const socket = connect(server.right.port, '127.0.0.1')
  socket.write('PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\nbegun')
  const [answer] = (await once(socket, 'data')) as [Buffer]
  t.regex(answer.toString(), /^HTTP\/1.1 403 /)
  await once(socket, 'close')
})

test('a HEAD response has the length that its body would have', async (t) => {
  const server = await served(async () => ({ status: 200, headers: { 'content-length': '12345' }, body: '' }))
  t.is((await fetch(server.url, { method: 'HEAD' })).headers.get('content-length'), '12345')
  await server.close()
})

test('a client that expects 100 Continue for an oversized body gets an immediate response', async (t) => {
  const { seen, handler } = recorder()
  const server = await served(handler)
  for (const [length, answer] of [
    [LIMIT + 1, /^HTTP\/1\.1 418 /],
    [LIMIT, /^HTTP\/1\.1 100 Continue/],
  ] as const) {
    const socket = connect(server.port, '127.0.0.1')
    socket.write(`PUT / HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: ${length}\r\n\r\n`)
    const [heard] = (await once(socket, 'data')) as [Buffer]
    t.regex(heard.toString(), answer)
    socket.destroy()
  }
  t.deepEqual(
    seen.map(({ body }) => body.length),
    [LIMIT + 1],
  )
  await server.close()
})

test('invalid HTTP on one connection does not affect other clients', async (t) => {
  const { handler } = recorder()
  const server = await served(handler)
  const socket = connect(server.port, '127.0.0.1')
  socket.end(Buffer.from([0, 1, 2, 255, 10, 10, 10]))
  socket.resume()
  await once(socket, 'close')
  t.is((await fetch(server.url)).status, 418)
  await server.close()
})

test('a client that sends too slowly is disconnected soon after its timeout', async (t) => {
  const { handler } = recorder()
  const options = { host: '127.0.0.1', port: 0, logger: memoryLogger(), requestMillisMax: 100 }
  const server = await serveHttp(handler, options)
  if (E.isLeft(server)) return t.fail('the port is not free')
  t.teardown(server.right.close)
  for (const begun of ['POST / HTTP/1.1\r\nHo', 'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nabc']) {
    const socket = connect(server.right.port, '127.0.0.1')
    socket.write(begun)
    const [heard] = (await once(socket, 'data')) as [Buffer]
    t.regex(heard.toString(), /^HTTP\/1.1 408 /)
    socket.destroy()
  }
})

test('closing completes requests in progress and does not wait for idle connections', async (t) => {
  const { handler } = recorder()
  let ask = (): void => undefined
  const isAsked = new Promise<void>((resolve) => {
    ask = resolve
  })
  let go = (): void => undefined
  const mayGo = new Promise<void>((resolve) => {
    go = resolve
  })
  const server = await served(async (request) => {
    ask()
    await mayGo
    return handler(request)
  })
  const silent = connect(server.port, '127.0.0.1')
  const incomplete = connect(server.port, '127.0.0.1')
  incomplete.write('POST / HTTP/1.1\r\nContent-Length: 10\r\n\r\nabc')
  silent.on('error', () => undefined).resume()
  incomplete.on('error', () => undefined).resume()
  const response = fetch(server.url)
  await isAsked
  // The grace period is longer than the limit of a test, so a wait for an idle connection would fail it.
  const closing = server.close(3_600_000)
  go()
  t.is((await response).status, 418)
  await closing
  t.pass()
})

test('listening on a port that is in use fails', async (t) => {
  const { handler } = recorder()
  const server = await served(handler)
  const second = await serveHttp(handler, { host: '127.0.0.1', port: server.port, logger: memoryLogger() })
  t.is(E.isLeft(second) ? second.left._tag : 'served', 'HttpUnavailable')
  await server.close()
})

const ALL_ADDRESSES = ['0.0.0.0', '::']

for (const host of ALL_ADDRESSES)
  test(`an endpoint that listens on ${host} reports an address that is reachable from this machine`, async (t) => {
    const server = await serveHttp(recorder().handler, { host, port: 0, logger: memoryLogger() })
    if (E.isLeft(server)) return t.fail('the port is not free')
    t.teardown(server.right.close)
    t.is((await fetch(server.right.url)).status, 418)
  })

test('an exception of the handler is answered with 500, and logged with its stack and without its values', async (t) => {
  const logged: LogFields[] = []
  const logger: Logger = { log: (_, __, fields = {}) => void logged.push(fields), with: () => logger }
  const handler = async (): Promise<never> => JSON.parse('a password') as never
  const server = await serveHttp(handler, { host: '127.0.0.1', port: 0, logger })
  if (E.isLeft(server)) return t.fail('the port is not free')
  t.teardown(server.right.close)
  const answer = await fetch(server.right.url)
  t.is(answer.status, 500)
  t.regex(await answer.text(), /hsmlab has a bug/)
  t.regex(String(logged[0]?.['stack']), /^SyntaxError: .*\n +at JSON.parse/)
  t.notRegex(JSON.stringify(logged), /password/)
})

test('a client that uses the endpoint as a proxy gets an explanation', async (t) => {
  const server = await served(recorder().handler)
  t.teardown(server.close)
  const socket = connect(server.port, '127.0.0.1')
  socket.write('CONNECT localhost:443 HTTP/1.1\r\nHost: localhost:443\r\n\r\n')
  t.regex(await text(socket), /^HTTP\/1.1 405 hsmlab is not a proxy/)
})

test('with a certificate, one port serves HTTP and TLS, and a silent client does not block closing', async (t) => {
  const ca = createCa('test', Date.now() * 1000)
  const { privateKey, certificate } = issueServerCertificate(ca, ['127.0.0.1'], Date.now() * 1000)
  const options = {
    host: '127.0.0.1',
    port: 0,
    logger: memoryLogger(),
    tls: () => ({ privateKey, certificates: certificate }),
  }
  const server = await serveHttp(
    async ({ isTls, tls }) => ({
      status: 200,
      headers: {},
      body: ['TLS', isTls, ...Object.values(tls ?? {})].join(' '),
    }),
    options,
  )
  if (E.isLeft(server)) throw new Error('the port is not free')
  const { port, url, close } = server.right
  const silent = connect(port, '127.0.0.1')
  const secure = connectTls({ host: '127.0.0.1', port, ca: ca.certificate })
  secure.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n')
  t.regex(await text(secure), /\r\n\r\nTLS true TLSv1\.3 TLS_\w+$/)
  t.is(await (await fetch(url)).text(), 'TLS false')
  await Promise.all([close(), once(silent, 'close')])
})

test('a streamed body is closed if its client has disconnected before the response', async (t) => {
  let closes = 0
  const iterator: AsyncIterableIterator<Uint8Array> = {
    next: async () => ({ done: false, value: Uint8Array.of(1) }),
    return: async () => {
      closes += 1
      return { done: true, value: undefined }
    },
    [Symbol.asyncIterator]: () => iterator,
  }
  const server = await served(async (request) => {
    socket.destroy()
    await t.throwsAsync(readWhole(request, LIMIT))
    return { status: 200, headers: {}, body: iterator }
  })
  const socket = connect(server.port, '127.0.0.1')
  socket.write('PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf')
  await once(socket, 'close')
  await server.idle()
  t.not(closes, 0)
  await server.close()
})

test('a pipelined request starts only when the earlier responses have been sent', async (t) => {
  const started: string[] = []
  const server = await served(async ({ path }) => {
    started.push(path)
    return { status: 200, headers: {}, body: path === '/large' ? new Uint8Array(32 * 2 ** 20) : path }
  })
  t.teardown(() => server.close())
  const pipeline = (...paths: ReadonlyArray<string>) => {
    const socket = connect(server.port, '127.0.0.1')
    socket.write(
      paths
        .map((path) => `GET ${path} HTTP/1.1\r\nHost: a\r\n${path === '/last' ? 'Connection: close\r\n' : ''}\r\n`)
        .join(''),
    )
    return socket
  }
  const unread = pipeline('/large', '/never', '/never')
  await once(unread, 'readable')
  t.regex(await text(pipeline('/1', '/2', '/last')), /\/1HTTP.*\/2HTTP.*\/last$/s)
  unread.destroy()
  await server.idle()
  t.deepEqual(started, ['/large', '/1', '/2', '/last'])
})
