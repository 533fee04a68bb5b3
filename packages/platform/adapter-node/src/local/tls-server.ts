import { createServer, type Socket } from 'node:net'
import {
  createSecureContext,
  createServer as createTlsServer,
  type DetailedPeerCertificate,
  type SecureContext,
  type SecureContextOptions,
  type Server,
  type TLSSocket,
} from 'node:tls'
import { callbackify } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import type { ByteServer } from '@hsmlab/ports'
import { limitConnection } from '../system/open-files.ts'
import { toPem } from '../x509/pem.ts'
import type { SocketListener } from './listen.ts'
import { serveSocket } from './unix-server.ts'

/** The server's private key and certificate chain. */
export type TlsIdentity = Readonly<{
  /** PEM, PKCS#8. */
  privateKey: string
  /** PEM: the certificate of that key, then its issuers. */
  certificates: string
}>

export type TlsServerOptions = Readonly<{
  host: string
  port: number
  /**
   * Called before the handshake of each connection, and again with the server name if the client sends one (SNI). Fails with the reason why
   * no identity is available.
   */
  identity: (name?: string) => Promise<E.Either<string, TlsIdentity>>
  /** `clientCertificates` is the client's chain in PEM, leaf first. It is empty if the client sent no certificate. */
  serve: (clientCertificates: string, serverName: string) => ByteServer
  /** Called for each connection that closed before it could be served. */
  refused: (why: string, from: string) => void
}>

const HANDSHAKE_MILLIS_MAX = 10_000

const optionsOf = ({ privateKey, certificates }: TlsIdentity): SecureContextOptions => ({
  key: privateKey,
  cert: certificates,
  minVersion: 'TLSv1.2',
})
const CHAIN_MAX = 10

const clientCertificates = (socket: TLSSocket): string => {
  const chain: string[] = []
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true)
  // A root names itself as its issuer.
  while (next?.raw !== undefined && chain.length < CHAIN_MAX) {
    const pem = toPem(next.raw, 'CERTIFICATE')
    if (chain.includes(pem)) break
    chain.push(pem)
    next = next.issuerCertificate
  }
  return chain.join('')
}

/** Serves remote clients on a TCP port, with TLS 1.2 or newer. Fails with the system's error if it cannot listen. */
export const serveTls = async ({
  host,
  port,
  identity,
  serve,
  refused,
}: TlsServerOptions): Promise<E.Either<unknown, SocketListener>> => {
  const sockets = new Set<Socket>()

  /** If the name has no identity, the client receives the default certificate and decides whether to trust it. */
  const contextFor = async (name: string): Promise<SecureContext | undefined> => {
    const own = await identity(name)
    return E.isLeft(own) ? undefined : createSecureContext(optionsOf(own.right))
  }

  const serverFor = (own: TlsIdentity, refusal: string | undefined): Server => {
    const server = createTlsServer({
      ...optionsOf(own),
      SNICallback: callbackify(contextFor),
      // `serve` verifies the client's certificates.
      requestCert: true,
      rejectUnauthorized: false,
      handshakeTimeout: HANDSHAKE_MILLIS_MAX,
    })
    server.on('secureConnection', (socket) =>
      serveSocket(socket, serve(clientCertificates(socket), socket.servername || ''), refusal),
    )
    server.on('tlsClientError', (cause, socket) => {
      refused(cause.message, socket.remoteAddress ?? '')
      socket.destroy()
    })
    return server
  }

  const accept = async (socket: Socket): Promise<void> => {
    const refusal = limitConnection(socket)
    const own = await identity()
    if (E.isRight(own)) return void serverFor(own.right, refusal).emit('connection', socket)
    refused(own.left, socket.remoteAddress ?? '')
    socket.destroy()
  }

  const listener = createServer({ noDelay: true, pauseOnConnect: true }, (socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    socket.on('error', () => socket.destroy())
    accept(socket).catch((cause: unknown) => {
      refused(String(cause), socket.remoteAddress ?? '')
      socket.destroy()
    })
  })
  try {
    await new Promise<void>((resolve, reject) => {
      listener.once('error', reject)
      listener.listen(port, host, () => {
        listener.off('error', reject)
        resolve()
      })
    })
  } catch (cause) {
    return E.left(cause)
  }
  listener.on('error', () => undefined) // Failing to accept one connection does not affect later connections.
  return E.right({
    close: () =>
      new Promise((resolve) => {
        listener.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  })
}
