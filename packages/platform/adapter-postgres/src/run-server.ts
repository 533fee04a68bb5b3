import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { isRunning, isSystemError, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { DatabaseServer, RunningDatabase } from '@hsmlab/ports'
import { adminDatabaseOf } from './admin-database.ts'
import { asAdmin } from './admin.ts'
import { backUp } from './back-up.ts'
import { takeOverFolder } from './copy-files.ts'
import { type AsyncResult, failed } from './failed.ts'
import { majorOf } from './find-postgres.ts'
import { listenAddress } from './listen-address.ts'
import { masterUserStatements } from './master-user.ts'
import { errorLineOf, DATA_FOLDER, type Program, runProgram } from './run-program.ts'

const STARTED = 'database system is ready to accept connections'
/** A server exits within 100 ms after its hsmlab instance is killed. */
const PREDECESSOR_MILLIS_MAX = 10_000
const LOOK_MILLIS = 50
/** A clean shutdown does not wait for clients. After this timeout the server is killed, and the next start recovers. */
const STOP_MILLIS_MAX = 30_000

const settingsFor = ({ version, address, port }: DatabaseServer): ReadonlyArray<string> =>
  Object.entries({
    listen_addresses: listenAddress() ?? address,
    port,
    unix_socket_directories: '',
    // These settings avoid I/O that would bypass the encryption library.
    dynamic_shared_memory_type: 'posix',
    ...(majorOf(version) >= 18 && { io_method: 'worker' }),
    // Messages to clients can contain rows. postgres's messages about itself do not.
    logging_collector: 'off',
    log_min_messages: 'log',
    log_min_error_statement: 'panic',
    log_error_verbosity: 'terse',
  }).flatMap(([setting, value]) => ['-c', `${setting}=${value}`])

/** After a server was killed, the PID in `postmaster.pid` may belong to another process, and postgres would then refuse to start. */
const dropOldLock = async (folder: string): Promise<void> => {
  const path = join(folder, 'postmaster.pid')
  // It is negative in single-user mode.
  const pid = Math.abs(Number((await readFile(path, 'latin1').catch(() => '')).split('\n')[0]))
  if (!(pid > 0)) return
  const isServer = async (): Promise<boolean> =>
    isRunning(pid) && (await readFile(`/proc/${pid}/comm`, 'latin1').catch(() => '')).trim() === 'postgres'
  for (let waited = 0; waited < PREDECESSOR_MILLIS_MAX && (await isServer()); waited += LOOK_MILLIS) {
    await after(LOOK_MILLIS)
  }
  await rm(path, { force: true })
}

/** SQLSTATE `lock_not_available`. */
const LOCKED = '55P03'

const reasonOf = (cause: unknown): string => {
  if (cause instanceof Error && 'code' in cause && cause.code === LOCKED) {
    return 'An open transaction locks the master user. End it or reboot the database, and try again.'
  }
  if (isSystemError(cause)) return systemErrorMessage(cause)
  return `PostgreSQL refused: ${cause instanceof Error ? cause.message : String(cause)}`
}

/** Starts a server. `folderOf` locates a server's files. */
export const runServer = async (
  program: Program,
  server: DatabaseServer,
  password: string,
  folderOf: (id: string) => string,
): AsyncResult<RunningDatabase> => {
  const { folder } = program
  const notStarted = (why: string) => failed(`PostgreSQL ${server.version} did not start: ${why}`)
  await dropOldLock(folder)
  await takeOverFolder(folder)
  const database = await adminDatabaseOf(program, password)
  if (E.isLeft(database)) return notStarted(database.left)
  const running = runProgram(program, 'postgres', ['-D', DATA_FOLDER, ...settingsFor(server)])
  const ended = running.ended.then(() => undefined)
  const started = new Promise<true>((resolve) => {
    running.onLine((line) => {
      if (line.includes(STARTED)) resolve(true)
    })
  })
  if ((await Promise.race([started, ended])) !== true) return notStarted(errorLineOf(running))

  const end = async (signal: NodeJS.Signals): Promise<void> => {
    running.process.kill(signal)
    await ended
  }
  const administer = async (run: Parameters<typeof asAdmin<void>>[2]): AsyncResult<void> => {
    try {
      return E.right(await asAdmin(server, { database: database.right, password }, run))
    } catch (cause) {
      return failed(reasonOf(cause))
    }
  }
  return E.right({
    setPassword: (login) =>
      administer(async (client) => void (await client.query(masterUserStatements(login).join(';')))),
    copyTo: (copy) => administer((client) => backUp(client, folder, folderOf(copy))),
    stop: async () => {
      const late = setTimeout(() => running.process.kill('SIGQUIT'), STOP_MILLIS_MAX)
      await end('SIGINT')
      clearTimeout(late)
    },
    kill: () => end('SIGQUIT'),
    ended,
  })
}
