import * as E from 'fp-ts/lib/Either.js'
import { opensslPrimitives } from '@hsmlab/adapter-node'
import { logMacKey } from '@hsmlab/aws-kit'
import { openEventStore, recordKey } from '@hsmlab/event-store'
import type { Disk, DiskReplacement, KeyValueStore, StoreFile } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import type { StoredLog } from '../../src/repair/stored-logs.ts'
import { right } from './results.ts'

export const ROOT_KEY = new Uint8Array(32).fill(1)

const primitives = opensslPrimitives()
const ALL_KEYS = { from: Uint8Array.of(), to: Uint8Array.of(0xff) }

/** A closed log in memory that a repair can replace. `snapshot` has the state after its first `revision` records. */
export const memoryLog = async (
  identity: string,
  fold: StoredLog['fold'],
  payloads: ReadonlyArray<Uint8Array> = [],
  snapshot?: Readonly<{ revision: number; state: Uint8Array }>,
) => {
  const original = memoryDisk()
  let [current, next] = [original, original]
  const owner = { identity, macKey: logMacKey(primitives, ROOT_KEY, identity) }
  const log = right(await openEventStore({ disk: current, primitives }, { ...owner, create: true }))
  right(await right(log.append(0, payloads)).durable())
  if (snapshot !== undefined) right(await log.saveSnapshot(snapshot.revision, snapshot.state))
  right(await log.close())

  const withStore = async (use: (store: KeyValueStore) => Promise<E.Either<unknown, void>>): Promise<void> => {
    const store = right(await current.open(false))
    right(await use(store))
    right(await store.close())
  }
  const disk: Disk = {
    open: (create) => current.open(create),
    nvram: { read: () => current.nvram.read(), write: (cell) => current.nvram.write(cell) },
  }
  const replacement: DiskReplacement = {
    begin: async () => E.right({ disk: (next = memoryDisk()), keptIn: 'damaged-1' }),
    salvage: async () => {
      const files: StoreFile[] = []
      const fileOf = (bytes: Uint8Array): StoreFile => ({ bytes, lengthsAt: () => [bytes.length] })
      await withStore((store) =>
        store.iterate(ALL_KEYS, (all) => void files.push(...all.map(({ value }) => fileOf(value)))),
      )
      return E.right({ files, isCellNewest: true })
    },
    finish: async () => E.right(void (current = next)),
    recover: async () => E.right(undefined),
  }
  const space = { isLow: () => false, keepReserve: () => undefined, releaseReserve: () => undefined }
  const stored: StoredLog = { ...owner, disk, space, replacement, fold, folder: identity, filesFolder: undefined }
  return {
    stored,
    isReplaced: () => current !== original,
    loseRecord: (position: number) => withStore((store) => store.batch([{ type: 'del', key: recordKey(position) }])),
    damageHeadFile: async () => right(await current.nvram.write(Uint8Array.of(1))),
  }
}
