import { cp, mkdir, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as TE from 'fp-ts/lib/TaskEither.js'
import { Level } from 'level'
import { system } from '@hsmlab/adapter-node/system'
import type { DiskReplacement } from '@hsmlab/ports'
import { exists } from './exists.ts'
import { storeFailure } from './failure.ts'
import { levelDisk } from './level-disk.ts'
import { type Database, levelStore } from './level-store.ts'

/** In LevelDB's binding for Node, and left out of the types that `level` shares with browsers. */
const repair = (location: string): Promise<void> =>
  (Level as unknown as Readonly<{ repair: (location: string) => Promise<void> }>).repair(location)

/** The parts of `levelDisk`. */
const PARTS = ['log', 'head']
const NEW = 'new'
const READY = 'ready-'
const DAMAGED = 'damaged-'

/**
 * Replaces the log in `directory`. The new one is made in `new`, whose renaming to `ready-TIME` decides that it is to
 * take the place; then the parts move one by one, the damaged ones to `damaged-TIME`. A part that is still in `ready-TIME`
 * has not moved yet, so that this can be gone on with at any point.
 */
export const levelReplacement = (directory: string): DiskReplacement => {
  const root = resolve(directory)
  const copy = join(root, NEW, 'salvage')
  let time = ''

  const move = async (name: string): Promise<void> => {
    const ready = join(root, name)
    const aside = join(root, `${DAMAGED}${name.slice(READY.length)}`)
    await mkdir(aside, { recursive: true, mode: 0o700 })
    for (const part of PARTS) {
      if (!(await exists(join(ready, part)))) continue
      if (await exists(join(root, part))) await system.files.rename(join(root, part), join(aside, part))
      await system.files.rename(join(ready, part), join(root, part))
    }
    await system.files.sync(aside)
    await system.files.sync(root)
    await rm(ready, { recursive: true })
  }

  const recover = async (): Promise<void> => {
    const names = await readdir(root).catch((): string[] => [])
    for (const name of names.filter((each) => each.startsWith(READY)).sort()) await move(name)
  }

  return {
    begin: () =>
      TE.tryCatch(async () => {
        await rm(join(root, NEW), { recursive: true, force: true })
        time = new Date().toISOString().replaceAll(':', '-')
        return { disk: levelDisk(join(root, NEW)), keptIn: join(root, `${DAMAGED}${time}`) }
      }, storeFailure),
    salvage: () =>
      TE.tryCatch(async () => {
        await rm(copy, { recursive: true, force: true })
        await cp(join(root, 'log'), copy, { recursive: true })
        await repair(copy)
        const database: Database = new Level(copy, { keyEncoding: 'view', valueEncoding: 'view' })
        await database.open({ createIfMissing: false, compression: false })
        return levelStore(database, async () => undefined)
      }, storeFailure),
    finish: () =>
      TE.tryCatch(async () => {
        await rm(copy, { recursive: true, force: true })
        await system.files.rename(join(root, NEW), join(root, `${READY}${time}`))
        await system.files.sync(root)
        await recover()
      }, storeFailure),
    recover: () => TE.tryCatch(recover, storeFailure),
  }
}

/** Whether the store of `levelDisk(directory)` is there, and cannot be opened or read to its end. */
export const isLevelDamaged = async (directory: string): Promise<boolean> => {
  const store = await levelDisk(directory).open(false)()
  const all = { from: Uint8Array.of(), to: Uint8Array.of(0xff) }
  const read = E.isLeft(store) ? store : await store.right.iterate(all, () => undefined)()
  if (E.isRight(store)) await store.right.close()()
  return E.isLeft(read) && read.left._tag === 'StoreDamaged'
}

/** Makes that store readable by dropping what is not. Only for values that are checked when they are read. */
export const repairLevel = (directory: string): Promise<void> => repair(join(directory, 'log'))
