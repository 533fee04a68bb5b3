import { createHash, randomBytes } from 'node:crypto'
import { levelDisk } from '@hsmlab/adapter-leveldb'
import { openEventStore } from '@hsmlab/event-store'
import { right } from './results.ts'

const primitives = { sha256: (bytes: Uint8Array) => createHash('sha256').update(bytes).digest() }

/** Appends records to a real log, and creates it if necessary. */
export const append = async (folder: string, count: number): Promise<void> => {
  const options = { macKey: new Uint8Array(32), identity: 'log', create: true }
  const store = right(await openEventStore({ disk: levelDisk(folder), primitives }, options))
  const payloads = Array.from({ length: count }, () => randomBytes(8))
  right(await right(store.append(store.speculativeHead().revision, payloads)).durable())
  await store.close()
}
