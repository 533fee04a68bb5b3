import { cp, lstat, mkdir, mkdtemp, readdir, rm } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, tryFile } from '@hsmlab/adapter-node/local'
import { stopInstance } from '@hsmlab/instance'

/** The number of failed runs whose logs are kept. */
export const KEPT_RUNS_MAX = 5

const RUN_FOLDER = /^\d{8}T\d{9}Z-/

/** The logs hold keys, so they stay outside the project, where neither git nor the upload of a CI job finds them. */
const failedRunsFolder = (environment: Environment): string =>
  join(environment['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'hsmlab', 'failed-runs')

/** Copies a stopped instance's data folder to the user's cache, and removes the oldest copies. Rejects with the system's error. */
export const copyFailedRun = async (dataDirectory: string, environment: Environment): Promise<string> => {
  const parent = failedRunsFolder(environment)
  await mkdir(parent, { recursive: true, mode: 0o700 })
  const older = (await readdir(parent)).filter((name) => RUN_FOLDER.test(name)).toSorted()
  for (const name of older.slice(0, 1 - KEPT_RUNS_MAX)) await rm(join(parent, name), { recursive: true, force: true })
  const folder = await mkdtemp(join(parent, `${new Date().toISOString().replaceAll(/[-:.]/g, '')}-`))
  const isCopied = async (path: string): Promise<boolean> => {
    const found = await lstat(path)
    return found.isFile() || found.isDirectory()
  }
  await cp(dataDirectory, folder, { recursive: true, filter: isCopied })
  return folder
}

/** Stops a temporary instance, which then writes its logs, and keeps them. Right: their folder. Left: why they are lost. */
export const keepLogs = async (dataDirectory: string, environment: Environment): Promise<E.Either<string, string>> => {
  // An instance that has crashed leaves the logs that it had on the disk.
  void (await stopInstance(dataDirectory))
  const copied = await tryFile('The logs of the failed run cannot be kept', () =>
    copyFailedRun(dataDirectory, environment),
  )
  return E.isLeft(copied) ? E.left(copied.left) : copied
}
