import { PORT } from './own-programs.ts'
import type { LoadClient, Scenario } from './scenario.ts'
import type { Action } from './steps.ts'

export const actionsOf = ({ timeline = [] }: Scenario): ReadonlyArray<Action> =>
  timeline.flatMap((step) => (step._tag === 'action' ? [step.action] : []))

/** Whether the calls of a client are those of the user's program, not of one that hsmlab brings. */
export const isOwnClient = ({ kind }: Pick<LoadClient, 'kind'>): boolean => kind === 'command' || kind === 'http'

/** Whether a scenario starts commands. */
export const runsCommands = (scenario: Scenario): boolean =>
  scenario.program !== undefined ||
  (scenario.load ?? []).some(({ kind }) => kind === 'command') ||
  actionsOf(scenario).some((action) => action.do === 'run')

/** Whether a scenario tests a program of the user: it starts commands, or asks a URL. */
export const testsOwnProgram = (scenario: Scenario): boolean =>
  runsCommands(scenario) || (scenario.load ?? []).some(isOwnClient)

/** Whether a URL of a scenario names the port of its program. */
export const usesPort = ({ program, load = [] }: Scenario): boolean =>
  [program?.ready, ...load].some((each) => each?.url?.includes(PORT) === true)

/** Whether a scenario wants a product that is as strict as AWS. */
export const wantsStrict = (scenario: Scenario): boolean => scenario.strict ?? testsOwnProgram(scenario)

/** Why a scenario needs a product of its own. `undefined`: it can use any product. `hasDocker`: docker does its faults. */
export const needsFresh = (scenario: Scenario, hasDocker = false): string | undefined => {
  const { requires, setup } = scenario
  if (requires === 'nats' && !hasDocker) return 'it stops NATS servers, which a running product cannot do'
  if (setup?.product === 'empty') return 'it starts with an empty product'
  if (setup?.options !== undefined) return 'it sets options of the product'
  if (setup?.hsms !== undefined) return 'it sets the number of HSMs'
  const actions = actionsOf(scenario)
  if (actions.some((action) => action.do === 'delete-cluster')) return 'it deletes the cluster'
  const hasKmsKey = [...(setup?.keys ?? []), ...actions].some((one) => 'type' in one && one.type === 'kms')
  if (hasKmsKey || actions.some((action) => action.do === 'connect-key-store'))
    return 'it makes a key store, and a cluster takes only one'
  return setup?.availabilityCheck === 'off' ? 'it changes the client settings' : undefined
}

/** Whether an action works on the database of a client of the kind `write-rows`. */
export const needsRows = (action: Action): boolean => action.do === 'start-database' || action.do === 'check-rows'
