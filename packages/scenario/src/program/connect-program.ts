import { once } from 'node:events'
import { createConnection } from 'node:net'
import { createP11KitClient, type Generation } from '@hsmlab/pkcs11-server/p11-kit'
import { type Program, programOver } from './program.ts'

/**
 * Connects to a PKCS#11 socket like the given generation of p11-kit's client library, and sends C_Initialize. Rejects
 * when nothing listens there.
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
  // If the handshake fails, the program's first call reports the failure.
  void (await client.initialize())
  return programOver(client, {
    close: () => void socket.destroy(),
    isClosed: () => closed,
  })
}
