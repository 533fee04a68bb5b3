import { type ClientHttp2Session, connect } from 'node:http2'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { createServer, type TLSSocket } from 'node:tls'
import * as E from 'fp-ts/lib/Either.js'
import type { TlsIdentity } from '../local/tls-server.ts'
import { BEAT_MILLIS, endsWithPeer, HANDSHAKE_MILLIS_MAX, LINK_OPTIONS, widenWindow } from './link-options.ts'

/** The operator's end of a connection that a service has opened. */
export interface Link {
  /** The IP address of the other end. */
  readonly address: string
  /** Opens a stream to the peer's handler with this name. If the link is closed, the stream closes immediately. */
  readonly open: (name: string) => Duplex
  /** Whether the peer has not responded for several seconds. Its host may be disconnected or paused. */
  readonly isSilent: () => boolean
  /** Calls `run` when the peer stops responding. The returned function unsubscribes. */
  readonly onSilence: (run: () => void) => () => void
  /** Whether the peer answers a ping before the link times out. */
  readonly answers: () => Promise<boolean>
  /** After `timed-out`, the peer may still be running. */
  readonly closed: Promise<'closed' | 'timed-out'>
  readonly close: () => void
}

export type LinkListener = Readonly<{ port: number; close: () => Promise<void> }>

/** Heartbeats are counted instead of seconds, so a pause of this process is not mistaken for an unresponsive peer. */
const SILENT_BEATS = 4
const DEAD_BEATS = 30

const linkOver = (socket: TLSSocket): Link => {
  const address = (socket.remoteAddress ?? '').replace(/^::ffff:/, '')
  const session: ClientHttp2Session = connect('http://service', { ...LINK_OPTIONS, createConnection: () => socket })
  const silenceListeners = new Set<() => void>()
  let pinging: Promise<boolean> | undefined
  let missed = 0

  const close = (): void => {
    session.destroy()
    socket.destroy()
  }
  const ping = (): Promise<boolean> =>
    (pinging ??= new Promise<boolean>((resolve) => {
      if (session.destroyed) return resolve(false)
      session.ping((failure) => resolve(failure === null))
    }).then((isAnswered) => {
      pinging = undefined
      if (isAnswered) missed = 0
      return isAnswered
    }))
  const beat = setInterval(() => {
    if (pinging !== undefined) missed += 1
    if (missed === SILENT_BEATS) for (const run of silenceListeners) run()
    if (missed >= DEAD_BEATS) close()
    else void ping()
  }, BEAT_MILLIS).unref()
  const onSilence: Link['onSilence'] = (run) => {
    silenceListeners.add(run)
    return () => void silenceListeners.delete(run)
  }

  session.on('error', close)
  session.once('connect', () => widenWindow(session))
  return {
    address,
    open: (name) => endsWithPeer(() => session.request({ ':method': 'POST', ':path': `/${name}` })),
    isSilent: () => missed >= SILENT_BEATS,
    onSilence,
    answers: async () => {
      if (missed >= SILENT_BEATS) return false
      let stop = (): void => undefined
      const silent = new Promise<boolean>((resolve) => {
        stop = onSilence(() => resolve(false))
      })
      return Promise.race([ping(), silent]).finally(stop)
    },
    closed: new Promise((resolve) => {
      session.once('close', () => {
        clearInterval(beat)
        socket.destroy()
        resolve(missed >= DEAD_BEATS ? 'timed-out' : 'closed')
      })
    }),
    close,
  }
}

/**
 * Listens for services. The services dial in, so only this port must be open. After the TLS handshake, this side acts as the HTTP/2 client
 * and opens the streams. `accept` must authenticate the peer. Fails with the system's error.
 */
export const listenForLinks = async (
  { host, port }: Readonly<{ host: string | undefined; port: number }>,
  { privateKey, certificates }: TlsIdentity,
  accept: (link: Link) => void,
): Promise<E.Either<unknown, LinkListener>> => {
  const sockets = new Set<Socket>()
  const server = createServer(
    {
      key: privateKey,
      cert: certificates,
      minVersion: 'TLSv1.3',
      handshakeTimeout: HANDSHAKE_MILLIS_MAX,
      noDelay: true,
      ALPNProtocols: ['h2'],
    },
    (socket) => accept(linkOver(socket)),
  )
  server.on('connection', (socket: Socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
  })
  server.on('tlsClientError', (_, socket) => socket.destroy())
  const failure = await new Promise<Error | undefined>((resolve) => {
    server.on('error', resolve)
    server.listen({ host, port }, () => resolve(undefined))
  })
  if (failure !== undefined) return E.left(failure)
  return E.right({
    port: (server.address() as AddressInfo).port,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  })
}
