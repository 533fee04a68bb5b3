import { createReadStream, existsSync } from 'node:fs'
import { appendFile, chmod, mkdir, readdir, rm, stat } from 'node:fs/promises'
import { dirname, join, resolve, sep } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { headCopyPath } from '@hsmlab/adapter-leveldb'
import { isSystemError, system, systemReason } from '@hsmlab/adapter-node/local'
import { fromBase64, toBase64 } from '@hsmlab/base'
import {
  FILE_PART_BYTES_MAX,
  type LinkMethods,
  type LocalClient,
  type LocalError,
  type ParamsOf,
} from '@hsmlab/operator-api'
import { removeOwnFiles } from '../data-folder/own-files.ts'
import { servicePaths } from '../link/credentials.ts'
import type { Service } from '../services/service.ts'
import { refuse } from './refusals.ts'

type Piece = ParamsOf<LinkMethods['takeFile']>

/** Yields folders and regular files. Sockets are skipped, because their processes have exited. */
async function* piecesOf(root: string, path: string): AsyncGenerator<Piece> {
  const found = await stat(join(root, path)).catch((cause: unknown) => {
    if (isSystemError(cause) && cause.code === 'ENOENT') return undefined
    throw cause
  })
  if (found === undefined) return
  const mode = found.mode & 0o777
  if (found.isDirectory()) {
    yield { path, mode }
    for (const name of await readdir(join(root, path))) yield* piecesOf(root, join(path, name))
  } else if (found.isFile()) {
    if (found.size === 0) yield { path, mode, bytes: toBase64(new Uint8Array(0)) }
    for await (const chunk of createReadStream(join(root, path), { highWaterMark: FILE_PART_BYTES_MAX })) {
      yield { path, mode, bytes: toBase64(chunk as Buffer) }
    }
  }
}

/** Sends the files of a stopped service to the host that joins. */
export const sendFiles = async (
  root: string,
  { logFolders = [] }: Service,
  { call }: LocalClient<LinkMethods>,
): Promise<E.Either<LocalError, void>> => {
  try {
    for (const folder of logFolders) {
      for await (const piece of piecesOf(root, folder)) {
        const taken = await call('takeFile', piece)
        if (E.isLeft(taken)) return taken
      }
    }
    return E.right(undefined)
  } catch (cause) {
    return refuse('FilesNotMoved', `The operator cannot read the files of the service: ${systemReason(cause)}.`)
  }
}

/** A service that returns to this host starts new head copies. */
const removeHeadCopy = (folder: string): Promise<void> => rm(headCopyPath(folder), { force: true })

export const removeFiles = async (root: string, { logFolders = [] }: Service): Promise<void> => {
  for (const folder of logFolders) {
    await removeOwnFiles(root, folder)
    await removeHeadCopy(join(root, folder))
  }
}

/** Moves the logs of a stopped service into a new folder, and resolves with its path. Rejects with the system's error. */
export const setFilesAside = async (root: string, service: Service): Promise<string> => {
  const aside = join(servicePaths(root, service).folder, `superseded-${new Date().toISOString().replaceAll(':', '-')}`)
  for (const folder of service.logFolders ?? []) {
    await mkdir(dirname(join(aside, folder)), { recursive: true, mode: 0o700 })
    if (existsSync(join(root, folder))) await system.files.rename(join(root, folder), join(aside, folder))
    await removeHeadCopy(join(root, folder))
  }
  return aside
}

/** Both functions reject with the system's error. `take` resolves to the number of bytes received so far. */
export type FileReceiver = Readonly<{ take: (piece: Piece) => Promise<number>; sync: () => Promise<void> }>

/** Writes a service's files into the data folder `root`. Paths outside the service's log folders are refused. */
export const fileReceiver = (root: string, { logFolders = [] }: Service): FileReceiver => {
  const written = new Set<string>()
  let size = 0
  return {
    take: async ({ path, mode, bytes }) => {
      const target = resolve(root, path)
      if (!logFolders.some((folder) => `${target}${sep}`.startsWith(`${resolve(root, folder)}${sep}`))) {
        throw new Error(`${path} is not a file of this service`)
      }
      const content = bytes === undefined ? undefined : fromBase64(bytes)
      if (content === undefined) await mkdir(target, { recursive: true, mode: 0o700 })
      else await appendFile(target, content, { mode: 0o600 })
      if (!written.has(target)) await chmod(target, (mode & 0o777) | 0o600)
      written.add(target).add(dirname(target))
      return (size += content?.length ?? 0)
    },
    sync: async () => {
      for (const path of [...written, root]) await system.files.sync(path)
    },
  }
}
