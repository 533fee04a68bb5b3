import * as E from 'fp-ts/lib/Either.js'
import { serveUnixSocket } from '@hsmlab/adapter-node/local'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { DEFAULT_SETTINGS, openCryptoki } from '@hsmlab/pkcs11-server'
import { servePkcs11 } from '@hsmlab/pkcs11-server/p11-kit'
import type { Disk } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import type { Owner } from '../support/instance.ts'

/** Each batch and each write of the head cell is one sync. */
const countedDisk = (onSync: () => void): Disk => {
  const { open, nvram } = memoryDisk()
  const counted =
    <A, B>(write: (value: A) => B) =>
    (value: A): B => {
      onSync()
      return write(value)
    }
  return {
    nvram: { ...nvram, write: counted(nvram.write) },
    open: async (create) => {
      const store = await open(create)
      return E.isLeft(store) ? store : E.right({ ...store.right, batch: counted(store.right.batch) })
    },
  }
}

/**
 * Serves three HSMs in memory at `socket`. Their clock runs only while a request waits, so no count depends on the machine's speed. The
 * result lets the HSMs finish their work, and gives the totals of round trips, HSM requests, log records and syncs.
 */
export const countedCluster = async (t: Owner, socket: string): Promise<() => Promise<ReadonlyArray<number>>> => {
  let [trips, syncs] = [0, 0]
  const { client, clock, engine, hsms, settled } = await realCluster(1, () => countedDisk(() => (syncs += 1)))
  const logger = memoryLogger()
  const cryptoki = openCryptoki({ engine, random: seededRandom('costs'), logger })
  const serve = servePkcs11(() => cryptoki.openConnection({ clients: [client], settings: DEFAULT_SETTINGS }), logger)
  let turn = Promise.resolve()
  const listener = await serveUnixSocket(socket, (connection) => {
    let onReply = (): void => undefined
    const send = (bytes: Uint8Array): void => {
      trips += 1
      connection.send(bytes)
      onReply()
    }
    const receiver = serve({ ...connection, send })
    const answer = (request: Uint8Array) => (): Promise<void> => {
      const replied = new Promise<void>((resolve) => (onReply = resolve))
      receiver.receive(request)
      return settled(replied)
    }
    return { ...receiver, receive: (chunk) => void (turn = turn.then(answer(chunk.slice()))) }
  })
  if (E.isLeft(listener)) throw new Error(listener.left._tag)
  t.teardown(() => listener.right.close())
  const sum = (member: 'served' | 'position'): number =>
    hsms.reduce((all, hsm) => all + (hsm.describe()[member] ?? NaN), 0)
  return async () => {
    await turn
    await clock.advance(100)
    return [trips, sum('served'), sum('position'), syncs]
  }
}
