import { isUtf8 } from 'node:buffer'
import { cp, lstat, mkdir, readdir, readFile, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { tryFile } from '@hsmlab/adapter-node/local'
import { CONTENT_BYTES_MAX, type UserFile } from '@hsmlab/audit'
import { userFilesIn } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'

/** The copies of the files that the setup wrote to `$HSMLAB_DATA`. `origin`: that folder. `withPath`: the text files that name it. */
export type SetupFiles = Readonly<{ folder: string; origin: string; withPath: ReadonlyArray<string> }>

/** Further files are not compared, nor searched for ciphertexts or paths. */
const READ_FILES_MAX = 1000

/** Sockets and pipes cannot be copied, and belong to a process of the setup. */
const isCopyable = async (path: string): Promise<boolean> => {
  const stats = await lstat(path)
  return stats.isFile() || stats.isDirectory() || stats.isSymbolicLink()
}

const copyAll = async (from: string, names: ReadonlyArray<string>, to: string): Promise<void> => {
  const options = { recursive: true, verbatimSymlinks: true, preserveTimestamps: true, filter: isCopyable }
  for (const name of names) await cp(join(from, name), join(to, name), options)
}

/** Stands for the path of the data folder, which differs between jobs. No text file has this character otherwise. */
const FOLDER_MARK = '\0HSMLAB_DATA\0'

const withoutPath = (bytes: Buffer, path: string): Buffer =>
  bytes.includes(path) && !bytes.includes(0) && isUtf8(bytes)
    ? Buffer.from(bytes.toString().replaceAll(path, FOLDER_MARK))
    : bytes

type ReadFile = UserFile & Readonly<{ bytes: Buffer | undefined }>

/**
 * Reads the user's files in a data folder, by their relative paths. A file that is too large or unreadable has no bytes. `FOLDER/*` has the
 * value `undefined` if not all of a folder was listed. A running program may remove a file meanwhile.
 */
export const readUserFiles = async (dataDirectory: string): Promise<ReadonlyMap<string, ReadFile | undefined>> => {
  const files = new Map<string, ReadFile | undefined>()
  const paths = [...userFilesIn(dataDirectory)]
  for (const path of paths) {
    const whole = join(dataDirectory, path)
    const stats = await lstat(whole).catch(() => undefined)
    const names = stats?.isDirectory() === true ? await readdir(whole).catch(() => undefined) : []
    const room = Math.max(0, READ_FILES_MAX - paths.length)
    if (names === undefined || names.length > room) files.set(`${path}/*`, undefined)
    paths.push(...(names ?? []).slice(0, room).map((name) => `${path}/${name}`))
    if (stats?.isFile() !== true) continue
    const read = stats.size <= CONTENT_BYTES_MAX ? await readFile(whole).catch(() => undefined) : undefined
    const bytes = read && withoutPath(read, dataDirectory)
    files.set(path, { size: bytes?.length ?? stats.size, modifiedMicros: 1000 * Math.round(stats.mtimeMs), bytes })
  }
  return files
}

/** Copies the user's files from a data folder to `folder`. Rejects if one cannot be copied. */
export const saveSetupFiles = async (origin: string, folder: string): Promise<SetupFiles> => {
  await mkdir(folder, { recursive: true })
  await copyAll(origin, userFilesIn(origin), folder)
  const withPath = [...(await readUserFiles(origin))].flatMap(([path, file]) =>
    file?.bytes?.includes(FOLDER_MARK) === true ? path : [],
  )
  return { folder, origin, withPath }
}

/** Each job has its own data folder, so a configuration file that names the folder of the setup gets the job's instead. */
const copyBack = async ({ folder, origin, withPath }: SetupFiles, dataDirectory: string): Promise<void> => {
  await copyAll(folder, await readdir(folder), dataDirectory)
  for (const path of dataDirectory === origin ? [] : withPath) {
    const text = await readFile(join(folder, path), 'utf8')
    await writeFile(
      join(dataDirectory, path),
      text.replaceAll(origin, () => dataDirectory),
    )
    const { atime, mtime } = await lstat(join(folder, path))
    await utimes(join(dataDirectory, path), atime, mtime)
  }
}

export const restoreSetupFiles = async (files: SetupFiles, dataDirectory: string): AsyncResult<void> => {
  const copied = await tryFile('A file of the setup cannot be copied', () => copyBack(files, dataDirectory))
  return E.isLeft(copied) ? E.left({ code: 'SetupFilesFailed', message: copied.left }) : copied
}
