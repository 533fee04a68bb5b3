import { rmSync, writeFileSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { DeviceStorage, DiskReplacement, DiskSpace, StoreFailure } from '@hsmlab/ports'
import { diskSpace } from './disk-space.ts'
import { storeFailure } from './failure.ts'
import { withHeadCopy } from './head-copy.ts'
import { hasLogFiles } from './image-files.ts'
import type { LogStorage } from './level-log-storage.ts'
import { levelReplacement } from './level-replacement.ts'
import { levelFolders, type LogFolders } from './log-folders.ts'
import { copyImage, emptyImage, type LogImage } from './log-image.ts'
import { MovableLog } from './movable-log.ts'

/**
 * Logs in memory, for an instance that is thrown away. Nobody reopens such an instance, so a LevelDB for each log would be wasted work.
 * Some tasks do need files, however, and memory is limited. So the logs move to their folders, in the usual format:
 *
 * - One log moves when its files are to be damaged or repaired.
 * - All logs move when `writeToDisk` is called, or when they outgrow `bytesMax`. New logs are then created on the disk too.
 *
 * A log that already has files, as after a start from a saved state, moves into memory at its first use, if it is intact and fits.
 * A marker file exists while any log may be in memory, so that nobody takes the folder for a complete one after this process was killed.
 */

/** The default limit for the logs of one instance. A snapshot keeps at most as much again. */
const MEMORY_LOG_BYTES_MAX = 64 << 20

/** The logs in memory at one moment, by folder. `undefined` marks a log that was on the disk. */
export type LogsSnapshot = Readonly<{ images: ReadonlyMap<string, LogImage | undefined>; isWritten: boolean }>

export interface MemoryFolders extends LogFolders {
  /** Moves all logs to the disk. After a failure, the logs that did not move still work. */
  readonly writeToDisk: () => Promise<E.Either<StoreFailure, void>>
  /** `undefined` while a log moves, because its files then belong to no consistent state. */
  readonly snapshot: () => LogsSnapshot | undefined
  /**
   * Returns to a snapshot. All stores must be closed. Afterwards, the caller restores the files of the same moment. Rejects with the
   * system's error.
   */
  readonly restore: (snapshot: LogsSnapshot) => Promise<void>
  /** Returns only the logs in and below these folders to a snapshot. Their stores must be closed, and none of them may be on the disk. */
  readonly restoreFolders: (snapshot: LogsSnapshot, folders: ReadonlyArray<string>) => void
  readonly isAllInMemory: () => boolean
}

export type MemoryFoldersOptions = Readonly<{ markerPath: string; bytesMax?: number }>

const copyOf = (image: LogImage | undefined): LogImage | undefined => image && copyImage(image)

/** A replacement reads and swaps files, so the damaged log moves to the disk first. */
const replacementOf = (log: MovableLog, directory: string): DiskReplacement => {
  const { begin, salvage, finish, recover } = levelReplacement(directory)
  const withFiles =
    <A>(work: () => Promise<E.Either<StoreFailure, A>>) =>
    async (): Promise<E.Either<StoreFailure, A>> => {
      const moved = await log.moveToDisk()
      return E.isLeft(moved) ? moved : work()
    }
  return {
    begin: withFiles(begin),
    salvage: withFiles(salvage),
    finish,
    recover: async () => {
      await log.idle()
      return log.image() === undefined ? recover() : E.right(undefined)
    },
  }
}

/** A log in memory needs no space on the disk. */
const spaceOf = (log: MovableLog, directory: string): DiskSpace => {
  let space: DiskSpace | undefined
  const onDisk = (): DiskSpace | undefined => (log.image() === undefined ? (space ??= diskSpace(directory)) : undefined)
  return {
    isLow: () => onDisk()?.isLow() ?? false,
    keepReserve: () => onDisk()?.keepReserve(),
    releaseReserve: () => onDisk()?.releaseReserve(),
  }
}

/** Writes the logs of a snapshot into `target`, which is a copy of their data folder `root`. The running logs stay in memory. */
export const writeLogsSnapshot = async (
  { images }: LogsSnapshot,
  root: string,
  target: string,
): Promise<E.Either<StoreFailure, void>> => {
  for (const [directory, image] of images) {
    const copy = new MovableLog(join(target, relative(root, directory)), image, async () => E.right(undefined))
    const written = await copy.moveToDisk()
    if (E.isLeft(written)) return written
  }
  return E.right(undefined)
}

/** Creates the marker file, whose folder must exist. Throws the system's error. */
export const memoryFolders = ({ markerPath, bytesMax = MEMORY_LOG_BYTES_MAX }: MemoryFoldersOptions): MemoryFolders => {
  let logs = new Map<string, MovableLog>()
  /** Set from the first attempt to write all logs, so that no further log is created in memory meanwhile. */
  let isWriting = false
  let isWritten = false
  let writing: Promise<E.Either<StoreFailure, void>> | undefined
  const mark = (): void => writeFileSync(markerPath, '', { mode: 0o600 })
  mark()

  const freeBytes = (): number => {
    let free = bytesMax
    for (const log of logs.values()) free -= log.image()?.bytes ?? 0
    return free
  }

  const writeAll = async (): Promise<E.Either<StoreFailure, void>> => {
    if (isWritten) return E.right(undefined)
    isWriting = true
    for (const log of logs.values()) {
      const moved = await log.moveToDisk()
      if (E.isLeft(moved)) return moved
    }
    return E.tryCatch(() => {
      rmSync(markerPath, { force: true })
      isWritten = true
    }, storeFailure)
  }
  const writeToDisk: MemoryFolders['writeToDisk'] = () => (writing ??= writeAll().finally(() => (writing = undefined)))
  const makeRoom = async (bytes: number): Promise<E.Either<StoreFailure, void>> =>
    bytes <= freeBytes() ? E.right(undefined) : writeToDisk()

  const logIn = (path: string): MovableLog => {
    const directory = resolve(path)
    const known = logs.get(directory)
    if (known !== undefined) return known
    const hasFiles = hasLogFiles(directory)
    const log = new MovableLog(directory, isWriting || hasFiles ? undefined : emptyImage(), makeRoom)
    logs.set(directory, log)
    // A log that cannot be read stays on the disk, and its owner gets the failure from there.
    if (hasFiles && !isWriting) void log.moveToMemory(freeBytes)
    return log
  }

  const storageIn = (directory: string): LogStorage => {
    const log = logIn(directory)
    return { disk: log.disk, space: spaceOf(log, directory), replacement: replacementOf(log, directory) }
  }

  const remove = async (directory: string): Promise<void> => {
    await logs.get(resolve(directory))?.clear()
    await levelFolders.remove(directory)
  }

  /** Device keys stay files, so each device has its folder. */
  const devicesIn = (directory: string): DeviceStorage => {
    const { list, home } = levelFolders.devicesIn(directory)
    return {
      list,
      home: (name) => {
        const { disk, replacement } = storageIn(join(directory, name))
        return { disk, replacement, deviceKey: home(name).deviceKey }
      },
      remove: (name) => remove(join(directory, name)),
    }
  }

  const isOnDisk = (directory: string): boolean =>
    logIn(directory).image() === undefined && !logIn(directory).isMoving()

  return {
    storageIn: (directory) => withHeadCopy(storageIn(directory), directory, () => isOnDisk(directory)),
    devicesIn,
    isOnDisk,
    harm: async (directory, harm) => {
      const moved = await logIn(directory).moveToDisk()
      return E.isLeft(moved) ? moved : levelFolders.harm(directory, harm)
    },
    remove,
    writeToDisk,
    snapshot: () => {
      if (writing !== undefined || [...logs.values()].some((log) => log.isMoving())) return undefined
      const images = [...logs].map(([directory, log]) => [directory, copyOf(log.image())] as const)
      return { images: new Map(images), isWritten }
    },
    isAllInMemory: () => !isWriting && [...logs.values()].every((log) => log.image() !== undefined && !log.isMoving()),
    restoreFolders: ({ images }, folders) => {
      const starts = folders.map((folder) => resolve(folder) + sep)
      const isMeant = (directory: string): boolean => starts.some((start) => (directory + sep).startsWith(start))
      for (const directory of logs.keys()) if (isMeant(directory)) logs.delete(directory)
      for (const [directory, image] of images)
        if (isMeant(directory)) logs.set(directory, new MovableLog(directory, copyOf(image), makeRoom))
    },
    restore: async (snapshot) => {
      await Promise.all([writing, ...[...logs.values()].map((log) => log.idle())])
      if (snapshot.isWritten) rmSync(markerPath, { force: true })
      else if (isWritten) mark()
      isWriting = isWritten = snapshot.isWritten
      logs = new Map(
        [...snapshot.images].map(([directory, image]) => [
          directory,
          new MovableLog(directory, copyOf(image), makeRoom),
        ]),
      )
    },
  }
}
