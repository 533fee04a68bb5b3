import { readdir, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

/** The kinds of damage that can be injected into the files of a closed log. */
export type FileHarm =
  Readonly<{ type: 'tear'; bytes: number }> | Readonly<{ type: 'flip-bit' }> | Readonly<{ type: 'lose' }>

type DataFile = Readonly<{ path: string; size: number }>

/** LevelDB's data files, newest first: `.log` files hold recent records, and tables hold older records. */
const dataFiles = async (location: string, ending: string): Promise<ReadonlyArray<DataFile>> => {
  const names = (await readdir(location)).filter((name) => /^\d+\./.test(name) && name.endsWith(ending)).sort()
  const files = await Promise.all(
    names.map(async (name) => ({ path: join(location, name), size: (await stat(join(location, name))).size })),
  )
  return files.filter(({ size }) => size > 0).toReversed()
}

const newest = async (location: string): Promise<DataFile | undefined> =>
  (await dataFiles(location, '.log'))[0] ?? (await dataFiles(location, '.ldb'))[0]

/**
 * Simulates disk damage to the LevelDB in `directory`/log: truncates the newest file, flips a bit in its middle, or deletes the database.
 * Rejects when there is nothing to damage.
 */
export const harmLevelLog = async (directory: string, harm: FileHarm): Promise<void> => {
  const location = join(directory, 'log')
  if (harm.type === 'lose') return rm(location, { recursive: true })
  const file = await newest(location)
  if (file === undefined) throw new Error(`${location} holds no records`)
  if (harm.type === 'tear') return truncate(file.path, Math.max(0, file.size - harm.bytes))
  const bytes = await readFile(file.path)
  const middle = bytes.length >> 1
  bytes[middle] = (bytes[middle] ?? 0) ^ 0x10
  await writeFile(file.path, bytes)
}
