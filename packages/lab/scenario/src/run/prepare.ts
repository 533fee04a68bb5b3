import * as E from 'fp-ts/lib/Either.js'
import { composeCommand, countText } from '@hsmlab/base'
import type { AsyncResult, InstanceStatus, Problem } from '@hsmlab/operator-api'
import type { Commands } from '../command/commands.ts'
import { LONG_TIMEOUT_MILLIS, runConfigure } from '../command/user-commands.ts'
import type { Scenario } from '../file/scenario.ts'
import { actionsOf, needsFresh, wantsStrict } from '../file/uses.ts'
import { OK } from '../load/samples.ts'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Actions } from './actions.ts'
import { untilAgreed } from './agreement.ts'
import { requireOneCluster } from './one-cluster.ts'

export const STEADY_MILLIS_MAX = 30_000

export const notRun = (message: string): E.Either<Problem, never> => E.left({ code: 'ScenarioNotRun', message })

export const statusOf = async (instance: Pick<RunningInstance, 'status'>): Promise<InstanceStatus | undefined> => {
  const status = await instance.status()
  return E.isRight(status) ? status.right : undefined
}

/** Waits until all HSMs are ACTIVE and hold the same keys, and resolves to the status then. */
export const untilSteady = async (
  { setup, steadyState }: Scenario,
  instance: RunningInstance,
  signal: AbortSignal,
): AsyncResult<InstanceStatus> => {
  const steady =
    setup?.product === 'empty' ? 0 : await untilAgreed(instance, steadyState?.within ?? STEADY_MILLIS_MAX, signal)
  if (steady !== undefined) return instance.status()
  const isControllerAway = (await statusOf(instance))?.controllerAway === true
  const why = isControllerAway ? 'the controller does not answer' : 'not all HSMs are ACTIVE and hold the same keys'
  return signal.aborted
    ? E.left({ code: 'Interrupted', message: 'The run was interrupted.' })
    : notRun(`the cluster is not in a steady state: ${why}. See: hsmlab status`)
}

/** Creates or deletes HSMs over the AWS API until there are `wanted`, spread over the zones. */
const setHsmCount = async (instance: RunningInstance, wanted: number): AsyncResult<unknown> => {
  const status = await instance.status()
  if (E.isLeft(status)) return status
  const [cluster] = status.right.clusters
  const hsms = cluster?.hsms ?? []
  const zones = [...(cluster?.availabilityZones ?? [])].sort()
  for (const { hsmId } of hsms.slice(wanted)) {
    const deleted = await instance.deleteHsm(hsmId)
    if (E.isLeft(deleted)) return deleted
  }
  for (let i = hsms.length; i < wanted; i += 1) {
    const created = await instance.createHsm(zones[i % zones.length] ?? '')
    if (E.isLeft(created)) return created
  }
  const never = new AbortController().signal
  const isDone = async () => {
    const now = await statusOf(instance)
    return now?.clusters[0]?.hsms.length === wanted ? true : undefined
  }
  return (await poll(STEADY_MILLIS_MAX, never, isDone)) === undefined
    ? notRun(`the cluster did not have ${countText(wanted, 'HSM')} in time`)
    : E.right(undefined)
}

/** Left: why an existing instance is unsuitable for the scenario. */
export const checkInstance = async (
  scenario: Scenario,
  instance: RunningInstance,
  isFresh: boolean,
): AsyncResult<unknown> => {
  const { name } = scenario
  const hasDocker = instance.containers !== undefined
  const fresh = isFresh ? undefined : needsFresh(scenario, hasDocker)
  if (fresh !== undefined) {
    const hint = hasDocker ? 'Run it with --fresh instead of --docker' : 'Add --fresh'
    return notRun(`${name} needs an instance of its own, because ${fresh}. ${hint}`)
  }
  const status = await requireOneCluster(scenario, instance, isFresh)
  if (E.isLeft(status)) return status
  const replaces =
    actionsOf(scenario).some((action) => action.do === 'restore-cluster') && status.right.clusters.length > 0
  if (replaces && !isFresh)
    return notRun(`${name} needs an instance of its own, because it replaces the cluster. Add --fresh`)
  // The default rules suffice for a user's program, unless the user has asked for all rules.
  if (wantsStrict(scenario) && !(status.right.strict ?? scenario.strict === undefined)) {
    const hint = hasDocker
      ? `HSMLAB_STRICT=true ${composeCommand(instance.containers?.project, 'up --wait')}, or add --no-strict`
      : 'hsmlab up --strict, or add --fresh or --no-strict'
    return notRun(`${name} is a strict run, and the running instance is not strict. Start it with: ${hint}`)
  }
  return E.right(undefined)
}

/** Checks the instance, and applies a scenario's HSM count and settings to it. */
export const prepareInstance = async (
  scenario: Scenario,
  instance: RunningInstance,
  isFresh: boolean,
): AsyncResult<unknown> => {
  const { setup } = scenario
  const checked = await checkInstance(scenario, instance, isFresh)
  if (E.isLeft(checked)) return checked
  const set = setup?.hsms === undefined ? E.right(undefined) : await setHsmCount(instance, setup.hsms)
  return E.isRight(set) && setup?.availabilityCheck === 'off' ? instance.setKeyAvailabilityCheck(false) : set
}

/** Creates the keys and users of `setup`. */
export const makeKeysAndUsers = async ({ setup }: Scenario, actor: Actions): AsyncResult<unknown> => {
  for (const { name, type = 'ec' } of setup?.keys ?? []) {
    const created = await actor.run({ do: 'create-key', key: name, type })
    if (created !== OK) return notRun(`the key ${name} cannot be created: ${created}`)
  }
  for (const { name, role = 'crypto-user' } of setup?.users ?? []) {
    const created = await actor.run({ do: 'create-user', user: name, role })
    if (created !== OK) return notRun(`the user ${name} cannot be created: ${created}`)
  }
  return E.right(undefined)
}

/** Runs all of `setup`. The configuration comes first, unless there is a command, which may install the client. */
export const runSetup = async (scenario: Scenario, actor: Actions, commands: Commands): AsyncResult<unknown> => {
  const { command, configure } = scenario.setup ?? {}
  const configureClient = async (): AsyncResult<unknown> => {
    const { why } = await runConfigure(commands, configure)
    return why === undefined ? E.right(undefined) : notRun(why)
  }
  const configured = command === undefined ? await configureClient() : E.right(undefined)
  const created = E.isLeft(configured) ? configured : await makeKeysAndUsers(scenario, actor)
  if (E.isLeft(created) || command === undefined) return created
  const done = await actor.run({ do: 'run', command, timeout: LONG_TIMEOUT_MILLIS })
  return done === OK ? configureClient() : notRun(`the command of the setup failed: ${done}`)
}

/** Refuses an incident about configured addresses, if the running container does not have those of its deployment. */
export const requireOwnSettings = async (
  { name, incident, program }: Scenario,
  { containers }: RunningInstance,
): AsyncResult<unknown> => {
  if (incident?.needs !== 'configure' || program?.service === undefined || containers === undefined)
    return E.right(undefined)
  const hidden = await containers.hiddenSettings(program.service)
  if (E.isLeft(hidden) || hidden.right.length === 0) return hidden
  return notRun(
    `hsmlab's mounts hide the settings of the service ${program.service}, and its start configured no HSM address: ${hidden.right.join('; ')}. ` +
      'On AWS, a client with fixed addresses cannot start after those HSMs were replaced. Run the configure tool with --cluster-id in the entrypoint. ' +
      `To test the hidden settings, or to skip ${name}, see docs/chaos/containers.md#built-in-settings`,
  )
}
