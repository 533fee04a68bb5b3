import { execFile, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmod, constants, lstat, mkdir, rename, unlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { needsSync } from './durability.ts'
import { kill, startOf } from './running-process.ts'
import type { Files, Processes, Sockets, SocketUsers, System } from './system.ts'
import { withFile } from './with-file.ts'

const SOCKET_MODES = { owner: 0o600, everybody: 0o666 } as const satisfies Record<SocketUsers, number>

/** `pathBytesMax` is the size of `sun_path` without the terminating zero. */
const socketFiles = (pathBytesMax: number): Sockets => ({
  areFiles: true,
  pathOf: (dataDirectory, name, runtimeDirectory) => {
    const folder = resolve(dataDirectory)
    const plain = join(folder, name)
    if (Buffer.byteLength(plain) <= pathBytesMax) return plain
    const digest = createHash('sha256').update(folder).digest('hex').slice(0, 16)
    return join(runtimeDirectory ?? tmpdir(), `hsmlab-${digest}`, name)
  },
  prepare: async (path) => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 })
    // A file that is not a socket is left alone, and listening then fails.
    const found = await lstat(path).catch(() => undefined)
    if (found?.isSocket() === true) await unlink(path)
  },
  restrict: (path, users) => chmod(path, SOCKET_MODES[users]),
  admit: (_socket, accept) => accept(),
})

const files: Files = {
  sync: async (path) => {
    if (!needsSync()) return
    await withFile(path, 'r', (file) => file.sync())
  },
  syncedWrites: constants.O_DSYNC,
  rename,
  makePrivate: async () => undefined,
}

/** Reads process ids until its input ends. `$1` is the folder, and the rest is the command. */
const EXECUTOR = `pid=; while read -r line; do [ "$line" = revoked ] && exit; pid=$line; done
[ -z "$pid" ] || kill -KILL "-$pid"; folder=$1; shift; "$@"; [ -z "$folder" ] || rm -rf "$folder"`

const cleanupHook: Processes['cleanupHook'] = ({ run = [], remove = '' }) => {
  const executor = spawn('/bin/sh', ['-c', EXECUTOR, 'sh', remove, ...run], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  for (const each of [executor, executor.stdin]) each.on('error', () => undefined)
  return {
    concerns: (pid) => void executor.stdin.write(`${pid}\n`),
    revoke: () => void executor.stdin.end('revoked\n'),
  }
}

/** The second argument returns the start time of a process, which serves as its identity. */
const processes = (browser: string, markOf: (pid: number) => Promise<string>): Processes => ({
  ownGroup: { detached: true },
  signal: kill,
  sweep: (pid) => kill(-pid, 'SIGKILL'),
  canPause: true,
  askToEnd: (child) => {
    child.kill('SIGTERM')
    child.kill('SIGCONT')
  },
  cleanupHook,
  ownIdentity: () => markOf(process.pid),
  hasIdentity: async (pid, identity) => (await markOf(pid)) === identity,
  browser: [browser],
})

const awsClient = (module: string): System['awsClient'] => ({
  prefix: '/opt/cloudhsm',
  module,
  hasBatchFiles: false,
  permissionCure: 'Run this as root',
})

/** Socket paths are limited to 108 bytes (unix(7)). */
export const linux: System = {
  name: 'Linux',
  shell: 'shell',
  shellLine: "sh -c '…'",
  libraries: {
    module: 'libhsmlab_pkcs11.so',
    ending: '.so',
    cure: "Install p11-kit's module (Debian: apt-get install p11-kit-modules), or reinstall hsmlab with a C compiler.",
  },
  awsClient: awsClient('libcloudhsm_pkcs11.so'),
  sockets: socketFiles(107),
  files,
  processes: processes('xdg-open', async (pid) => startOf(pid)),
}

const startByPs = (pid: number): Promise<string> =>
  new Promise((done) => {
    const env = { LC_ALL: 'C', TZ: 'UTC' }
    execFile('/bin/ps', ['-o', 'lstart=', '-p', String(pid)], { env }, (_error, output) => done(output.trim()))
  })

/** Socket paths are limited to 104 bytes (unix(4)), and there is no /proc. */
export const macos: System = {
  name: 'macOS',
  shell: 'shell',
  shellLine: "sh -c '…'",
  wayToLinux: 'Run hsmlab in Docker',
  libraries: {
    module: 'libhsmlab_pkcs11.dylib',
    ending: '.dylib',
    cure: "Install the tarball of a release, or Apple's compiler (xcode-select --install) and hsmlab again.",
  },
  awsClient: awsClient('libcloudhsm_pkcs11.dylib'),
  sockets: socketFiles(103),
  files,
  processes: processes('open', startByPs),
}
