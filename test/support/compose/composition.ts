import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import type { ExecutionContext } from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { SUBNET } from '../client-place.ts'
import { forwardPort } from '../own-network.ts'
import { until } from '../until.ts'
import { exportsOf, type Home, makeHome, type Running } from '../instance.ts'
import { root } from '../repository.ts'
import { hasTools, optionalTool, toolOf } from '../tools.ts'
import { type Command, commandWith, type Docker, startDockerd } from './dockerd.ts'
import { APPLICATION_IMAGE, HSMLAB_IMAGE, makeHsmlabImage, makeNatsImage, NATS_IMAGE } from './images.ts'

export const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c'] as const
export type Zone = (typeof ZONES)[number]

export const PROJECT = 'hsmlabtest'
export const container = (service: string): string => `${PROJECT}_${service}_1`
const partsOf = (zone: Zone): ReadonlyArray<string> => [`nats-${zone}`, `hsm-node-${zone}`]

export type Composition = Home &
  Pick<Running, 'env'> &
  Readonly<{
    ready: Readonly<{ pkcs11Socket: string; endpoint: string; clusters: InstanceStatus['clusters'] }>
    docker: Command
    dockerd: Docker
    compose: Command
    /** Kills the containers of a zone with SIGKILL. `startZone` starts them again. */
    killZone: (zone: Zone) => Promise<void>
    startZone: (zone: Zone) => Promise<void>
    /** Silently disconnects a zone from the network between zones. `joinZone` reconnects it. */
    cutZone: (zone: Zone) => Promise<void>
    joinZone: (zone: Zone) => Promise<void>
  }>

/** The health checks and the last log lines of unhealthy containers. */
const unhealthyReport = async (docker: Command): Promise<string> => {
  const names = (await docker('ps', '--all', '--filter', 'health=unhealthy', '--format', '{{.Names}}')).text.trim()
  const reports = names.split('\n').map(async (name) => {
    const health = await docker('inspect', '--format', '{{json .State.Health}}', name)
    return `${name}: ${health.text}${(await docker('logs', '--tail', '20', name)).text}`
  })
  return (await Promise.all(reports)).join('\n')
}

/** `env`: all variables of docker and docker-compose. */
export type Containers = Readonly<{ dockerd: Docker; compose: Command; env: NodeJS.ProcessEnv }>

/** Builds the images, and starts docker-compose.yml with docker-compose 1.29. Everything is removed after the test. */
export const startContainers = async (
  t: ExecutionContext,
  variables: NodeJS.ProcessEnv,
): Promise<Containers | undefined> => {
  const dockerd = await startDockerd(t)
  if (dockerd === undefined || !hasTools(t, 'nats-server', 'docker-compose')) return undefined
  await makeNatsImage(dockerd, toolOf(t, 'nats-server'), toolOf(t, 'busybox'))
  await makeHsmlabImage(dockerd, toolOf(t, 'busybox'))
  const publish = async (): Promise<string> => {
    const port = await freePort()
    await forwardPort(t, dockerd.enter, port)
    return String(port)
  }
  const env = {
    ...dockerd.env,
    COMPOSE_PROJECT_NAME: PROJECT,
    // Overrides a data folder that the checkout's .env file may set.
    HSMLAB_COMPOSE_DATA: '',
    HSMLAB_UID: '1000',
    HSMLAB_GID: '1000',
    HSMLAB_PORT: await publish(),
    HSMLAB_CONSOLE_PORT: await publish(),
    HSMLAB_IMAGE,
    NATS_IMAGE,
    APPLICATION_IMAGE,
    ...variables,
  }
  const compose = commandWith(toolOf(t, 'docker-compose'), env, root)
  t.teardown(async () => void (await compose('down', '--timeout', '1', '--volumes')))
  await compose('up', '--detach', '--no-build').catch(async (cause: unknown) => {
    throw new Error(`${String(cause)}\n${await unhealthyReport(dockerd.docker)}`)
  })
  return { dockerd, compose, env }
}

/** Like `startContainers`, but with the data in a host folder, so that clients can use its sockets. */
export const startComposition = async (
  t: ExecutionContext,
  variables: NodeJS.ProcessEnv = {},
): Promise<Composition | undefined> => {
  if (optionalTool(t, 'root') === undefined) return undefined
  const home = await makeHome(t)
  await commandWith(NODE, process.env)(join(root, 'scripts/make-nats-credentials'), home.data)
  const containers = await startContainers(t, {
    HSMLAB_COMPOSE_DATA: home.data,
    HSMLAB_CLIENT_SUBNET: SUBNET,
    ...variables,
  })
  if (containers === undefined) return undefined
  const { dockerd, compose, env } = containers
  const { docker } = dockerd
  const status = await until(
    () => home.hsmlab('status', '--json'),
    (result) => result.status === 0,
  )
  const { clusters } = JSON.parse(status.stdout.toString()) as InstanceStatus
  const { stdout } = await home.hsmlab('env')
  const region = `${PROJECT}_region`
  const all = (zone: Zone): ReadonlyArray<string> => partsOf(zone).map(container)
  const endpoint = `http://127.0.0.1:${env['HSMLAB_PORT']}`
  return {
    ...home,
    env: { ...process.env, ...exportsOf(stdout.toString()) },
    ready: { pkcs11Socket: join(home.data, 'pkcs11.sock'), endpoint, clusters },
    docker,
    dockerd,
    compose,
    killZone: async (zone) => void (await docker('kill', ...all(zone))),
    startZone: async (zone) => {
      const [nats = '', node = ''] = all(zone)
      await docker('start', nats)
      // A node whose own NATS server is not up yet connects to another zone's, and would then fail with that zone.
      await until(
        () => docker('inspect', '--format', '{{.State.Health.Status}}', nats),
        ({ text }) => text.trim() === 'healthy',
      )
      await docker('start', node)
    },
    cutZone: async (zone) => {
      for (const each of all(zone)) await docker('network', 'disconnect', region, each)
    },
    joinZone: async (zone) => {
      for (const part of partsOf(zone)) await docker('network', 'connect', '--alias', part, region, container(part))
    },
  }
}
