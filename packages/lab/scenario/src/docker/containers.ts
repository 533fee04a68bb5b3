import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { AsyncResult } from '@hsmlab/operator-api'
import { ContainerNotBack, type Docker, DockerFailure } from './docker.ts'

/** Containers and networks are found by label, because their names differ between versions of compose. */
const LABEL = 'com.docker.compose'

/** The same grace period between SIGTERM and SIGKILL that commands get. */
const STOP_SECONDS = '3'

const orNull = <C extends t.Mixed>(codec: C) => t.union([codec, t.null, t.undefined])

const Inspected = t.array(
  t.type({
    Id: t.string,
    Image: orNull(t.string),
    State: t.type({
      Running: t.boolean,
      Paused: t.boolean,
      FinishedAt: t.string,
      Health: orNull(t.type({ Status: t.string })),
    }),
    Config: t.type({
      Labels: t.record(t.string, t.string),
      Env: orNull(t.array(t.string)),
      Healthcheck: orNull(t.type({ Test: orNull(t.array(t.string)) })),
    }),
    HostConfig: orNull(t.type({ RestartPolicy: orNull(t.partial({ Name: t.string, MaximumRetryCount: t.number })) })),
    Mounts: orNull(t.array(t.partial({ Source: t.string, Name: t.string, Destination: t.string, Type: t.string }))),
    NetworkSettings: t.type({
      Networks: orNull(t.UnknownRecord),
      Ports: orNull(t.record(t.string, orNull(t.array(t.type({ HostPort: t.string }))))),
    }),
  }),
)

/** A snapshot of the container of a compose service. */
export type Container = Readonly<{
  id: string
  image: string
  project: string
  service: string
  /** The folder of the compose project. */
  folder: string
  composeFiles: ReadonlyArray<string>
  /** True also for a paused container. */
  isRunning: boolean
  isPaused: boolean
  /** True also for a container without a health check. */
  isHealthy: boolean
  /** The command line of its health check. It is empty if there is none. */
  healthCheck: ReadonlyArray<string>
  /** When it last exited. `undefined`: never. */
  exitedAt: string | undefined
  /** As `docker update --restart` takes it. */
  restartPolicy: string
  /** The services in its `depends_on`. docker-compose 1.29 does not record them. */
  dependencies: ReadonlyArray<string>
  volumes: ReadonlyArray<string>
  variableNames: ReadonlyArray<string>
  /** The host paths of the container's mounts. */
  mounts: ReadonlyArray<string>
  /** The type of the mount at each path in the container: `bind`, `volume` or `tmpfs`. */
  mountTypes: ReadonlyMap<string, string>
  networks: ReadonlyArray<string>
  /** The host port on which the container's lowest TCP port is published. */
  port: number | undefined
}>

const containerOf = ({
  Id,
  Image,
  State,
  Config,
  HostConfig,
  Mounts,
  NetworkSettings,
}: t.TypeOf<typeof Inspected>[number]): Container => {
  const [published] = Object.entries(NetworkSettings.Ports ?? {})
    .filter(([port]) => port.endsWith('/tcp'))
    .toSorted(([a], [b]) => Number.parseInt(a, 10) - Number.parseInt(b, 10))
    .flatMap(([, bindings]) => bindings ?? [])
  const { Name: policy = '', MaximumRetryCount: retries = 0 } = HostConfig?.RestartPolicy ?? {}
  const [form, ...check] = Config.Healthcheck?.Test ?? []
  return {
    id: Id,
    image: Image ?? '',
    project: Config.Labels[`${LABEL}.project`] ?? '',
    service: Config.Labels[`${LABEL}.service`] ?? '',
    folder: Config.Labels[`${LABEL}.project.working_dir`] ?? '',
    composeFiles: Config.Labels[`${LABEL}.project.config_files`]?.split(',') ?? [],
    isRunning: State.Running,
    isPaused: State.Paused,
    isHealthy: State.Running && (State.Health?.Status ?? 'healthy') === 'healthy',
    healthCheck: form === 'CMD-SHELL' ? ['/bin/sh', '-c', ...check] : check,
    exitedAt: State.FinishedAt.startsWith('0001-') ? undefined : State.FinishedAt,
    restartPolicy: retries > 0 ? `${policy}:${retries}` : policy || 'no',
    dependencies: Config.Labels[`${LABEL}.depends_on`]?.match(/(?<=^|,)[^:,]+/g) ?? [],
    volumes: (Mounts ?? []).flatMap(({ Name }) => Name ?? []),
    variableNames: (Config.Env ?? []).map((line) => line.split('=')[0] ?? ''),
    mounts: (Mounts ?? []).flatMap(({ Source }) => Source ?? []),
    mountTypes: new Map((Mounts ?? []).map(({ Destination = '', Type = '' }) => [Destination, Type])),
    networks: Object.keys(NetworkSettings.Networks ?? {}),
    port: published === undefined ? undefined : Number(published.HostPort),
  }
}

/** Reads the current state of containers. */
export const inspect = async (docker: Docker, ids: ReadonlyArray<string>): Promise<ReadonlyArray<Container>> => {
  if (ids.length === 0) return []
  const decoded = Inspected.decode(JSON.parse(await docker(['inspect', ...ids])))
  if (E.isLeft(decoded)) throw new DockerFailure('docker inspect: its answer has a form that hsmlab does not know')
  return decoded.right.map(containerOf)
}

/** Builds docker's filter options for compose labels, such as `{ service: 'operator' }`. */
export const labelFilters = (labels: Readonly<Record<string, string>>): ReadonlyArray<string> =>
  Object.entries(labels).flatMap(([name, value]) => ['--filter', `label=${LABEL}.${name}=${value}`])

/** Lists the containers with these compose labels, including stopped ones. Containers of `docker compose run` are excluded. */
export const containersWith = async (
  docker: Docker,
  labels: Readonly<Record<string, string>>,
): Promise<ReadonlyArray<Container>> => {
  const ids = await docker(['ps', '--all', '--quiet', ...labelFilters({ ...labels, oneoff: 'False' })])
  return inspect(docker, ids.split(/\s+/).filter(Boolean))
}

/** Stops those of the containers that are running. */
export const stopContainers = async (docker: Docker, containers: ReadonlyArray<Container>): Promise<void> => {
  const ids = containers.filter(({ isRunning }) => isRunning).map(({ id }) => id)
  if (ids.length > 0) await docker(['stop', '-t', STOP_SECONDS, ...ids])
}

/** Converts a thrown `DockerFailure` to a Left. */
export const byDocker = async <A>(run: () => Promise<A>): AsyncResult<A> => {
  try {
    return E.right(await run())
  } catch (error) {
    if (error instanceof ContainerNotBack) return E.left({ code: 'NotBack', message: error.message })
    if (error instanceof DockerFailure) return E.left({ code: 'DockerFailed', message: error.message })
    throw error
  }
}
