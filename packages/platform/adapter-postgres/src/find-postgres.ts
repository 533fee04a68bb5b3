import { execFile } from 'node:child_process'
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'

/** Programs of one version of PostgreSQL. */
export type Installation = Readonly<{
  /** The folder that contains `postgres` and `initdb`. */
  folder: string
  /** `15.18` */
  version: string
}>

/** Since version 15 the public schema belongs to the database owner, and the backup functions have their current names. */
export const MAJOR_MIN = 15

export const majorOf = (version: string): number => Number(version.split('.')[0])

const DEBIAN = '/usr/lib/postgresql'

const isComplete = (folder: string): boolean => ['postgres', 'initdb'].every((name) => existsSync(join(folder, name)))

/** Debian has a folder for each version. On any system, a version may also be on the PATH. */
const places = (environment: NodeJS.ProcessEnv): ReadonlyArray<string> => {
  const chosen = environment['HSMLAB_POSTGRES'] ?? ''
  if (chosen !== '') return [chosen]
  const ofDebian = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, 'bin')) : []
  const onPath = (environment['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'postgres'))
    .filter((path) => existsSync(path))
    .map((path) => dirname(realpathSync(path)))
  return [...new Set([...ofDebian, ...onPath])]
}

const versionIn = async (folder: string): Promise<string | undefined> => {
  try {
    const { stdout } = await promisify(execFile)(join(folder, 'postgres'), ['--version'])
    return /\(PostgreSQL\) (\d+(\.\d+)*)/.exec(stdout)?.[1]
  } catch {
    return undefined
  }
}

export const newestFirst = (a: Installation, b: Installation): number =>
  b.version.localeCompare(a.version, 'en', { numeric: true })

/** The installations in these folders, newest first. */
export const installationsIn = async (folders: ReadonlyArray<string>): Promise<ReadonlyArray<Installation>> => {
  const found = await Promise.all(
    folders.filter(isComplete).map(async (folder) => ({ folder, version: await versionIn(folder) })),
  )
  return found
    .flatMap(({ folder, version }) => (version === undefined ? [] : [{ folder, version }]))
    .filter(({ version }) => majorOf(version) >= MAJOR_MIN)
    .sort(newestFirst)
}

/** The PostgreSQL installations on this machine. If HSMLAB_POSTGRES is set, only that folder is searched. */
export const installedPostgres = (environment = process.env): Promise<ReadonlyArray<Installation>> =>
  installationsIn(places(environment))
