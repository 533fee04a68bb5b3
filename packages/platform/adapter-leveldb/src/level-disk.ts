import { chmod, copyFile, link, mkdir, readdir, rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { Level } from 'level'
import { system } from '@hsmlab/adapter-node/system'
import { tryAsync } from '@hsmlab/base'
import type { Disk, KeyValueStore, StoreFailure } from '@hsmlab/ports'
import { checkFolder, namesIn } from './check-folder.ts'
import { exists } from './exists.ts'
import { storeFailure } from './failure.ts'
import { headFile } from './head-file.ts'
import { isTable, isWriteAheadLog } from './level-format.ts'
import { type Database, levelStore } from './level-store.ts'
import { noteOpenStore } from './open-stores.ts'

/** Creates missing folders from the top down, and syncs each directory entry before the folder is used. */
const makeDirectory = async (directory: string): Promise<void> => {
  if (await exists(directory)) return
  await makeDirectory(dirname(directory))
  await mkdir(directory, { recursive: true, mode: 0o700 })
  await system.files.sync(dirname(directory))
}

const LEVEL_FILE = /^(CURRENT|LOCK|LOG(\.old)?|MANIFEST-\d+|\d+\.(log|ldb))$/

/** LevelDB creates world-readable files. The folder's mode 0700 protects them here, and restricting each file also protects its copies. */
const restrict = async (directory: string): Promise<void> => {
  await chmod(directory, 0o700)
  await Promise.all(
    (await readdir(directory))
      .filter((name) => LEVEL_FILE.test(name))
      .map((file) => chmod(join(directory, file), 0o600).catch(() => undefined)),
  )
}

const openDatabase = async (location: string, create: boolean, errorIfExists = false): Promise<Database> => {
  const database: Database = new Level(location, { keyEncoding: 'view', valueEncoding: 'view' })
  try {
    await database.open({ createIfMissing: create, errorIfExists, compression: false, multithreading: false })
    return database
  } catch (error) {
    await database.close()
    throw error
  }
}

/** With `errorIfExists`, LevelDB takes the lock and then fails before it reads or changes any data. */
const lockFailure = async (location: string): Promise<StoreFailure | undefined> => {
  const failure = await openDatabase(location, false, true).then((database) => database.close(), storeFailure)
  return failure?._tag === 'StoreLocked' ? failure : undefined
}

const TORN = '.torn'

/** Creates a hard link under a name that LevelDB ignores. Some file systems have no hard links. */
const preserve = async (path: string, suffix: string): Promise<void> => {
  if (!(await exists(path + suffix))) await link(path, path + suffix).catch(() => copyFile(path, path + suffix))
}

/** Preserves the files that LevelDB would drop entries of. Returns a failure if LevelDB must not open the folder. */
const protect = async (location: string): Promise<StoreFailure | undefined> => {
  const checked = await tryAsync(() => checkFolder(location), storeFailure)
  // Windows may refuse to read the files of an open database.
  if (E.isLeft(checked)) return (await lockFailure(location)) ?? checked.left
  const { isManifestDamaged, malformed, damaged, torn } = checked.right
  if (!isManifestDamaged && malformed.length + damaged.length + torn.length === 0) return undefined
  // The files of an open database change while they are read.
  const locked = await lockFailure(location)
  if (locked !== undefined) return locked
  if (isManifestDamaged || malformed.length > 0) return { _tag: 'StoreDamaged' }
  for (const name of damaged) await preserve(join(location, name), '.damaged')
  for (const name of torn) await preserve(join(location, name), TORN)
  return undefined
}

/** The owner writes only after it has verified the store. So a write shows that no acknowledged batch was torn. */
const droppingTorn = (store: KeyValueStore, paths: ReadonlyArray<string>): KeyValueStore => {
  const torn = [...paths]
  const batch: KeyValueStore['batch'] = async (operations) => {
    for (const path of torn.splice(0)) await rm(path, { force: true }).catch(() => undefined)
    return store.batch(operations)
  }
  return torn.length === 0 ? store : { ...store, batch }
}

/**
 * The storage of one log: a LevelDB in `directory`/log and the head file `directory`/head, both private to this user. Values are not
 * compressed (most are sealed) and each batch is synced. Corrupted files yield `StoreDamaged`. A folder without a database yields
 * `StoreMissing` and is not modified. Opening never destroys an entry that is still intact.
 */
export const levelDisk = (directory: string): Disk => {
  const root = resolve(directory)
  const location = join(root, 'log')
  const nvram = headFile(join(root, 'head'))

  const open = async (create: boolean): Promise<E.Either<StoreFailure, KeyValueStore>> => {
    try {
      const names = await namesIn(location)
      const isThere = names.includes('CURRENT')
      if (!isThere && names.some((name) => isTable(name) || isWriteAheadLog(name)))
        return E.left({ _tag: 'StoreDamaged' })
      if (!isThere && !create) return E.left({ _tag: 'StoreMissing' })
      const refusal = isThere ? await protect(location) : undefined
      if (refusal !== undefined) return E.left(refusal)
      const torn = (await namesIn(location)).filter((name) => name.endsWith(TORN)).map((name) => join(location, name))
      await makeDirectory(location)
      await chmod(root, 0o700)
      const database = await openDatabase(location, !isThere)
      await restrict(location)
      if (!isThere) await system.files.sync(location)
      nvram.hold()
      const noteClosed = noteOpenStore(root)
      const release = (): Promise<void> => {
        noteClosed()
        return nvram.release()
      }
      return E.right(droppingTorn(levelStore(database, release), torn))
    } catch (error) {
      return E.left(storeFailure(error))
    }
  }

  return { open, nvram: { read: nvram.read, write: nvram.write } }
}
