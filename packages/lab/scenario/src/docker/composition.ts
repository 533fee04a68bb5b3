import { realpathSync } from 'node:fs'
import { sep } from 'node:path'
import { composeCommand } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { byDocker, type Container, containersWith, labelFilters } from './containers.ts'
import { type Docker, DockerFailure } from './docker.ts'

/** An hsmlab instance that runs from docker-compose.yml. */
export type Composition = Readonly<{
  docker: Docker
  project: string
  /** The id of the operator's container. */
  operator: string
  /** The ids of the containers that faults can target, by service name. */
  containers: ReadonlyMap<string, string>
  /** The name of the network between the zones. */
  network: string
}>

/** Criteria for selecting a composition. The first criterion that is set applies. */
export type CompositionChoice = Readonly<{
  /** The name of the compose project. */
  project?: string | undefined
  /** The data folder that its containers mount. */
  data?: string | undefined
  /** The folder of the compose project, or a subfolder. */
  folder: string
}>

const HSMLAB_SERVICE = /^(?:(?:nats|hsm-node)-[a-z\d-]+-\d[a-z]|controller|region|audit-sink|client-proxy)$/

/** Resolves symbolic links. A path that does not exist on this machine is returned unchanged. */
const real = (path: string): string => {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}

const chosen = (
  operators: ReadonlyArray<Container>,
  { project, data, folder }: CompositionChoice,
): readonly [words: string, found: ReadonlyArray<Container>] => {
  if (project !== undefined) return [`named ${project}`, operators.filter((each) => each.project === project)]
  if (data !== undefined) {
    return [`on ${data}`, operators.filter(({ mounts }) => mounts.map(real).includes(real(data)))]
  }
  const around = operators.filter((each) => `${real(folder)}${sep}`.startsWith(`${real(each.folder)}${sep}`))
  const nearest = Math.max(...around.map((each) => each.folder.length))
  return [`in ${folder}`, around.filter((each) => each.folder.length === nearest)]
}

const listed = (operators: ReadonlyArray<Container>): string =>
  operators.map(({ project, folder }) => `${project} in ${folder}`).join(', ')

const operatorOf = async (docker: Docker, choice: CompositionChoice): Promise<Container> => {
  const running = (await containersWith(docker, { service: 'operator' })).filter(
    ({ isRunning, variableNames }) => isRunning && variableNames.includes('HSMLAB_CONTROLLER_URL'),
  )
  const [criterion, found] = chosen(running, choice)
  const [operator, another] = found
  if (another !== undefined) {
    throw new DockerFailure(
      `Several Compose projects run ${criterion}: ${listed(found)}. Name one in COMPOSE_PROJECT_NAME.`,
    )
  }
  if (operator !== undefined) return operator
  const others =
    running.length === 0 ? '' : `\nTo use another one, go to its folder or set COMPOSE_PROJECT_NAME: ${listed(running)}`
  throw new DockerFailure(
    `No Compose project with hsmlab runs ${criterion}. Start it with: docker compose up --wait${others}`,
  )
}

/** Finds a running composition. Left: none or several match, or docker does not respond. */
export const findComposition = (docker: Docker, choice: CompositionChoice): AsyncResult<Composition> =>
  byDocker(async () => {
    const { id: operator, project } = await operatorOf(docker, choice)
    const own = (await containersWith(docker, { project })).filter(({ service }) => HSMLAB_SERVICE.test(service))
    const network = await docker([
      'network',
      'ls',
      '--format',
      '{{.Name}}',
      ...labelFilters({ project, network: 'region' }),
    ])
    if (network === '') throw new DockerFailure(`The Compose project ${project} has no network named region.`)
    return { docker, project, operator, network, containers: new Map(own.map(({ service, id }) => [service, id])) }
  })

const isOfHsmlab = (service: string): boolean =>
  HSMLAB_SERVICE.test(service) || ['operator', 'instance'].includes(service)

/** Finds the one container of a service of the user. Rejects with a `DockerFailure`. */
export const programContainer = async ({ docker, project }: Composition, service: string): Promise<Container> => {
  if (isOfHsmlab(service))
    throw new DockerFailure(`The service ${service} is part of hsmlab. Name the service of your program.`)
  const [found, another] = await containersWith(docker, { project, service })
  if (found === undefined) {
    throw new DockerFailure(
      `The Compose project ${project} has no container of the service ${service}. Make it with: ${composeCommand(project, 'up --detach --no-recreate')} ${service}`,
    )
  }
  if (another === undefined) return found
  throw new DockerFailure(
    `The service ${service} has several containers. A program has one: ${composeCommand(project, 'up --detach --no-deps --no-recreate')} --scale ${service}=1 ${service}`,
  )
}

/** The running containers that mount hsmlab's client, except `program` and the services that it depends on. */
export const otherClientsOf = async (
  { docker, project }: Composition,
  program: Container,
): Promise<ReadonlyArray<Container>> => {
  const all = await containersWith(docker, { project })
  const needed = new Set([program.service])
  for (const name of needed)
    for (const dependency of all.find(({ service }) => service === name)?.dependencies ?? []) needed.add(dependency)
  return all.filter(
    ({ service, isRunning, volumes }) =>
      isRunning && volumes.includes(`${project}_programs`) && !needed.has(service) && !isOfHsmlab(service),
  )
}
