import * as E from 'fp-ts/lib/Either.js'
import { type Environment, homeRegionAt, packageVersion, type RemoteInstance } from '@hsmlab/adapter-node/local'
import { isObject, parseJson } from '@hsmlab/event-sourcing'
import { isOfContainers, remoteInstanceOf } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/protocol/local'
import { type Composition, findComposition } from '../docker/composition.ts'
import { byDocker } from '../docker/containers.ts'
import { dockerFaults } from '../docker/docker-faults.ts'
import { dockerClient } from '../docker/docker.ts'
import { withDocker } from '../docker/with-docker.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** The data folder of a command, and whether `--data` names it. */
export type MeantFolder = Readonly<{ path: string; isNamed: boolean }>

/** Selects the composition for `--docker`, by `--data`, COMPOSE_PROJECT_NAME, the current folder or HSMLAB_DATA. */
export const meantComposition = async (
  { path, isNamed }: MeantFolder,
  environment: Environment,
): AsyncResult<Composition> => {
  const folder = process.cwd()
  const onFolder = (): AsyncResult<Composition> => findComposition(dockerClient, { data: path, folder })
  if (isNamed) return onFolder()
  const project = environment['COMPOSE_PROJECT_NAME'] || undefined
  const found = await findComposition(dockerClient, { project, folder })
  return E.isLeft(found) && project === undefined && isOfContainers(path) ? onFolder() : found
}

/** Reads the operator's address and token from its container. HSMLAB_URL overrides the address, for docker on another host. */
export const operatorOf = async (
  { docker, operator }: Composition,
  environment: Environment,
): AsyncResult<RemoteInstance> => {
  const printed = await byDocker(() => docker(['exec', operator, 'hsmlab', 'env', '--json']))
  if (E.isLeft(printed)) return printed
  const variables = parseJson(printed.right)
  const { HSMLAB_API_URL: url, HSMLAB_API_TOKEN: token } = isObject(variables) ? variables : {}
  if (typeof url !== 'string' || typeof token !== 'string') {
    return E.left({ code: 'NoConsole', message: 'The service operator has no console. Give it HSMLAB_CONSOLE_URL.' })
  }
  return E.right({ url, ca: undefined, version: packageVersion(), ...remoteInstanceOf(environment), token })
}

type InstanceCallback<A> = (
  operator: RemoteInstance,
  around: (instance: RunningInstance) => RunningInstance,
) => AsyncResult<A>

/** Heals all containers of a composition before calling `use`, and again afterwards, also if `use` fails. */
export const withComposition = async <A>(
  data: MeantFolder,
  { environment, log }: Readonly<{ environment: Environment; log: (text: string) => void }>,
  use: InstanceCallback<A>,
): AsyncResult<A> => {
  const found = await meantComposition(data, environment)
  if (E.isLeft(found)) return found
  const composition = found.right
  const containers = dockerFaults(composition)
  const logLine = (text: string): void => log(`composition ${composition.project}: ${text}`)
  const left = await containers.healAll()
  if (E.isLeft(left)) return left
  if (left.right.length > 0) logLine(`healed before the run: ${left.right.join(', ')}`)
  logLine('waiting until all containers are healthy')
  const healthy = await containers.untilHealthy()
  const operator = E.isLeft(healthy) ? healthy : await operatorOf(composition, environment)
  if (E.isLeft(operator)) return operator
  const region = await homeRegionAt(operator.right)
  if (E.isLeft(region)) return region
  const faults = dockerFaults(composition, region.right)
  try {
    return await use(operator.right, (instance) => withDocker(instance, composition, faults))
  } finally {
    const healed = await faults.healAll()
    if (E.isLeft(healed)) logLine(`a fault may be left, which the next run heals. ${healed.left.message}`)
  }
}
