import { endangersHsm, type FaultName, PUBLISHED_LOGINS, type RunFootprint } from '@hsmlab/operator-api'
import { assertsAlarms } from './alarms.ts'
import type { LoadKind, Scenario } from './scenario.ts'
import type { Action, ActionName } from './steps.ts'
import { actionsOf } from './uses.ts'

type PublishedUser = keyof typeof PUBLISHED_LOGINS

const LOGIN_OF_CLIENT: Readonly<Record<LoadKind, PublishedUser | undefined>> = {
  'sign-p256': 'cryptoUser',
  'sign-rsa': 'cryptoUser',
  'encrypt-aes-gcm': 'cryptoUser',
  'generate-keys': 'cryptoUser',
  'create-and-delete-keys': 'cryptoUser',
  find: 'cryptoUser',
  'session-keys': 'cryptoUser',
  login: 'cryptoUser',
  'create-users': 'admin',
  'encrypt-kms': undefined,
  'write-rows': undefined,
  command: undefined,
  http: undefined,
}

/** The steps and the setup, as one list of actions. */
const allActionsOf = (scenario: Scenario): ReadonlyArray<Action> => [
  ...(scenario.setup?.keys ?? []).map(({ name, type = 'ec' }) => ({ do: 'create-key', key: name, type }) as const),
  ...(scenario.setup?.users ?? []).map(({ name }) => ({ do: 'create-user', user: name }) as const),
  ...actionsOf(scenario),
]

/** The users whose published passwords a scenario logs in with. */
export const publishedUsersOf = (scenario: Scenario): ReadonlyArray<PublishedUser> => {
  const actions = allActionsOf(scenario)
  const kmsKeys = actions.flatMap((action) => (action.do === 'create-key' && action.type === 'kms' ? action.key : []))
  const needs = (user: PublishedUser): boolean =>
    (scenario.load ?? []).some(({ kind }) => LOGIN_OF_CLIENT[kind] === user) ||
    actions.some((action) => {
      if ('key' in action) return user === 'cryptoUser' && !kmsKeys.includes(action.key)
      if (action.do === 'log-in') return action.user === PUBLISHED_LOGINS[user].username
      return user === 'admin' && ['create-user', 'delete-user', 'set-password'].includes(action.do)
    })
  return (['cryptoUser', 'admin'] as const).filter(needs)
}

/** What a step leaves behind. `undefined`: nothing, or the step runs only on a temporary instance. */
const LASTING: {
  readonly [N in ActionName]: ((action: Extract<Action, { do: N }>, scenario: string) => string | undefined) | undefined
} = {
  'create-key': ({ key, type, session }, scenario) =>
    session === true ? undefined : type === 'kms' ? 'a KMS key' : `the key ${scenario}-*-${key}`,
  'create-user': ({ user }) => `the user ${user}`,
  'delete-user': ({ user }) => `the deletion of the user ${user}`,
  'set-password': ({ user }) => `an unknown password of the user ${user}`,
  'lock-out': ({ user }) => `the lockout of the user ${user}`,
  'create-hsm': () => 'a new HSM',
  'delete-hsm': () => 'the deletion of an HSM',
  'create-cluster': () => 'a new cluster',
  'finish-cluster': () => 'the activation of the cluster',
  'restore-cluster': () => 'a restored cluster',
  run: () => 'the changes of your commands',
  'delete-key': undefined,
  'delete-cluster': undefined,
  'connect-key-store': undefined,
  'disconnect-key-store': undefined,
  'start-database': undefined,
  'check-rows': undefined,
  'log-in': undefined,
  'log-out': undefined,
  'pause-load': undefined,
  'resume-load': undefined,
  'wait-until-agreed': undefined,
  sign: undefined,
  decrypt: undefined,
  restart: undefined,
  explore: undefined,
}

const lastingOfFault = (name: FaultName): ReadonlyArray<string> => {
  if (name === 'replace-hsm') return ['a replaced HSM']
  if (endangersHsm(name)) return ['a replaced HSM', "a possible gap in that HSM's log"]
  if (name === 'backup') return ['a backup']
  return name === 'kill-service' || name === 'restart-service' ? ['a possible gap in the logs of a killed service'] : []
}

/** What a scenario can leave on a permanent instance, apart from records. Its random steps must be expanded. */
export const lastingEffectsOf = (scenario: Scenario, actions = allActionsOf(scenario)): ReadonlyArray<string> => {
  const deleted = actions.flatMap((action) => (action.do === 'delete-key' ? action.key : []))
  const ofActions = actions
    .filter((action) => action.do !== 'create-key' || !deleted.includes(action.key))
    .flatMap(
      (action) =>
        (LASTING[action.do] as ((each: Action, name: string) => string | undefined) | undefined)?.(
          action,
          scenario.name,
        ) ?? [],
    )
  const ofFaults = (scenario.timeline ?? []).flatMap((step) =>
    step._tag === 'fault' ? lastingOfFault(step.fault['fault'] as FaultName) : [],
  )
  return [...new Set([...ofFaults, ...ofActions, ...(assertsAlarms(scenario) ? ['a later time of the Region'] : [])])]
}

/** The users that the setup and the steps create. */
const createdUsersOf = (scenario: Scenario): ReadonlyArray<string> =>
  allActionsOf(scenario).flatMap((action) => (action.do === 'create-user' ? action.user : []))

/** The keys and users that a run may leave on the HSMs, and its other lasting effects. */
export const footprintOf = (scenario: Scenario, keyPrefix: string): RunFootprint => {
  const users = createdUsersOf(scenario)
  const others = allActionsOf(scenario).filter((action) =>
    action.do === 'create-key' ? action.type === 'kms' : !('user' in action && users.includes(action.user)),
  )
  return { keyPrefix, users, effects: lastingEffectsOf(scenario, others) }
}

/** Gives the users that a scenario creates names that are not `taken`: `bob` becomes `bob_2`. */
export const withFreeUserNames = (scenario: Scenario, taken: ReadonlyArray<string>): Scenario => {
  const { setup, timeline = [], assertions = [] } = scenario
  const own = createdUsersOf(scenario)
  if (!own.some((name) => taken.includes(name))) return scenario
  const free = (name: string): string => {
    let unused = name
    for (let number = 2; own.includes(name) && taken.includes(unused); number += 1) unused = `${name}_${number}`
    return unused
  }
  return {
    ...scenario,
    ...(setup?.users && {
      setup: { ...setup, users: setup.users.map((each) => ({ ...each, name: free(each.name) })) },
    }),
    timeline: timeline.map((step) =>
      step._tag === 'action' && 'user' in step.action
        ? { ...step, action: { ...step.action, user: free(step.action.user) } }
        : step,
    ),
    assertions: assertions.map((each) =>
      each._tag === 'user' ? { ...each, params: { ...each.params, user: free(each.params.user) } } : each,
    ),
  }
}
