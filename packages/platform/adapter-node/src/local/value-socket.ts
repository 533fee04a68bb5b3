import { connect, type Socket } from 'node:net'
import { deserialize, serialize } from 'node:v8'
import type * as E from 'fp-ts/lib/Either.js'
import { listenAt, type ListenFailure, type SocketListener } from './listen.ts'

/** A connection between two of hsmlab's own processes. It carries values that JSON cannot represent, such as bytes and bigints. */
export interface ValueConnection<In, Out> {
  /** Does nothing after the connection has closed. */
  readonly send: (value: Out) => void
  readonly onValue: (listener: (value: In) => void) => void
  readonly closed: Promise<void>
  readonly close: () => void
}

const LENGTH_BYTES = 4

/** Each value follows its length. Bytes that are no value close the connection. */
const connectionOf = <In, Out>(socket: Socket): ValueConnection<In, Out> => {
  socket.on('error', () => socket.destroy())
  return {
    send: (value) => {
      if (!socket.writable) return
      const bytes = serialize(value)
      const length = Buffer.alloc(LENGTH_BYTES)
      length.writeUInt32BE(bytes.length)
      socket.write(Buffer.concat([length, bytes]))
    },
    onValue: (listener) => {
      let length: number | undefined
      const readValues = (): void => {
        for (;;) {
          length ??= (socket.read(LENGTH_BYTES) as Buffer | null)?.readUInt32BE()
          const bytes = length === undefined ? null : (socket.read(length) as Buffer | null)
          if (bytes === null) return
          length = undefined
          listener(deserialize(bytes) as In)
        }
      }
      socket.on('readable', () => {
        try {
          readValues()
        } catch {
          socket.destroy()
        }
      })
    },
    closed: new Promise((resolve) => socket.once('close', () => resolve())),
    close: () => void socket.end(),
  }
}

/** Listens at `path` for this user only. */
export const listenForValues = <In, Out>(
  path: string,
  accept: (connection: ValueConnection<In, Out>) => void,
): Promise<E.Either<ListenFailure, SocketListener>> => listenAt(path, (socket) => accept(connectionOf(socket)))

/** Resolves to `undefined` if no process accepts connections at `path`. */
export const connectForValues = <In, Out>(path: string): Promise<ValueConnection<In, Out> | undefined> =>
  new Promise((resolve) => {
    const socket = connect(path)
    socket.once('error', () => resolve(undefined))
    socket.once('connect', () => resolve(connectionOf(socket)))
  })
