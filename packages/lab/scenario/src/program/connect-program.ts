import { once } from 'node:events'
import { createConnection } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import { createP11KitClient, type Generation } from '@hsmlab/pkcs11-server/p11-kit'
import { BUILT_IN_PROGRAM, CallFailed, type Program, programOver } from './program.ts'

/**
 * Connects to a PKCS#11 socket like the given generation of p11-kit's client library, and sends C_Initialize. Rejects
 * when nothing listens there, and with `CallFailed` when the start is refused.
 */
export const connectProgram = async (path: string, generation: Generation = 1): Promise<Program> => {
  const socket = createConnection(path)
  let closed = false
  await once(socket, 'connect')
  const client = createP11KitClient((bytes) => void socket.write(bytes.slice()), generation)
  socket.on('data', client.receive)
  socket.on('error', () => socket.destroy()) // A `close` event follows.
  socket.on('close', () => {
    closed = true
    client.closed()
  })
  const initialized = await client.initialize(BUILT_IN_PROGRAM)
  // If the connection is lost during the handshake, the program's first call reports that.
  if (E.isLeft(initialized) && !closed) {
    socket.destroy()
    throw new CallFailed('C_Initialize', initialized.left._tag)
  }
  return programOver(client, {
    close: () => void socket.destroy(),
    isClosed: () => closed,
  })
}
