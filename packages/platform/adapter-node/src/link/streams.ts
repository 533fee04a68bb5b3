import { connect } from 'node:net'
import type { Duplex } from 'node:stream'
import type * as E from 'fp-ts/lib/Either.js'
import {
  type LocalClient,
  localClient,
  type LocalConnection,
  type LocalMethods,
  type LocalPeer,
} from '@hsmlab/operator-api'
import { listenAt, type ListenFailure, type SocketListener } from '../local/listen.ts'
import { connectionOf, feed } from '../local/unix-socket.ts'

/** Serves the line-based protocol on a stream. */
export const servingLines =
  (serve: (connection: LocalConnection) => LocalPeer) =>
  (stream: Duplex): void =>
    feed(stream, serve(connectionOf(stream)))

/** Calls the methods that the other end of a stream serves. */
export const clientOver = <Methods extends LocalMethods>(stream: Duplex, methods: Methods): LocalClient<Methods> => {
  const client = localClient(methods, connectionOf(stream))
  feed(stream, client)
  if (stream.destroyed) client.ended()
  return client
}

const couple = (one: Duplex, other: Duplex): void => {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    from.pipe(to)
    from.on('error', () => from.destroy())
    from.on('close', () => to.end(() => to.destroy()))
  }
}

/** Forwards a stream to the Unix socket at `path`. */
export const toSocket =
  (path: string) =>
  (stream: Duplex): void =>
    couple(stream, connect(path))

/** Listens on the Unix socket `path` and forwards each connection to a stream. Closes the connection if no stream is available. */
export const forwardSocket = (
  path: string,
  open: () => Duplex | undefined,
): Promise<E.Either<ListenFailure, SocketListener>> =>
  listenAt(path, (socket) => {
    const stream = open()
    if (stream === undefined) socket.destroy()
    else couple(socket, stream)
  })
