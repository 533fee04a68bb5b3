import { type ChildProcess, spawn } from 'node:child_process'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, system, systemReason } from '@hsmlab/adapter-node/local'

export type ServerSettings = Readonly<{
  /** `always` (default), or a duration such as `2m`, which hsmlab refuses. */
  syncInterval?: string
  /** Default: true. */
  hasJetStream?: boolean
  /** Serves the monitoring page by https, with the certificate of the `tls` block in `configuration`. */
  isMonitorSecure?: boolean
  /** Further lines of configuration. */
  configuration?: string
}>

type SpawnOptions = Readonly<{
  binary: string
  /** The configuration file. The store is the folder `js` beside it. */
  file: string
  environment?: Environment
  isClusterMember?: boolean
}>

/** `ready` is Left, with the server's last output, if the process has exited before it was ready. */
type ServerProcess = Readonly<{ child: ChildProcess; ready: Promise<E.Either<string, void>> }>

/** After a crash, the server checks its whole store first. */
const READY_WITHIN_MILLIS = 60_000
const LAST_LINES_MAX = 3

/** The configuration of a server that listens on loopback only. */
export const natsServerConfiguration = (
  ports: Readonly<{ client: number; monitor: number }>,
  { syncInterval = 'always', hasJetStream = true, configuration = '', isMonitorSecure = false }: ServerSettings,
): string => `host: "127.0.0.1"
port: ${ports.client}
${isMonitorSecure ? 'https' : 'http'}: "127.0.0.1:${ports.monitor}"
${hasJetStream ? `jetstream { sync_interval: ${syncInterval}, max_file_store: 8GB }` : ''}
${configuration}
`

/** As an argument, the store's path needs no quoting. */
export const serverArguments = (file: string): ReadonlyArray<string> => [
  '--config',
  file,
  '--store_dir',
  join(dirname(file), 'js'),
]

/** Starts a server that does not outlive this process, even after SIGKILL. It logs to `child.stderr`. */
export const spawnNatsServer = ({ binary, file, environment, isClusterMember }: SpawnOptions): ServerProcess => {
  const hook = system.processes.cleanupHook({})
  // In a group of its own, the server misses Ctrl-C, and can stop after its clients.
  const child = spawn(binary, serverArguments(file), {
    ...system.processes.ownGroup,
    env: environment,
    stdio: ['ignore', 'ignore', 'pipe'],
    windowsHide: true,
  })
  const { pid } = child
  if (pid === undefined) hook.revoke()
  else {
    hook.concerns(pid)
    child.once('exit', () => {
      // The program may be a wrapper script, with the server as its child.
      system.processes.sweep(pid)
      hook.revoke()
    })
  }

  // A cluster member logs "Server is ready" before it opens its port for routes, and exits if that port is taken.
  const readyLine = isClusterMember === true ? 'Listening for route connections' : 'Server is ready'
  let lines: ReadonlyArray<string> = []
  const late = setTimeout(() => {
    lines = [`it was not ready within ${READY_WITHIN_MILLIS / 1000} seconds`]
    child.kill('SIGKILL')
  }, READY_WITHIN_MILLIS)
  const ready = new Promise<E.Either<string, void>>((resolve) => {
    const fail = (why: string): void => resolve(E.left(`nats-server did not start: ${why}`))
    child.on('error', (cause) => fail(systemReason(cause)))
    child.once('close', (status, signal) => fail(lines.join('\n') || `it ended with ${signal ?? `status ${status}`}`))
    createInterface(child.stderr).on('line', (line) => {
      if (line.includes(readyLine)) resolve(E.right(undefined))
      if (!line.includes('[INF]')) lines = [...lines, line.replace(/^.*?\[[A-Z]{3}\] /, '')].slice(-LAST_LINES_MAX)
    })
  })
  return { child, ready: ready.finally(() => clearTimeout(late)) }
}
