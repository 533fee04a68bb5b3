import { createServer, type Http2Session, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2'
import type { Duplex } from 'node:stream'
import { connect, type TLSSocket } from 'node:tls'
import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import type { OperatorAddress } from '@hsmlab/operator-api'
import { systemReason } from '../local/system-reason.ts'
import {
  BEAT_MILLIS,
  endsWithPeer,
  fingerprintOf,
  HANDSHAKE_MILLIS_MAX,
  LINK_OPTIONS,
  widenWindow,
} from './link-options.ts'

/** `OtherOperator`: a server responded without the pinned certificate. Nothing was sent to it. */
export type DialFailure = Tagged<'OperatorUnreachable', { why: string }> | Tagged<'OtherOperator'>

/** A service's end of its link to the operator. `ownAddress` is the local IP address of the connection. */
export type ServiceLink = Readonly<{
  ownAddress: string
  closed: Promise<void>
  close: () => void
  millisSincePing: () => number
}>

/** The handlers for the streams that the operator opens, by stream name. */
export type LinkServers = Readonly<Record<string, (stream: Duplex) => void>>

/** The link is closed after this many heartbeat intervals without a ping. */
const DEAD_BEATS = 10

const serveOver = (socket: TLSSocket, servers: LinkServers): ServiceLink => {
  const ownAddress = socket.localAddress ?? ''
  const server = createServer(LINK_OPTIONS)
  let [missed, pingedAt] = [0, performance.now()]
  let session: Http2Session | undefined
  const close = (): void => {
    session?.destroy()
    socket.destroy()
  }
  const beat = setInterval(() => {
    missed += 1
    if (missed >= DEAD_BEATS) close()
  }, BEAT_MILLIS)
  const closed = new Promise<void>((resolve) => {
    const end = (): void => {
      clearInterval(beat)
      close()
      resolve()
    }
    socket.once('close', end)
    server.once('session', (opened) => {
      session = opened.on('ping', () => ([missed, pingedAt] = [0, performance.now()])).once('close', end)
      widenWindow(opened)
    })
  })
  server.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    const name = String(headers[':path']).slice(1)
    const serve = Object.hasOwn(servers, name) ? servers[name] : undefined
    const opened = endsWithPeer(() => {
      stream.respond()
      return stream
    })
    if (serve === undefined) opened.destroy()
    else serve(opened)
  })
  server.emit('connection', socket)
  return { ownAddress, closed, close, millisSincePing: () => performance.now() - pingedAt }
}

/** Dials the operator and serves its streams. Nothing is sent until the operator's certificate has matched the pin. */
export const dialLink = (
  { host, port, fingerprint }: OperatorAddress,
  servers: LinkServers,
): Promise<E.Either<DialFailure, ServiceLink>> =>
  new Promise((resolve) => {
    // The pin replaces the checks of the CA, the host name and the validity dates.
    const socket = connect({ host, port, minVersion: 'TLSv1.3', rejectUnauthorized: false, ALPNProtocols: ['h2'] })
    const fail = (failure: DialFailure): void => {
      socket.destroy()
      resolve(E.left(failure))
    }
    const late = setTimeout(() => fail({ _tag: 'OperatorUnreachable', why: 'no answer' }), HANDSHAKE_MILLIS_MAX)
    socket.on('error', (cause) => fail({ _tag: 'OperatorUnreachable', why: systemReason(cause) }))
    socket.once('close', () => {
      clearTimeout(late)
      fail({ _tag: 'OperatorUnreachable', why: 'it ended the connection' })
    })
    socket.once('secureConnect', () => {
      clearTimeout(late)
      const presented = socket.getPeerX509Certificate()
      if (presented === undefined || fingerprintOf(presented.raw) !== fingerprint)
        return fail({ _tag: 'OtherOperator' })
      socket.setNoDelay(true)
      resolve(E.right(serveOver(socket, servers)))
    })
  })
