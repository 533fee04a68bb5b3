import { PORT } from './own-programs.ts'
import type { LoadClient, Scenario } from './scenario.ts'
import type { Action, Step } from './steps.ts'

export const actionsOf = ({ timeline = [] }: Scenario): ReadonlyArray<Action> =>
  timeline.flatMap((step) => (step._tag === 'action' ? [step.action] : []))

/** The keys that the setup and the steps name. */
export const keyNamesOf = (scenario: Scenario): ReadonlyArray<string> => [
  ...(scenario.setup?.keys ?? []).map(({ name }) => name),
  ...actionsOf(scenario).flatMap((action) => ('key' in action ? action.key : [])),
]

/** Whether a client calls the user's program instead of a built-in load generator. */
export const isOwnClient = ({ kind }: Pick<LoadClient, 'kind'>): boolean => kind === 'command' || kind === 'http'

/** Whether a built-in client makes PKCS#11, `cloudhsm-cli` or KMS calls, which could take a fault in place of the user's program. */
export const isBackgroundClient = (client: LoadClient): boolean => !isOwnClient(client) && client.kind !== 'write-rows'

export const hasBackgroundLoad = ({ load = [] }: Scenario): boolean => load.some(isBackgroundClient)

/** Whether a client stops before the load ends. The assertion `recovers` does not try such a client. */
export const stopsEarly = ({ stop = Infinity }: LoadClient, { duration }: Scenario): boolean => stop < duration

/** Whether a scenario starts commands. */
export const runsCommands = (scenario: Scenario): boolean =>
  (scenario.program ?? scenario.check ?? scenario.setup?.command ?? scenario.setup?.configure) !== undefined ||
  (scenario.load ?? []).some(({ kind }) => kind === 'command') ||
  actionsOf(scenario).some((action) => action.do === 'run' || action.do === 'explore')

/** Whether a scenario tests the user's program, by starting commands or requesting a URL. */
export const testsOwnProgram = (scenario: Scenario): boolean =>
  runsCommands(scenario) || (scenario.load ?? []).some(isOwnClient)

export const isCommandStep = (step: Step): boolean => step._tag === 'action' && 'command' in step.action

/** Whether an action starts the user's program or another of the user's commands. Its failure is then not hsmlab's. */
export const startsCommand = (action: Action): boolean => 'command' in action || action.do === 'restart'

/** Whether the user's program is the subject of a scenario. Its report then shows hsmlab's own checks only if they fail. */
export const isAboutProgram = ({ program, load = [], timeline = [] }: Scenario): boolean => {
  if (program !== undefined) return true
  if (load.length > 0) return load.some(isOwnClient) && !load.some(isBackgroundClient)
  const actions = timeline.filter(({ _tag }) => _tag === 'action')
  return actions.length > 0 && actions.every(isCommandStep)
}

/** Whether a URL of a scenario names the port of its program. */
export const usesPort = ({ program, load = [] }: Scenario): boolean =>
  [program?.ready, ...load].some((each) => each?.url?.includes(PORT) === true)

/** Whether a scenario needs an instance in strict mode. */
export const wantsStrict = (scenario: Scenario): boolean => scenario.strict ?? testsOwnProgram(scenario)

/** These actions leave the key store of `alias/hsmlab` as it is. */
const SPARES_STORE: ReadonlySet<Action['do']> = new Set([
  'create-key',
  'sign',
  'decrypt',
  'pause-load',
  'resume-load',
  'restart',
  'run',
  'wait-until-agreed',
] as const)

const hasKmsKey = (scenario: Scenario): boolean =>
  [...(scenario.setup?.keys ?? []), ...actionsOf(scenario)].some((one) => 'type' in one && one.type === 'kms')

export const usesKms = (scenario: Scenario): boolean =>
  hasKmsKey(scenario) || (scenario.load ?? []).some(({ kind }) => kind === 'encrypt-kms')

const needsOwnStore = (scenario: Scenario): boolean => {
  const { setup, load = [] } = scenario
  const actions = actionsOf(scenario)
  if (actions.some((action) => action.do === 'connect-key-store')) return true
  const hasMore = setup?.users !== undefined || load.some(({ kind }) => kind === 'write-rows')
  return hasKmsKey(scenario) && (hasMore || actions.some((action) => !SPARES_STORE.has(action.do)))
}

/** Whether the run itself manages users over the socket of `cloudhsm-cli`. */
export const usesCli = (scenario: Scenario): boolean =>
  scenario.setup?.users !== undefined ||
  needsOwnStore(scenario) ||
  (scenario.load ?? []).some(({ kind }) => kind === 'create-users') ||
  actionsOf(scenario).some((action) => 'user' in action)

/** Whether the KMS keys of a scenario are those of `alias/hsmlab` and its key store. */
export const usesAlias = (scenario: Scenario, isFresh: boolean): boolean =>
  !isFresh ||
  (!needsOwnStore(scenario) &&
    (scenario.load ?? []).some(({ kind, key }) => kind === 'encrypt-kms' && key === undefined))

/** Returns why a scenario needs a new instance, or `undefined` if any instance works. `hasDocker`: docker injects the faults. */
export const needsFresh = (scenario: Scenario, hasDocker = false): string | undefined => {
  const { requires, setup } = scenario
  if (requires === 'nats' && !hasDocker) return 'it stops NATS servers, which a running instance cannot do'
  if (setup?.product === 'empty') return 'it starts with an empty instance'
  if (setup?.options !== undefined) return 'it sets options of the instance'
  if (setup?.hsms !== undefined && !hasDocker) return 'it sets the number of HSMs'
  const actions = actionsOf(scenario)
  if (actions.some((action) => action.do === 'delete-cluster')) return 'it deletes the cluster'
  if (actions.some((action) => action.do === 'explore')) return 'it runs a program on copies of its state'
  if (needsOwnStore(scenario)) return 'it changes a key store, and a cluster takes only one'
  return setup?.availabilityCheck === 'off' ? 'it changes the client settings' : undefined
}

/** Whether an action works on the database of a client of the kind `write-rows`. */
export const needsRows = (action: Action): boolean => action.do === 'start-database' || action.do === 'check-rows'
