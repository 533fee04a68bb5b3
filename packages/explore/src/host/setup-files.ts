import { isUtf8 } from 'node:buffer'
import { cp, lstat, mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CONTENT_BYTES_MAX } from '@hsmlab/audit'
import { userFilesIn } from '@hsmlab/instance'

/** The copies of the files that the setup wrote to `$HSMLAB_DATA`. `origin`: that folder. `withPath`: the text files that name it. */
export type SetupFiles = Readonly<{ folder: string; origin: string; withPath: ReadonlyArray<string> }>

/** Further files are not searched for ciphertexts or paths. */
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

/**
 * Reads the user's files in a data folder, by their relative paths. A file that is too large or unreadable has the value `undefined`, and so
 * has `FOLDER/*` if not all of a folder was read. A running program may remove a file meanwhile.
 */
export const readUserFiles = async (dataDirectory: string): Promise<ReadonlyMap<string, Buffer | undefined>> => {
  const files = new Map<string, Buffer | undefined>()
  const paths = [...(await userFilesIn(dataDirectory))]
  for (const path of paths) {
    const whole = join(dataDirectory, path)
    const stats = await lstat(whole).catch(() => undefined)
    const names = stats?.isDirectory() === true ? await readdir(whole).catch(() => undefined) : []
    const room = Math.max(0, READ_FILES_MAX - paths.length)
    if (names === undefined || names.length > room) files.set(`${path}/*`, undefined)
    paths.push(...(names ?? []).slice(0, room).map((name) => `${path}/${name}`))
    if (stats?.isFile() !== true) continue
    files.set(path, stats.size <= CONTENT_BYTES_MAX ? await readFile(whole).catch(() => undefined) : undefined)
  }
  return files
}

/** Copies the user's files from a data folder to `folder`. Rejects if one cannot be copied. */
export const saveSetupFiles = async (origin: string, folder: string): Promise<SetupFiles> => {
  await mkdir(folder, { recursive: true })
  await copyAll(origin, await userFilesIn(origin), folder)
  const namesOrigin = (bytes: Buffer): boolean => !bytes.includes(0) && isUtf8(bytes) && bytes.includes(origin)
  const withPath = [...(await readUserFiles(origin))].flatMap(([path, bytes]) =>
    bytes && namesOrigin(bytes) ? path : [],
  )
  return { folder, origin, withPath }
}

/** Each job has its own data folder, so a configuration file that names the folder of the setup gets the job's instead. */
export const restoreSetupFiles = async (
  { folder, origin, withPath }: SetupFiles,
  dataDirectory: string,
): Promise<void> => {
  await copyAll(folder, await readdir(folder), dataDirectory)
  for (const path of dataDirectory === origin ? [] : withPath) {
    const text = await readFile(join(folder, path), 'utf8')
    await writeFile(
      join(dataDirectory, path),
      text.replaceAll(origin, () => dataDirectory),
    )
  }
}
