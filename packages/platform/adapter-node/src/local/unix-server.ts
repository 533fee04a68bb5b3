import type { Socket } from 'node:net'
import type { Either } from 'fp-ts/lib/Either.js'
import type { ByteConnection, ByteServer } from '@hsmlab/ports'
import { adaptHeapGrowth } from './heap-growth.ts'
import { listenAt, type ListenFailure, type SocketListener } from './listen.ts'
import { stallTimer } from './stall-timer.ts'
import { limitConnection } from '../system/open-files.ts'
import type { SocketUsers } from '../system/system.ts'

/** Backpressure limit: the server stops reading from a peer that has left this many bytes unread. */
const UNSENT_BYTES_MAX = 1024 * 1024

const resolved = Promise.resolve()

const connectionOf = (socket: Socket, options: Pick<ByteConnection, 'refusal' | 'expectMore'>): ByteConnection => {
  /** The messages to send together in the next microtask. */
  let waiting: Uint8Array[] = []
  let isPausedByReceiver = false
  let isPausedByPeer = false

  const settle = (): void => {
    if (isPausedByReceiver || isPausedByPeer) socket.pause()
    else socket.resume()
  }
  const flush = (): void => {
    const messages = waiting
    waiting = []
    const bytes = messages.length > 1 ? Buffer.concat(messages) : messages[0]
    if (bytes === undefined || !socket.writable) return
    socket.write(bytes)
    if (socket.writableLength <= UNSENT_BYTES_MAX || isPausedByPeer) return
    isPausedByPeer = true
    settle()
  }
  socket.on('drain', () => {
    isPausedByPeer = false
    settle()
  })

  return {
    ...options,
    send: (bytes) => {
      if (waiting.push(bytes) === 1) void resolved.then(flush)
    },
    close: () => {
      flush()
      socket.end()
    },
    drop: () => void socket.destroy(),
    pause: () => {
      isPausedByReceiver = true
      settle()
    },
    resume: () => {
      isPausedByReceiver = false
      settle()
    },
  }
}

/** `slice` returns a view on a Buffer but a copy on a Uint8Array, and receivers expect a plain Uint8Array. */
const plain = (chunk: Buffer): Uint8Array => new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length)

/** Serves one connected stream socket. `refusal`: the result of `limitConnection`. */
export const serveSocket = (socket: Socket, serve: ByteServer, refusal?: string): void => {
  const expectMore = stallTimer(socket)
  socket.on('data', (chunk: Buffer) => {
    expectMore(false)
    adaptHeapGrowth(chunk.length)
    receiver.receive(plain(chunk))
  })
  const receiver = serve(connectionOf(socket, { refusal, expectMore }))
  socket.on('error', () => socket.destroy()) // After EPIPE or ECONNRESET, the `close` event notifies the receiver.
  socket.on('close', () => receiver.closed())
}

/**
 * Serves the local socket at `path`. When too much output is queued for a peer, the server stops reading from that peer. A peer that
 * disconnects affects no other connection.
 */
export const serveUnixSocket = (
  path: string,
  serve: ByteServer,
  users: SocketUsers = 'owner',
): Promise<Either<ListenFailure, SocketListener>> =>
  listenAt(path, (socket) => serveSocket(socket, serve, limitConnection(socket)), users)
