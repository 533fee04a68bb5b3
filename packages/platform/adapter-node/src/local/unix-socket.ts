import { connect, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { fileShortageReply, type LocalConnection, type LocalPeer } from '@hsmlab/operator-api'
import { system } from '../system/index.ts'
import { limitConnection } from '../system/open-files.ts'
import { codeOf, listenAt, type ListenFailure, type SocketListener } from './listen.ts'
import { stallTimer } from './stall-timer.ts'

/** `NobodyListens`: the socket does not exist, or is stale. */
export type ConnectFailure = Tagged<'NobodyListens'> | Tagged<'SocketUnavailable', { cause: unknown }>

/** Resolves when the socket has drained or closed. */
const drained = (socket: Duplex): Promise<void> =>
  new Promise((resolve) => {
    const settle = (): void => {
      socket.off('drain', settle)
      socket.off('close', settle)
      resolve()
    }
    socket.on('drain', settle)
    socket.on('close', settle)
  })

export const connectionOf = (socket: Duplex): LocalConnection => ({
  send: async (line) => {
    if (!socket.writable) return
    if (!socket.write(`${line}\n`)) await drained(socket)
  },
  close: () => void socket.end(),
})

export const feed = (socket: Duplex, peer: LocalPeer): void => {
  socket.on('data', (chunk: Buffer) => peer.receive(chunk))
  socket.on('error', () => socket.destroy()) // The `close` event follows and notifies the peer.
  socket.on('end', () => peer.ended())
  socket.on('close', () => peer.ended())
}

const LINE_END = 0x0a

const serveLines = (
  socket: Socket,
  serve: (connection: LocalConnection) => LocalPeer,
  isForPrograms: boolean,
): void => {
  const message = isForPrograms ? limitConnection(socket) : undefined
  if (message !== undefined) {
    socket.on('error', () => socket.destroy()).resume()
    return void socket.end(`${fileShortageReply(message)}\n`)
  }
  feed(socket, serve(connectionOf(socket)))
  const expectMore = stallTimer(socket)
  socket.on('data', (chunk: Buffer) => expectMore(chunk.at(-1) !== LINE_END))
}

/**
 * Listens at `path` for this user only, and calls `serve` to create a handler for each connection. A stale socket file is replaced. With
 * `isForPrograms`, connections are refused while the process is short of open files.
 */
export const listenOnUnixSocket = (
  path: string,
  serve: (connection: LocalConnection) => LocalPeer,
  { isForPrograms = false } = {},
): Promise<E.Either<ListenFailure, SocketListener>> =>
  listenAt(path, (socket) => serveLines(socket, serve, isForPrograms))

/** Connects to `path`. The caller must listen for the socket's errors before it awaits anything else. */
export const dialUnixSocket = (path: string): Promise<E.Either<ConnectFailure, Socket>> =>
  new Promise((resolve) => {
    const socket = connect({ path })
    const fail = (cause: Error): void => {
      const code = codeOf(cause)
      const absent = code === 'ENOENT' || code === 'ECONNREFUSED' || (code === 'ENOTSOCK' && !system.sockets.areFiles)
      resolve(E.left(absent ? { _tag: 'NobodyListens' } : { _tag: 'SocketUnavailable', cause }))
    }
    socket.once('error', fail)
    socket.once('connect', () => resolve(E.right(socket.off('error', fail))))
  })

/** Passes the incoming data of a socket to the peer that `peerOf` creates. */
export const peerOn = <Peer extends LocalPeer>(socket: Duplex, peerOf: (connection: LocalConnection) => Peer): Peer => {
  const peer = peerOf(connectionOf(socket))
  feed(socket, peer)
  return peer
}

/** Connects to `path`, and passes incoming data to the peer that `peerOf` creates. */
export const connectToUnixSocket = async <Peer extends LocalPeer>(
  path: string,
  peerOf: (connection: LocalConnection) => Peer,
): Promise<E.Either<ConnectFailure, Peer>> =>
  E.map((socket: Socket) => peerOn(socket, peerOf))(await dialUnixSocket(path))
