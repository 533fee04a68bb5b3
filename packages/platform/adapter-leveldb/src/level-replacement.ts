import { mkdir, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { Level } from 'level'
import { system } from '@hsmlab/adapter-node/system'
import { tryAsync } from '@hsmlab/base'
import type { DiskReplacement } from '@hsmlab/ports'
import { checkFolder, namesIn } from './check-folder.ts'
import { exists } from './exists.ts'
import { storeFailure } from './failure.ts'
import { intactHeadCell } from './head-file.ts'
import { levelDisk } from './level-disk.ts'
import { levelRemains } from './level-remains.ts'

/** `repair` exists in LevelDB's Node binding, but is missing from the types that `level` shares with browsers. */
const repair = (location: string): Promise<void> =>
  (Level as unknown as Readonly<{ repair: (location: string) => Promise<void> }>).repair(location)

/** The directory entries that `levelDisk` creates. */
const PARTS = ['log', 'head']
const NEW = 'new'
const READY = 'ready-'
export const DAMAGED = 'damaged-'

/** The user may have a folder such as `ready-notes` here. */
const isReady = (name: string): boolean => /^ready-\d{4}-[\dT.-]+Z$/.test(name)

/**
 * Replaces the log in `directory`. The new log is built in `new`, and renaming that folder to `ready-TIME` commits the replacement. The
 * entries then move into place one by one, and the damaged entries move to `damaged-TIME`. An entry that is still in `ready-TIME` has not
 * moved yet, so an interrupted replacement can resume at any point.
 */
export const levelReplacement = (directory: string): DiskReplacement => {
  const root = resolve(directory)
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
    for (const name of names.filter(isReady).sort()) await move(name)
  }

  return {
    begin: () =>
      tryAsync(async () => {
        await rm(join(root, NEW), { recursive: true, force: true })
        time = new Date().toISOString().replaceAll(':', '-')
        return { disk: levelDisk(join(root, NEW)), keptIn: join(root, `${DAMAGED}${time}`) }
      }, storeFailure),
    salvage: () =>
      tryAsync(
        async () => ({
          files: await levelRemains(join(root, 'log')),
          isCellNewest: (await intactHeadCell(join(root, 'head'))) !== undefined,
        }),
        storeFailure,
      ),
    finish: () =>
      tryAsync(async () => {
        await system.files.rename(join(root, NEW), join(root, `${READY}${time}`))
        await system.files.sync(root)
        await recover()
      }, storeFailure),
    recover: () => tryAsync(recover, storeFailure),
  }
}

/** Whether a replacement in `directory` was interrupted, so that `recover` has work to do. */
export const isBeingReplaced = async (directory: string): Promise<boolean> => (await namesIn(directory)).some(isReady)

/** The folder to which the last replacement in `directory` moved the damaged log. Empty if there is none. */
export const newestDamagedFolder = async (directory: string): Promise<string> => {
  const name = (await namesIn(directory))
    .filter((each) => each.startsWith(DAMAGED))
    .toSorted()
    .at(-1)
  return name === undefined ? '' : resolve(directory, name)
}

/** Whether the store of `levelDisk(directory)` exists, but cannot be opened or read completely. */
export const isLevelDamaged = async (directory: string): Promise<boolean> => {
  const store = await levelDisk(directory).open(false)
  const all = { from: Uint8Array.of(), to: Uint8Array.of(0xff) }
  const read = E.isLeft(store) ? store : await store.right.iterate(all, () => undefined)
  // Nothing was written, so a failed close does not affect the result.
  if (E.isRight(store)) void (await store.right.close())
  return E.isLeft(read) && read.left._tag === 'StoreDamaged'
}

/**
 * Repairs the store of `levelDisk(directory)` by dropping unreadable entries. Use it only for values that are verified when they are read.
 */
export const repairLevel = async (directory: string): Promise<void> => {
  const location = join(directory, 'log')
  // Without CURRENT all tables are checked, as LevelDB's repair reads them all.
  await rm(join(location, 'CURRENT'), { force: true })
  for (const name of (await checkFolder(location)).malformed) {
    await system.files.rename(join(location, name), join(location, `${name}.damaged`))
  }
  await repair(location)
}
