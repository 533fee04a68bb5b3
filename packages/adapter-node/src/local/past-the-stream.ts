import { writeSync } from 'node:fs'
import { Socket, type SocketConstructorOpts } from 'node:net'
import { copying } from '@hsmlab/ports/memory'

/**
 * Reading and writing past Node's stream, for sockets without TLS: the stream takes a fifth of an empty PKCS#11 call. Both need
 * the handle of a socket, which is private to Node. Where it is missing, the stream does the work.
 */

type WithHandle = { _handle?: Readonly<{ fd?: number }> | null }

/** As much as Node reads at once. */
const READ_BYTES_MAX = 64 * 1024

/** All sockets read into it. Each read is copied out and wiped before the next, because it may hold a PIN. */
let readBuffer: Uint8Array | undefined
const copy = copying()

/**
 * Takes over a socket that was just accepted, and returns the socket to use from now on. `receive` owns each chunk. The two
 * sockets close together. `undefined`: this Node shows no handle, and `accepted` is unchanged.
 */
export const readAtOnce = (accepted: Socket, receive: (chunk: Uint8Array) => void): Socket | undefined => {
  const { _handle: handle } = accepted as WithHandle
  if (handle?.fd === undefined) return undefined
  const buffer = (readBuffer ??= new Uint8Array(READ_BYTES_MAX))
  const callback = (length: number): boolean => {
    const chunk = copy(buffer.subarray(0, length))
    buffer.fill(0, 0, length)
    receive(chunk)
    return true
  }
  // Only the constructor takes `onread`, and a server does not pass it on.
  const socket = new Socket({ handle, onread: { buffer, callback } } as SocketConstructorOpts)
  if ((socket as WithHandle)._handle !== handle) return undefined
  Object.assign(accepted, { _handle: null })
  accepted.on('close', () => socket.destroy())
  socket.on('close', () => accepted.destroy())
  return socket
}

/**
 * Writes to the descriptor of a socket, and returns how many bytes it took. The caller writes the rest to the stream: all of it
 * when the stream has bytes waiting, and when the socket is full or broken.
 */
export const writeAtOnce = (socket: Socket, bytes: Uint8Array): number => {
  const descriptor = (socket as WithHandle)._handle?.fd ?? -1
  if (descriptor < 0 || socket.writableLength > 0) return 0
  try {
    return writeSync(descriptor, bytes)
  } catch {
    return 0
  }
}
