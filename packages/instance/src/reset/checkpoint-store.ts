import type * as E from 'fp-ts/lib/Either.js'
import type { LogsSnapshot } from '@hsmlab/adapter-leveldb'
import type { SavedFaults } from '@hsmlab/operator'
import type { Problem, ResetRecord } from '@hsmlab/operator-api'
import { prepareReset, removeCheckpoint } from './checkpoint-folder.ts'
import type { LogLengths } from './log-lengths.ts'

/** The part of a checkpoint that is not in files. A newer checkpoint has a greater `id`. */
export type Checkpoint = Readonly<{
  id: number
  atMicros: number
  faults: SavedFaults
  logs: LogsSnapshot | undefined
  lengths: LogLengths
  record: E.Either<Problem, ResetRecord | undefined>
}>

/** The checkpoints of an instance, and the copy for its next reset. The user's checkpoint has the name `undefined`. */
export interface CheckpointStore {
  readonly byName: ReadonlyMap<string | undefined, Checkpoint>
  readonly nextId: () => number
  /** Replaces the earlier checkpoint of this name, and removes its files. */
  readonly put: (root: string, name: string | undefined, checkpoint: Checkpoint) => Promise<void>
  /** Discards the user's checkpoint if it is newer than checkpoint `id`. */
  readonly discardAfter: (root: string, id: number) => Promise<void>
  /**
   * The copy for the next reset is made while the test runs. If that fails, the reset tries again and reports why. The user's checkpoint
   * has priority, because a suite resets to it before every test.
   */
  readonly prepareAhead: (root: string, used: Checkpoint, copied?: number) => void
  /** Waits for that copy, and resolves to the id of its checkpoint. Only one caller gets the id, because it may overwrite the copy. */
  readonly takeCopy: () => Promise<number | undefined>
}

export const checkpointStore = (): CheckpointStore => {
  const byName = new Map<string | undefined, Checkpoint>()
  let lastId = 0
  let preparedCopy: Promise<number | undefined> | undefined
  return {
    byName,
    nextId: () => (lastId += 1),
    put: async (root, name, checkpoint) => {
      const earlier = byName.get(name)
      byName.set(name, checkpoint)
      if (earlier !== undefined) await removeCheckpoint(root, earlier.id)
    },
    discardAfter: async (root, id) => {
      const userCheckpoint = byName.get(undefined)
      if (userCheckpoint === undefined || userCheckpoint.id <= id) return
      byName.delete(undefined)
      await removeCheckpoint(root, userCheckpoint.id)
    },
    prepareAhead: (root, used, copied) => {
      const { id } = byName.get(undefined) ?? used
      preparedCopy = (id === copied ? Promise.resolve() : prepareReset(root, id)).then(
        () => id,
        () => undefined,
      )
    },
    takeCopy: async () => {
      const copied = await preparedCopy
      preparedCopy = undefined
      return copied
    },
  }
}
