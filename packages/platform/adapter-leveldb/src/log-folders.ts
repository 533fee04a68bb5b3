import { rm } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { DeviceStorage, StoreFailure } from '@hsmlab/ports'
import { type FileHarm, harmLevelLog } from './harm-level-log.ts'
import { withHeadCopy } from './head-copy.ts'
import { levelLogStorage, type LogStorage } from './level-log-storage.ts'
import { levelStorage } from './level-storage.ts'

/** The logs of the services in one process. Each log is named by the absolute path of its folder, wherever its records are. */
export interface LogFolders {
  /** The log of a service, which has a head copy beside its folder. */
  readonly storageIn: (directory: string) => LogStorage
  /** The devices that have their folders in `directory`. */
  readonly devicesIn: (directory: string) => DeviceStorage
  readonly isOnDisk: (directory: string) => boolean
  /** Damages the files of a closed log. Left: they cannot be written. Rejects when there is nothing to damage. */
  readonly harm: (directory: string, harm: FileHarm) => Promise<E.Either<StoreFailure, void>>
  /** Removes a closed log with its folder. Rejects with the system's error. */
  readonly remove: (directory: string) => Promise<void>
}

/** Keeps every log in a LevelDB in its folder. */
export const levelFolders: LogFolders = {
  storageIn: (directory) => withHeadCopy(levelLogStorage(directory), directory),
  devicesIn: levelStorage,
  isOnDisk: () => true,
  harm: async (directory, harm) => E.right(await harmLevelLog(directory, harm)),
  remove: (directory) => rm(directory, { recursive: true, force: true }),
}
