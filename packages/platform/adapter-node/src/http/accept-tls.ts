import type { Server } from 'node:http'
import type { Socket } from 'node:net'
import { createServer, type Server as TlsServer } from 'node:tls'
import type { TlsIdentity } from '../local/tls-server.ts'

/** The first byte of a ClientHello (RFC 8446 §5.1). No HTTP method begins with it. */
const HANDSHAKE = 0x16

/**
 * Adds TLS to an HTTP server on the same port. The first byte of a connection selects the protocol. `identity` is called at the first
 * handshake. A client has `millisMax` for its first byte, and again for the handshake. Returns a function that closes the connections that
 * have not reached the HTTP server yet.
 */
export const acceptTls = (server: Server, identity: () => TlsIdentity, millisMax: number): (() => void) => {
  const listeners = server.listeners('connection')
  const serveHttp = (socket: Socket): void => {
    for (const listener of listeners) listener.call(server, socket)
  }
  const open = new Set<Socket>()
  let tls: TlsServer | undefined

  const tlsServer = (): TlsServer => {
    const { privateKey: key, certificates: cert } = identity()
    const options = { key, cert, ALPNProtocols: ['http/1.1'], handshakeTimeout: millisMax }
    return createServer({ ...options, minVersion: 'TLSv1.2' }, serveHttp).on('tlsClientError', (_, socket) =>
      socket.destroy(),
    )
  }

  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const drop = (): void => void socket.destroy()
    const silence = setTimeout(drop, millisMax).unref()
    open.add(socket)
    socket.on('error', drop).once('end', drop)
    socket.once('close', () => {
      clearTimeout(silence)
      open.delete(socket)
    })
    socket.once('data', (first: Buffer) => {
      clearTimeout(silence)
      socket.off('end', drop).pause().unshift(first)
      if (first[0] === HANDSHAKE) return void (tls ??= tlsServer()).emit('connection', socket)
      serveHttp(socket)
      socket.resume()
    })
  })
  return () => {
    for (const socket of open) socket.destroy()
  }
}
