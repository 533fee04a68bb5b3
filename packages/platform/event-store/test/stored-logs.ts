import * as E from 'fp-ts/lib/Either.js'
import { parseJsonBytes } from '@hsmlab/base'
import { type Fact, tableFacts } from '@hsmlab/event-sourcing'
import type { Disk, StoreOperation } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { recordKey } from '../src/layout.ts'
import type { StateFold } from '../src/state-fold.ts'
import { append, create, macKey, payload, right } from './fixture.ts'

export const OWNER = { macKey, identity: 'hsm-one' }

/** A disk with a closed log. Each text is a record in a batch of its own. `snapshots` has the states by revision. */
export const diskWith = async (
  records: Iterable<string>,
  snapshots: Readonly<Record<number, string>> = {},
): Promise<Disk> => {
  const disk = memoryDisk()
  const log = await create(disk)
  for (const text of records) await append(log, text)
  for (const [revision, state] of Object.entries(snapshots))
    right(await log.saveSnapshot(Number(revision), payload(state)))
  right(await log.close())
  return disk
}

export const editStore = async (disk: Disk, ...operations: ReadonlyArray<StoreOperation>): Promise<void> => {
  const store = right(await disk.open(false))
  right(await store.batch(operations))
  right(await store.close())
}

export const removeRecords = (disk: Disk, ...positions: ReadonlyArray<number>): Promise<void> =>
  editStore(disk, ...positions.map((position) => ({ type: 'del', key: recordKey(position) }) as const))

export const storedValue = async (disk: Disk, key: Uint8Array): Promise<Uint8Array> => {
  const store = right(await disk.open(false))
  const value = right(await store.get(key))
  right(await store.close())
  return value!
}

export const cellOf = async (disk: Disk): Promise<Uint8Array> => right(await disk.nvram.read())!

/** The same disk, with a copy of a head file. */
export const withCopy = (disk: Disk, copy: Uint8Array): Disk => ({
  ...disk,
  nvram: { ...disk.nvram, readCopy: () => copy },
})

export const factText = (event: string, at = 0): string => JSON.stringify({ at, event })

export const snapshotText = (state: string, version = 1): string =>
  JSON.stringify({ version, at: 0, causes: [], state })

/** The state joins the events, which are letters. A capital letter depends on its small letter. `?` is an event of a later version. */
export const textFold: StateFold<string, string> = {
  empty: () => '',
  evolve: (state, { event }) => {
    if (!(state + event).includes(event.toLowerCase())) throw new Error(`${event} lacks its small letter`)
    return state + event
  },
  facts: {
    encode: (fact) => payload(JSON.stringify(fact)),
    decode: (bytes) => {
      const fact = parseJsonBytes(bytes) as Fact<string>
      return fact.event === '?' ? tableFacts('a letter', {}).decode(bytes) : E.right(fact)
    },
  },
  snapshots: { version: 1, stringify: JSON.stringify, revive: String },
}
