import { mkdir, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join, relative, resolve, sep } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { system } from '../system/index.ts'
import { isSystemError, systemReason } from './system-reason.ts'

/** The probe file has content, because a full disk may still have room for an empty file. */
const PROBE_BYTES = 4096

/** Finds the nearest existing ancestor, in which the rest of the path would be created. */
const nearest = async (path: string): Promise<Readonly<{ path: string; uid: number; isFolder: boolean }>> => {
  try {
    const found = await stat(path)
    return { path, uid: found.uid, isFolder: found.isDirectory() }
  } catch {
    return dirname(path) === path ? { path, uid: 0, isFolder: true } : nearest(dirname(path))
  }
}

const explained = async (folder: string, cause: unknown): Promise<string> => {
  const reason = systemReason(cause)
  if (!isSystemError(cause)) return reason
  const found = await nearest(folder)
  if (!found.isFolder) return `${found.path} is a file, not a folder (${cause.code})`
  const own = process.getuid?.()
  const isOthers = (cause.code === 'EACCES' || cause.code === 'EPERM') && own !== undefined && own !== found.uid
  return isOthers ? `${found.path} belongs to user ${found.uid}, and you are user ${own} (${cause.code})` : reason
}

/** Node's recursive `mkdir` loops forever if the system returns ENOENT for an existing folder, as /proc does. */
const makeFolders = async (path: string): Promise<void> => {
  const { path: there } = await nearest(path)
  const names = relative(there, path).split(sep)
  for (let count = 1; path !== there && count <= names.length; count += 1) {
    const folder = join(there, ...names.slice(0, count))
    await mkdir(folder, { mode: 0o700 }).catch((cause: unknown) => {
      // Another process may have created the folder in the meantime.
      if (!isSystemError(cause) || cause.code !== 'EEXIST') throw cause
    })
  }
  if (path !== there) await system.files.makePrivate(path)
}

/** The name of a file that `usableFolder` writes and removes again. */
const probeIn = (folder: string): string => join(folder, `pid.probe-${process.pid}`)

/** Creates a private folder if it is missing, and checks that files can be written to it. Fails with a message for users. */
export const usableFolder = async (path: string): Promise<E.Either<string, void>> => {
  const folder = resolve(path)
  const probe = probeIn(folder)
  try {
    await makeFolders(folder)
    await writeFile(probe, new Uint8Array(PROBE_BYTES), { mode: 0o600 })
    await rm(probe, { force: true })
    return E.right(undefined)
  } catch (cause) {
    await rm(probe, { force: true }).catch(() => undefined)
    return E.left(await explained(folder, cause))
  }
}
