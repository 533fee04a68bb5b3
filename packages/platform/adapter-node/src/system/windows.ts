import { spawn, spawnSync } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { rename, stat } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import { needsSync } from './durability.ts'
import { kill } from './running-process.ts'
import type { Files, Processes, Sockets, System } from './system.ts'
import { withFile } from './with-file.ts'

const codeOf = (cause: unknown): unknown => (cause instanceof Error && 'code' in cause ? cause.code : undefined)

/** Uses the full path, because Windows searches the current folder first for a bare name. */
const systemProgram = (name: string): string => join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', name)

/** Returns whether the program succeeded. */
const runQuietly = (name: string, args: ReadonlyArray<string>): boolean =>
  spawnSync(systemProgram(name), args, { stdio: 'ignore', windowsHide: true }).status === 0

const pipeNamed = (name: string): string => `\\\\.\\pipe\\hsmlab-${name}`

/**
 * Node's pipes have the default security: their owner, administrators and the system may write, and everybody may read ("Named
 * Pipe Security and Access Rights"). Node cannot change that. So a peer is served only when it has written.
 */
const sockets: Sockets = {
  areFiles: false,
  pathOf: (dataDirectory, name) => {
    const digest = createHash('sha256').update(resolve(dataDirectory).toLowerCase()).digest('hex')
    return pipeNamed(`${digest.slice(0, 16)}-${name}`)
  },
  prepare: async () => undefined,
  restrict: async () => undefined,
  admit: (socket, accept) => {
    socket.on('error', () => socket.destroy())
    socket.once('readable', () => (socket.readableLength > 0 ? accept() : socket.destroy()))
  },
}

/** Virus scanners and the search indexer briefly open new files, and an open file cannot be replaced. */
const IN_USE: ReadonlySet<unknown> = new Set(['EPERM', 'EACCES', 'EBUSY'])
const RENAME_ATTEMPTS = 100
const RENAME_PAUSE_MILLIS = 20

/** The well-known SIDs of SYSTEM and Administrators. */
const SYSTEM_USERS = ['*S-1-5-18', '*S-1-5-32-544']

const files: Files = {
  // FlushFileBuffers accepts only files that are open for writing, and no folders.
  sync: async (path) => {
    if (!needsSync()) return
    if ((await stat(path)).isDirectory()) return
    await withFile(path, 'r+', (file) => file.sync())
  },
  syncedWrites: undefined,
  rename: async (from, to) => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await rename(from, to)
      } catch (cause) {
        if (attempt === RENAME_ATTEMPTS || !IN_USE.has(codeOf(cause))) throw cause
        await after(RENAME_PAUSE_MILLIS)
      }
    }
  },
  // It fails on file systems without permissions, and then changes nothing.
  makePrivate: async (folder) => {
    const user = [process.env['USERDOMAIN'], userInfo().username].filter(Boolean).join('\\')
    const grants = [user, ...SYSTEM_USERS].map((each) => `${each}:(OI)(CI)F`)
    runQuietly('icacls.exe', [folder, '/inheritance:r', '/grant:r', ...grants])
  },
}

/** Runs the cleanup actions when its standard input closes without any data. */
const EXECUTOR = `const [folder, program, ...words] = process.argv.slice(1)
process.stdin.on('data', () => process.exit()).on('close', () => {
  if (program) require('node:child_process').spawnSync(program, words, { stdio: 'ignore', windowsHide: true })
  if (folder) require('node:fs').rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
})`

const cleanupHook: Processes['cleanupHook'] = ({ run = [], remove = '' }) => {
  // Windows terminates Node's child processes when Node exits, unless they are detached.
  const concerns = (): void => undefined
  if (run.length === 0 && remove === '') return { concerns, revoke: () => undefined }
  const executor = spawn(process.execPath, ['-e', EXECUTOR, '--', remove, ...run], {
    // The current folder of a process cannot be removed.
    cwd: tmpdir(),
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  for (const each of [executor, executor.stdin]) each.on('error', () => undefined)
  return { concerns, revoke: () => void executor.stdin.end('revoked') }
}

/** Windows reuses PIDs quickly, so the process identity is the name of a pipe that disappears when the process exits. */
const createIdentity = async (): Promise<string> => {
  const identity = randomUUID()
  const server = createServer((socket) => socket.destroy())
  await once(server.listen(pipeNamed(identity)).unref(), 'listening')
  return identity
}

let ownIdentity: Promise<string> | undefined

const hasIdentity = async (_pid: number, identity: string): Promise<boolean> => {
  if (!/^[\da-f-]+$/.test(identity)) return false
  const socket = connect(pipeNamed(identity))
  try {
    await once(socket, 'connect')
    return true
  } catch (cause) {
    return codeOf(cause) !== 'ENOENT'
  } finally {
    socket.destroy()
  }
}

/** If taskkill fails, or a policy blocks it, at least the root process is terminated. */
const endTree = (pid: number): void => {
  if (!runQuietly('taskkill.exe', ['/f', '/t', '/pid', String(pid)])) kill(pid, 'SIGKILL')
}

const processes: Processes = {
  // A detached process has no console, so each program that it starts would open a window.
  ownGroup: { detached: false },
  signal: (pid) => endTree(Math.abs(pid)),
  // Children can only be found through a running parent.
  sweep: () => undefined,
  canPause: false,
  askToEnd: (child) => {
    if (child.connected) child.disconnect()
  },
  cleanupHook,
  ownIdentity: () => (ownIdentity ??= createIdentity()),
  hasIdentity,
  browser: [systemProgram('rundll32.exe'), 'url.dll,FileProtocolHandler'],
}

export const windows: System = {
  name: 'Windows',
  shell: 'powershell',
  shellLine: 'cmd /c "…"',
  wayToLinux: 'Run hsmlab in WSL 2, or in Docker',
  libraries: {
    module: 'hsmlab_pkcs11.dll',
    ending: '.dll',
    cure: 'Install the tarball of a release, and run it with Node for x64: docs/start/installation.md#install-a-release',
  },
  awsClient: {
    prefix: join(process.env['ProgramFiles'] || 'C:\\Program Files', 'Amazon', 'CloudHSM'),
    sharedFolder: join(process.env['ProgramData'] || 'C:\\ProgramData', 'Amazon', 'CloudHSM'),
    systemFolder: systemProgram('.'),
    module: 'cloudhsm_pkcs11.dll',
    hasBatchFiles: true,
    permissionCure: "Run this in an administrator's prompt, while no program has loaded the client's library or jar",
  },
  sockets,
  files,
  processes,
}
