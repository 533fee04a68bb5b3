import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { freePort, onFreePorts } from '../server/free-port.ts'
import { natsServerConfiguration, type ServerSettings, spawnNatsServer } from '../server/spawn-nats-server.ts'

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

export type NatsServerOptions = ServerSettings & Readonly<{ binary: string }>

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
    const configuration = natsServerConfiguration(ports, { ...options, ...changes })
    await writeFile(file, configuration)
    const isClusterMember = /^\s*cluster\b/m.test(configuration)
    const { child, ready } = spawnNatsServer({ binary: options.binary, file, isClusterMember })
    const started = await ready
    if (E.isLeft(started)) throw new Error(started.left)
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
