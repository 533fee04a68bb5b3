import type { IncomingMessage } from 'node:http'
import { connect, type NetConnectOpts } from 'node:net'
import type { Duplex } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import type { HttpHead } from '@hsmlab/ports'

/** Resolves the destination of a `CONNECT` request, whose `path` is the requested target. Fails with the HTTP status of the refusal. */
export type Tunnels = (head: HttpHead) => E.Either<number, NetConnectOpts>

/** Pipes two sockets into each other, and closes each when the other closes. */
export const joinSockets = (one: Duplex, other: Duplex): void => {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    from.on('error', () => from.destroy()).once('close', () => to.end(() => to.destroy()))
    from.pipe(to)
  }
}

const refuse = (socket: Duplex, statusLine: string): void =>
  void socket.end(`HTTP/1.1 ${statusLine}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`, () => socket.destroy())

/** Handles `CONNECT`. Without a listener, Node would close the connection without a response. */
export const serveTunnel =
  (tunnels: Tunnels | undefined) =>
  (
    { url: path = '', headers, socket: { remoteAddress: sourceIp } }: IncomingMessage,
    socket: Duplex,
    early: Buffer,
  ): void => {
    socket.on('error', () => socket.destroy())
    if (tunnels === undefined) return refuse(socket, '405 hsmlab is not a proxy')
    const { host, origin, authorization } = headers
    const isTls = 'encrypted' in socket
    const target = tunnels({ method: 'CONNECT', path, headers: { host, origin, authorization }, sourceIp, isTls })
    if (E.isLeft(target)) return refuse(socket, `${target.left} Refused`)
    socket.write('HTTP/1.1 200 Connected\r\n\r\n')
    socket.unshift(early)
    joinSockets(socket, connect(target.right).setNoDelay())
  }
