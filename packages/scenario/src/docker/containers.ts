import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { Answer } from '../run/product.ts'
import { type Docker, DockerFailure } from './docker.ts'

/** Compose's labels find containers and networks, because their names differ between its versions. */
const LABEL = 'com.docker.compose'

const orNull = <C extends t.Mixed>(codec: C) => t.union([codec, t.null, t.undefined])

const Inspected = t.array(
  t.type({
    Id: t.string,
    State: t.type({
      Running: t.boolean,
      Paused: t.boolean,
      StartedAt: t.string,
      Health: orNull(t.type({ Status: t.string })),
    }),
    Config: t.type({ Labels: t.record(t.string, t.string), Env: orNull(t.array(t.string)) }),
    Mounts: orNull(t.array(t.partial({ Source: t.string }))),
    NetworkSettings: t.type({
      Networks: orNull(t.UnknownRecord),
      Ports: orNull(t.record(t.string, orNull(t.array(t.type({ HostPort: t.string }))))),
    }),
  }),
)

/** A container of a compose service, as it was when docker was asked. */
export type Container = Readonly<{
  id: string
  project: string
  service: string
  /** The folder of the compose project. */
  folder: string
  /** A paused container is running. */
  isRunning: boolean
  isPaused: boolean
  /** True also without a health check. */
  isHealthy: boolean
  startedAt: string
  variableNames: ReadonlyArray<string>
  /** The host's paths of its mounts. */
  mounts: ReadonlyArray<string>
  networks: ReadonlyArray<string>
  /** Where the host has published its lowest TCP port. */
  port: number | undefined
}>

const containerOf = ({ Id, State, Config, Mounts, NetworkSettings }: t.TypeOf<typeof Inspected>[number]): Container => {
  const [published] = Object.entries(NetworkSettings.Ports ?? {})
    .filter(([port]) => port.endsWith('/tcp'))
    .toSorted(([a], [b]) => Number.parseInt(a, 10) - Number.parseInt(b, 10))
    .flatMap(([, bindings]) => bindings ?? [])
  return {
    id: Id,
    project: Config.Labels[`${LABEL}.project`] ?? '',
    service: Config.Labels[`${LABEL}.service`] ?? '',
    folder: Config.Labels[`${LABEL}.project.working_dir`] ?? '',
    isRunning: State.Running,
    isPaused: State.Paused,
    isHealthy: State.Running && (State.Health?.Status ?? 'healthy') === 'healthy',
    startedAt: State.StartedAt,
    variableNames: (Config.Env ?? []).map((line) => line.split('=')[0] ?? ''),
    mounts: (Mounts ?? []).flatMap(({ Source }) => Source ?? []),
    networks: Object.keys(NetworkSettings.Networks ?? {}),
    port: published === undefined ? undefined : Number(published.HostPort),
  }
}

/** The present state of containers. */
export const inspect = async (docker: Docker, ids: ReadonlyArray<string>): Promise<ReadonlyArray<Container>> => {
  if (ids.length === 0) return []
  const decoded = Inspected.decode(JSON.parse(await docker(['inspect', ...ids])))
  if (E.isLeft(decoded)) throw new DockerFailure('docker inspect: its answer has a form that hsmlab does not know')
  return decoded.right.map(containerOf)
}

/** Options of docker for things with these labels of compose: `{ service: 'operator' }`. */
export const labelled = (labels: Readonly<Record<string, string>>): ReadonlyArray<string> =>
  Object.entries(labels).flatMap(([name, value]) => ['--filter', `label=${LABEL}.${name}=${value}`])

/** The containers with these labels of compose, stopped ones too. Those of `docker compose run` are left out. */
export const containersWith = async (
  docker: Docker,
  labels: Readonly<Record<string, string>>,
): Promise<ReadonlyArray<Container>> => {
  const ids = await docker(['ps', '--all', '--quiet', ...labelled({ ...labels, oneoff: 'False' })])
  return inspect(docker, ids.split(/\s+/).filter(Boolean))
}

/** Makes a `DockerFailure` an answer. */
export const byDocker = async <A>(run: () => Promise<A>): Answer<A> => {
  try {
    return E.right(await run())
  } catch (error) {
    if (error instanceof DockerFailure) return E.left({ code: 'DockerFailed', message: error.message })
    throw error
  }
}
