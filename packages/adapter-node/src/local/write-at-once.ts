import { writeSync } from 'node:fs'
import type { Socket } from 'node:net'

type WithHandle = Readonly<{ _handle?: Readonly<{ fd?: number }> | null }>

/**
 * Writes to the descriptor of a socket without TLS, and returns how many bytes it took. Node's stream costs a tenth of an empty
 * PKCS#11 call. The caller writes the rest to the stream: all of it when the stream has bytes waiting, when the socket is full or
 * broken, and when this Node shows no descriptor.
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
