import { constants, readdirSync, statSync } from 'node:fs'
import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises'
import { join, normalize } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import { isSystemError } from '@hsmlab/adapter-node/local'

/** File times have the resolution of a kernel tick, so a file that changed this recently can change again with the same timestamp. */
const TICK_MILLIS = 20

/** A copy of a folder that is brought up to date pass by pass. */
export interface Mirror {
  /**
   * Copies the changes since the last pass. Returns true if there were none, so the copy is a consistent snapshot. Rejects with the
   * system's error.
   */
  readonly pass: () => Promise<boolean>
  /** Paths in the copy, each folder before its content, with the sizes of files in bytes. */
  readonly entries: () => ReadonlyMap<string, number>
}

type FileStatus = Readonly<{ isFolder: boolean; size: number; stamp: string; isSettled: boolean }>

/** Services remove files at any time. The next pass notices, because their folder has changed. */
const ignoreMissing = (cause: unknown): undefined => {
  if (!isSystemError(cause) || cause.code !== 'ENOENT') throw cause
  return undefined
}

const WRITE_ERRORS: ReadonlySet<string> = new Set(['ENOSPC', 'EDQUOT', 'EFBIG'])

/** Node puts the source's path into every error of a copy, even if the target has no room. */
const copy = (from: string, to: string): Promise<void> =>
  copyFile(from, to, constants.COPYFILE_FICLONE).catch((cause: unknown) =>
    ignoreMissing(isSystemError(cause) && WRITE_ERRORS.has(cause.code) ? Object.assign(cause, { path: to }) : cause),
  )

const scan = (root: string, path: string, found: Map<string, FileStatus>, skipped: ReadonlySet<string>): void => {
  if (skipped.has(path)) return
  try {
    const now = Date.now()
    const stats = statSync(join(root, path))
    const isFolder = stats.isDirectory()
    if (!isFolder && !stats.isFile()) return
    const stamp = `${stats.ino} ${stats.size} ${stats.ctimeMs}`
    found.set(path, {
      isFolder,
      size: isFolder ? 0 : stats.size,
      stamp,
      isSettled: Math.abs(now - stats.ctimeMs) > TICK_MILLIS,
    })
    if (isFolder) for (const name of readdirSync(join(root, path))) scan(root, join(path, name), found, skipped)
  } catch (cause) {
    ignoreMissing(cause)
  }
}

/** Recursively mirrors the entries of `source` that `isWanted` accepts into the existing folder `target`, except the paths of `skip`. */
export const mirrorOf = (
  source: string,
  target: string,
  isWanted: (name: string) => boolean,
  skip = (): ReadonlyArray<string> => [],
): Mirror => {
  let copied = new Map<string, FileStatus>()
  const pass = async (): Promise<boolean> => {
    const found = new Map<string, FileStatus>()
    const skipped = new Set(skip().map(normalize))
    for (const name of readdirSync(source).filter(isWanted)) scan(source, name, found, skipped)
    const gone = [...copied.keys()].filter((path) => !found.has(path))
    const changed = [...found].filter(([path, { stamp }]) => {
      const before = copied.get(path)
      return before?.stamp !== stamp || !before.isSettled
    })
    for (const path of gone) await rm(join(target, path), { recursive: true, force: true })
    for (const [path, { isFolder, size }] of changed) {
      if (isFolder) await mkdir(join(target, path), { recursive: true, mode: 0o700 })
      // LevelDB's lock is an empty file, which other processes cannot open on Windows.
      else if (size === 0) await writeFile(join(target, path), '', { mode: 0o600 })
      else await copy(join(source, path), join(target, path))
    }
    copied = found
    return gone.length + changed.length === 0
  }
  return { pass, entries: () => new Map([...copied].map(([path, { size }]) => [path, size])) }
}

/** Repeats passes while `goesOn` holds. Resolves to true when the mirror is a consistent snapshot. */
export const passesWhile = async (
  mirror: Pick<Mirror, 'pass'>,
  goesOn: (passes: number) => boolean,
): Promise<boolean> => {
  for (let passes = 0; goesOn(passes); passes += 1) {
    if (await mirror.pass()) return true
    await after(TICK_MILLIS)
  }
  return false
}
