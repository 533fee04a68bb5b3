import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, homeRegionAt, packageVersion, type RemoteInstance } from '@hsmlab/adapter-node/local'
import { isObject, parseJson } from '@hsmlab/base'
import { isOfContainers, remoteInstanceOf } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import { commandsOn } from '../command/masked-commands.ts'
import { LONG_TIMEOUT_MILLIS, setClusterVariables } from '../command/user-commands.ts'
import { type Composition, findComposition } from '../docker/composition.ts'
import { byDocker } from '../docker/containers.ts'
import { type DockerFaults, dockerFaults } from '../docker/docker-faults.ts'
import { dockerClient } from '../docker/docker.ts'
import { hasUnfinishedRun, markRun, readRestorePoint, type RestorePoint } from '../docker/restore-point.ts'
import { recordedFaults } from '../docker/recorded-faults.ts'
import { withDocker } from '../docker/with-docker.ts'
import type { Recipe } from '../file/recipe.ts'
import type { Scenario } from '../file/scenario.ts'
import { OK } from '../load/samples.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { borrow, type Lender, type Loan, loanOf, placeHsms, restore } from './borrow-composition.ts'
import { notRun } from './prepare.ts'
import { withReached } from './reach.ts'
import { runningInstance } from './running-instance.ts'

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

/** Prepares the composition for a scenario if `admit` allows that, calls `use`, and heals the run's faults. `name` describes the composition. */
export type OnComposition = <A>(
  scenario: Scenario,
  admit: (instance: RunningInstance, name: string) => AsyncResult<unknown>,
  use: InstanceCallback<A>,
) => AsyncResult<A>

type CompositionIo = Readonly<{ environment: Environment; log: (text: string) => void }>
type Connection = Omit<Lender, 'instance'> & Readonly<{ operator: RemoteInstance; faults: DockerFaults }>

const withLender = <A>(
  connection: Connection,
  use: (lender: Lender, variables: Environment) => AsyncResult<A>,
): AsyncResult<A> =>
  withReached(connection.operator, async (reached) => {
    const instance = await runningInstance(reached)
    return E.isLeft(instance) ? instance : use({ ...connection, instance: instance.right }, reached.variables)
  })

/** Returns to the restore point, if there is one. `when` completes the line of progress. */
const giveBack = async (connection: Connection, when = 'this run'): AsyncResult<unknown> => {
  const stored = await byDocker(() => readRestorePoint(connection.composition))
  if (E.isLeft(stored) || stored.right === undefined) return stored
  const point = stored.right
  connection.log(`restoring the HSMs and containers as they were before ${when}`)
  return withLender(connection, (lender) => restore(lender, point))
}

/** Heals the containers that a killed run has left. Left: a container is down for another reason, which is the user's to end. */
const healEarlierRun = async ({ composition, faults, log }: Omit<Connection, 'operator'>): AsyncResult<unknown> => {
  const harmed = await faults.harmed()
  if (E.isLeft(harmed) || harmed.right.length === 0) return harmed
  const states = (verb: string): string =>
    harmed.right.map(({ service, state }) => `${service} ${verb} ${state}`).join(', ')
  const isOurs = await byDocker(() => hasUnfinishedRun(composition))
  if (E.isLeft(isOurs)) return isOurs
  if (!isOurs.right) {
    const fixes = harmed.right.map(({ fix }) => `\n  ${fix}`).join('')
    return notRun(`A scenario needs all containers, and ${states('is')}. Nothing was changed. Run this first:${fixes}`)
  }
  const healed = await faults.healAll()
  if (E.isLeft(healed)) return healed
  log(`healed before the run: ${states('was')}`)
  return byDocker(() => markRun(composition, false))
}

/** Finds the composition, and repairs what an earlier run has left. */
const connect = async (data: MeantFolder, io: CompositionIo): AsyncResult<Connection> => {
  const found = await meantComposition(data, io.environment)
  if (E.isLeft(found)) return found
  const composition = found.right
  const containers = dockerFaults(composition)
  const log = (text: string): void => io.log(`composition ${composition.project}: ${text}`)
  const left = await healEarlierRun({ composition, faults: containers, log })
  if (E.isLeft(left)) return left
  log('waiting until all containers are healthy')
  const healthy = await containers.untilHealthy()
  const operator = E.isLeft(healthy) ? healthy : await operatorOf(composition, io.environment)
  if (E.isLeft(operator)) return operator
  const region = await homeRegionAt(operator.right)
  if (E.isLeft(region)) return region
  const connection = { composition, log, operator: operator.right, faults: dockerFaults(composition, region.right) }
  return E.map(() => connection)(await giveBack(connection, 'a run that did not finish'))
}

const runSetupCommands = async (
  { steps }: Recipe,
  instance: RunningInstance,
  variables: Environment,
  signal: AbortSignal,
): AsyncResult<void> => {
  const status = await instance.status()
  if (E.isLeft(status)) return status
  const commands = commandsOn(variables, steps, signal)
  setClusterVariables(commands, status.right)
  for (const { command } of steps.filter((step) => step.do === 'run')) {
    const { code } = await commands.run('setup', command, LONG_TIMEOUT_MILLIS)
    if (code === OK) continue
    const output = commands.output().lines.map(({ text }) => text)
    return E.left({ code: 'SetupFailed', message: [`The setup command failed (${code}).`, ...output].join('\n  ') })
  }
  return E.right(undefined)
}

/**
 * Lets `use` run scenarios on a composition, and restores it afterwards, also if `use` fails. The first scenario connects, and runs the
 * setup of `recipe`. Consecutive scenarios with the same needs share one loan.
 */
export const withComposition = async <A>(
  data: MeantFolder,
  recipe: Recipe | undefined,
  io: CompositionIo,
  signal: AbortSignal,
  use: (onComposition: OnComposition) => AsyncResult<A>,
): AsyncResult<A> => {
  let connecting: AsyncResult<Connection> | undefined
  let setup: AsyncResult<void> | undefined
  let current: Readonly<{ loan: Loan; point: AsyncResult<RestorePoint> }> | undefined

  const lend = async (connection: Connection, lender: Lender, loan: Loan | undefined): AsyncResult<unknown> => {
    if (current !== undefined && !isDeepStrictEqual(current.loan, loan)) {
      const restored = await giveBack(connection)
      if (E.isLeft(restored)) return restored
      current = undefined
    }
    if (loan === undefined) return E.right(undefined)
    current ??= { loan, point: borrow(lender, loan, signal) }
    const point = await current.point
    return E.isLeft(point) ? point : placeHsms(lender, point.right, loan.hsms, signal)
  }

  const onComposition: OnComposition = async (scenario, admit, run) => {
    const connected = await (connecting ??= connect(data, io))
    if (E.isLeft(connected)) return connected
    const { composition, operator, faults, log } = connected.right
    const loan = loanOf(scenario, recipe?.service !== undefined)
    const around = (instance: RunningInstance): RunningInstance =>
      withDocker(instance, composition, recordedFaults(faults, instance), {
        restartsProgram: loan?.service !== undefined,
        killsZones: loan?.isExclusive === true,
      })
    const prepared = await withLender(connected.right, async (lender, variables) => {
      const healthy = await faults.untilHealthy()
      const checked = E.isLeft(healthy)
        ? healthy
        : await admit(around(lender.instance), `the Compose project ${composition.project}`)
      if (E.isLeft(checked)) return checked
      const done = recipe && (await (setup ??= runSetupCommands(recipe, lender.instance, variables, signal)))
      return done !== undefined && E.isLeft(done) ? done : lend(connected.right, lender, loan)
    })
    if (E.isLeft(prepared)) return prepared
    const marked = await byDocker(() => markRun(composition, true))
    if (E.isLeft(marked)) return marked
    try {
      return await run(operator, around)
    } finally {
      const healed = await faults.healOwn()
      const ended = E.isLeft(healed) ? healed : await byDocker(() => markRun(composition, false))
      if (E.isLeft(ended)) log(`a fault may be left, which the next run heals. ${ended.left.message}`)
    }
  }

  try {
    return await use(onComposition)
  } finally {
    const connected = current && (await connecting)
    const restored = connected !== undefined && E.isRight(connected) ? await giveBack(connected.right) : undefined
    if (restored !== undefined && E.isLeft(restored)) io.log(`warning: ${restored.left.message}`)
  }
}
