import { setMaxListeners } from 'node:events'
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { discardUnnamed, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/base'
import type { DatabaseEngine, DatabaseFiles, HasLogger } from '@hsmlab/ports'
import { adminPassword } from './admin.ts'
import { copyFiles, syncFiles } from './copy-files.ts'
import { encryptionLibrary } from './encryption-library.ts'
import { type AsyncResult, failed } from './failed.ts'
import { fetchedPostgres, fetchPostgres, findFetcher } from './fetch-postgres.ts'
import { type Installation, installedPostgres, MAJOR_MIN, majorOf, newestFirst } from './find-postgres.ts'
import { freeAddress } from './free-address.ts'
import { makeFiles } from './make-files.ts'
import type { Program } from './run-program.ts'
import { runServer } from './run-server.ts'
import { scramVerifier } from './scram.ts'

/** The disk may fail at every step. */
const tried = async <A>(run: () => AsyncResult<A>): AsyncResult<A> => {
  try {
    return await run()
  } catch (cause) {
    return failed(systemErrorMessage(cause))
  }
}

/** Entries with other names are the user's. */
const FILES_ID = /^(db|snap)-[\dA-Z]{26}$/

/** The version that is fetched where the customer names no version. */
const FETCHED_MAJOR = 18

/** `isDiscarding`: the files are being thrown away, so `close` kills all programs. */
type PostgresEnv = HasLogger & Readonly<{ isDiscarding?: (() => boolean) | undefined }>

/** Servers of PostgreSQL, each with its files in a subfolder of `root`. `secret`: 32 bytes that stay the same for this folder. */
export const postgresEngine = (env: PostgresEnv, root: string, secret: Uint8Array): DatabaseEngine => {
  const password = adminPassword(secret)
  const closing = new AbortController()
  const discarding = new AbortController()
  setMaxListeners(0, closing.signal, discarding.signal)
  const folderOf = (id: string): string => join(root, id)

  /** Local installations take precedence. */
  const all = async (): Promise<ReadonlyArray<Installation>> => [
    ...(await installedPostgres()),
    ...[...(await fetchedPostgres())].sort(newestFirst),
  ]
  const installed = async (wanted: string): Promise<Installation | undefined> =>
    (await all()).find(({ version }) => wanted === '' || version === wanted || version.startsWith(`${wanted}.`))
  const inTurn = mutex()
  /** Downloads run one at a time, because two calls may need the same version. */
  const find = async (major: number): AsyncResult<Installation> => {
    const run = async (): AsyncResult<Installation> => {
      const found = await installed(String(major))
      return found === undefined ? fetchPostgres(env, major, closing.signal) : E.right(found)
    }
    return inTurn(run)
  }
  /** Any minor version can read the files of the same major version. */
  const program = async ({ id, dataKey }: DatabaseFiles, version: string): AsyncResult<Program> => {
    const library = encryptionLibrary()
    if (E.isLeft(library)) return library
    const installation = await find(majorOf(version))
    if (E.isLeft(installation)) return installation
    return E.right({
      installation: installation.right,
      library: library.right,
      folder: folderOf(id),
      dataKey,
      discarded: discarding.signal,
    })
  }

  return {
    findVersion: async (wanted = '') => {
      const library = encryptionLibrary()
      if (E.isLeft(library)) return library
      const found = await installed(wanted)
      if (found !== undefined) return E.right(found.version)
      const major = wanted === '' ? FETCHED_MAJOR : majorOf(wanted)
      if (!(major >= MAJOR_MIN)) return failed(`PostgreSQL ${wanted} is not offered: ${MAJOR_MIN} and newer are.`)
      const fetcher = await findFetcher(major)
      return E.isLeft(fetcher) ? fetcher : E.right(String(major))
    },
    versions: async () => [...new Set((await all()).map(({ version }) => version))],
    freeAddress,
    verifierOf: (text) => scramVerifier(text),
    make: (files, { version, login, database }) =>
      tried(async () => {
        const found = await program(files, version)
        if (E.isLeft(found)) return found
        // Unfinished files are created again at the next start, so no close waits for them.
        const created = await makeFiles({ ...found.right, discarded: closing.signal }, login, database)
        return E.isLeft(created) ? created : E.right(found.right.installation.version)
      }),
    start: (files, server) =>
      tried(async () => {
        const found = await program(files, server.version)
        return E.isLeft(found) ? found : runServer(found.right, server, password, folderOf)
      }),
    copy: (from, to) =>
      tried(async () => {
        await rm(folderOf(to.id), { recursive: true, force: true })
        await copyFiles(folderOf(from.id), folderOf(to.id), { from: from.dataKey, to: to.dataKey })
        await syncFiles(folderOf(to.id))
        return E.right(undefined)
      }),
    remove: (id) => rm(folderOf(id), { recursive: true, force: true }),
    removeUnnamed: async (isNamed) => {
      const unnamed = (await readdir(root).catch(() => [])).filter((id) => FILES_ID.test(id) && !isNamed(id))
      await discardUnnamed(root, unnamed)
      return unnamed.length
    },
    close: () => {
      closing.abort()
      if (env.isDiscarding?.() === true) discarding.abort()
    },
  }
}
