import { connect, createServer, type Server, type Socket } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { system } from '../system/index.ts'
import type { SocketUsers } from '../system/system.ts'

/** `SocketInUse`: another process is listening on the socket. */
export type ListenFailure = Tagged<'SocketInUse'> | Tagged<'SocketUnavailable', { cause: unknown }>

/** A listening socket. `close` drops its connections and removes its file. */
export type SocketListener = Readonly<{ close: () => Promise<void> }>

export const codeOf = (cause: unknown): unknown =>
  typeof cause === 'object' && cause !== null && 'code' in cause ? cause.code : undefined

const listening = (server: Server, path: string): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(path, () => {
      server.off('error', reject)
      resolve()
    })
  })

const somebodyAnswers = (path: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(path)
    const settle = (answer: boolean) => (): void => {
      socket.destroy()
      resolve(answer)
    }
    socket.once('connect', settle(true))
    socket.once('error', settle(false))
  })

/** Listens at `path`, by default for this user only, and calls `accept` for each connection. A stale socket file is replaced. */
export const listenAt = async (
  path: string,
  accept: (socket: Socket) => void,
  users: SocketUsers = 'owner',
): Promise<E.Either<ListenFailure, SocketListener>> => {
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    system.sockets.admit(socket, () => accept(socket))
  })
  try {
    if (await somebodyAnswers(path)) return E.left({ _tag: 'SocketInUse' })
    await system.sockets.prepare(path)
    await listening(server, path)
    await system.sockets.restrict(path, users)
  } catch (cause) {
    return E.left(codeOf(cause) === 'EADDRINUSE' ? { _tag: 'SocketInUse' } : { _tag: 'SocketUnavailable', cause })
  }
  server.on('error', () => undefined) // Failing to accept one connection does not affect later connections.
  return E.right({
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  })
}
