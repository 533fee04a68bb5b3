import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort, onFreePorts } from './free-port.ts'

/** A real server on free ports, with a temporary folder that is removed when the server is stopped. */
export type NatsServer = Readonly<{
  /** `nats://127.0.0.1:port`; the same after a restart. */
  url: string
  /** `http://127.0.0.1:port` */
  monitor: string
  /** The folder with the server's configuration and store. */
  folder: string
  pid: () => number | undefined
  /** Kills the server with SIGKILL. */
  kill: () => Promise<void>
  /** Kills the server if it is running, and starts it again with the same ports and files. `changes` overrides its settings. */
  restart: (changes?: Partial<NatsServerOptions>) => Promise<void>
  /** Suspends the process (SIGSTOP). The next method resumes it. */
  freeze: () => void
  thaw: () => void
  stop: () => Promise<void>
}>

export type NatsServerOptions = Readonly<{
  binary: string
  /** `always` (default), or a duration such as `2m`, which hsmlab refuses. */
  syncInterval?: string
  /** Serves the monitoring page by https, with the certificate of the `tls` block in `configuration`. */
  isMonitorSecure?: boolean
  /** Further lines of configuration. */
  configuration?: string
}>

/** No server outlives the tests that started it. */
const running = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL')
})

type Ports = Readonly<{ client: number; monitor: number }>

/** A cluster member logs "Server is ready" before it opens its port for routes, and exits if that port is taken. */
const readyLineOf = (configuration: string): string =>
  /^\s*cluster\b/m.test(configuration) ? 'Listening for route connections' : 'Server is ready'
const READY_WITHIN_MILLIS = 20_000

const configurationOf = (
  folder: string,
  { syncInterval = 'always', configuration = '', isMonitorSecure = false }: NatsServerOptions,
  ports: Ports,
) => `
host: "127.0.0.1"
port: ${ports.client}
${isMonitorSecure ? 'https' : 'http'}: "127.0.0.1:${ports.monitor}"
jetstream { store_dir: "${join(folder, 'js')}", sync_interval: ${syncInterval}, max_file_store: 1GB }
${configuration}
`

/** Resolves when the server logs `readyLine`. Rejects with its last output if it exits first. */
const untilReady = async (child: ChildProcess, readyLine: string): Promise<void> => {
  const output: string[] = []
  const timer = setTimeout(() => child.kill('SIGKILL'), READY_WITHIN_MILLIS)
  if (child.stderr === null) throw new Error('nats-server was started without stderr')
  for await (const line of createInterface(child.stderr)) {
    output.push(line)
    if (!line.includes(readyLine)) continue
    clearTimeout(timer)
    child.stderr.resume()
    return
  }
  clearTimeout(timer)
  throw new Error(`nats-server did not start: ${output.slice(-5).join('\n')}`)
}

const end = async (child: ChildProcess): Promise<void> => {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = once(child, 'exit')
  child.kill('SIGKILL')
  await ended
}

/** Tries once to start a server. Rejects with the server's last output if it does not start. */
export const launchNatsServer = async (options: NatsServerOptions): Promise<NatsServer> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-nats-'))
  const file = join(folder, 'nats.conf')
  const ports = { client: await freePort(), monitor: await freePort() }

  const launch = async (changes: Partial<NatsServerOptions> = {}): Promise<ChildProcess> => {
    const configuration = configurationOf(folder, { ...options, ...changes }, ports)
    await writeFile(file, configuration)
    const child = spawn(options.binary, ['-c', file], { stdio: ['ignore', 'ignore', 'pipe'] })
    running.add(child)
    child.once('exit', () => running.delete(child))
    await Promise.race([
      untilReady(child, readyLineOf(configuration)),
      once(child, 'error').then(([error]) => Promise.reject(error as Error)),
    ])
    return child
  }

  let child = await launch().catch(async (cause: unknown) => {
    await rm(folder, { recursive: true, force: true })
    throw cause
  })
  return {
    url: `nats://127.0.0.1:${ports.client}`,
    monitor: `${options.isMonitorSecure === true ? 'https' : 'http'}://127.0.0.1:${ports.monitor}`,
    folder,
    pid: () => child.pid,
    kill: () => end(child),
    restart: async (changes) => {
      await end(child)
      child = await launch(changes)
    },
    freeze: () => void child.kill('SIGSTOP'),
    thaw: () => void child.kill('SIGCONT'),
    stop: async () => {
      await end(child)
      await rm(folder, { recursive: true, force: true })
    },
  }
}

export const startNatsServer = (options: NatsServerOptions): Promise<NatsServer> =>
  onFreePorts(() => launchNatsServer(options))
