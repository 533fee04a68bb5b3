import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { system } from '../system/index.ts'

/**
 * A file that its log does not name is usually the remainder of an interrupted write. If the log is an older copy, however, the file has
 * newer data. The decision is stored in a marker file, because the service may look at its files only after a later start.
 */
const markerOf = (folder: string): string => `${folder}.unverified`

/** Makes the next `discardUnnamed` of `folder` keep the files. Rejects with the system's error. */
export const keepUnnamed = (folder: string): Promise<void> =>
  writeFile(markerOf(folder), '', { mode: 0o600, flush: true })

/** Deletes `paths`, which are relative to `folder`. After `keepUnnamed`, moves them to `FOLDER.unknown`. Rejects with the system's error. */
export const discardUnnamed = async (folder: string, paths: ReadonlyArray<string>): Promise<void> => {
  const isKept = existsSync(markerOf(folder))
  for (const path of paths) {
    const aside = join(`${folder}.unknown`, path)
    if (isKept) {
      await mkdir(dirname(aside), { recursive: true, mode: 0o700 })
      await system.files.rename(join(folder, path), existsSync(aside) ? `${aside}-${Date.now()}` : aside)
    } else await rm(join(folder, path), { recursive: true, force: true })
  }
  if (isKept) await rm(markerOf(folder), { force: true })
}
