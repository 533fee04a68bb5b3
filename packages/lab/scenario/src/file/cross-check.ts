import { countText } from '@hsmlab/base'
import { faultKind, isFaultName } from '@hsmlab/operator-api'
import { checkFires } from './alarms.ts'
import type { Assertion } from './assertions.ts'
import { type Mistake, mistakeIf, twice, unknown } from './mistake.ts'
import { PORT, REQUEST } from './own-programs.ts'
import { placesIn, type SymbolicPlace } from './places.ts'
import { EVERY_MILLIS, STEPS_MAX } from './random-step.ts'
import type { LoadClient, LoadKind, Scenario } from './scenario.ts'
import type { KeyType, Step } from './steps.ts'
import { actionsOf, isOwnClient, needsFresh, needsRows } from './uses.ts'

/** The number of zones in which the ready-made cluster has an HSM. */
const ZONES = 3

type Key = Readonly<{ name: string; type: KeyType }>

/** The keys that `setup` and the first `steps` steps create. */
const keysOf = ({ setup, timeline = [] }: Scenario, steps = Infinity): ReadonlyArray<Key> => [
  ...(setup?.keys ?? []).map(({ name, type = 'ec' }) => ({ name, type })),
  ...timeline
    .slice(0, steps)
    .flatMap((step) =>
      step._tag === 'action' && step.action.do === 'create-key'
        ? [{ name: step.action.key, type: step.action.type ?? 'aes' }]
        : [],
    ),
]

const namesOf = (keys: ReadonlyArray<Key>): ReadonlyArray<string> => keys.map(({ name }) => name)

const isKmsKey = (scenario: Scenario, key: string): boolean =>
  keysOf(scenario).some(({ name, type }) => name === key && type === 'kms')

const usersOf = (scenario: Scenario): ReadonlyArray<string> => [
  ...(scenario.setup?.users ?? []).map((user) => user.name),
  ...actionsOf(scenario).flatMap((action) => (action.do === 'create-user' ? [action.user] : [])),
]

/** The highest HSM number that a run can assign. An existing instance may have any number of HSMs, and failed HSMs are replaced. */
const hsmsAtMost = (scenario: Scenario): number => {
  const { setup, timeline = [] } = scenario
  const addsHsms = timeline.some(
    (step) =>
      (step._tag === 'fault' && isFaultName(step.fault['fault']) && faultKind(step.fault['fault']).atOnce) ||
      (step._tag === 'fault' && step.fault['fault'] === 'tamper') ||
      (step._tag === 'action' && ['create-hsm', 'finish-cluster', 'restore-cluster', 'run'].includes(step.action.do)),
  )
  return needsFresh(scenario) === undefined || addsHsms ? Infinity : (setup?.hsms ?? ZONES)
}

const checkPlace = (scenario: Scenario, step: number, path: Mistake['path'], place: SymbolicPlace): Mistake[] => {
  const isFresh = needsFresh(scenario) !== undefined
  switch (place._tag) {
    case 'any':
      return []
    case 'all':
      return mistakeIf(
        path.at(-1) !== 'hsm' || scenario.timeline?.[step]?._tag !== 'fault',
        path,
        'several HSMs can be named only in the key hsm of a fault',
      )
    case 'creator':
      return namesOf(keysOf(scenario)).includes(place.key)
        ? mistakeIf(!namesOf(keysOf(scenario, step)).includes(place.key), path, `the key ${place.key} is made later`)
        : unknown(path, 'key', place.key, namesOf(keysOf(scenario)))
    case 'hsm':
      return mistakeIf(place.number > hsmsAtMost(scenario), path, `the cluster has no hsm-${place.number}`)
    case 'zone':
      return [
        ...mistakeIf(isFresh && place.number > ZONES, path, `the cluster has ${ZONES} zones`),
        ...mistakeIf(isFresh && place.isNats && scenario.requires !== 'nats', path, 'this place needs requires: nats'),
      ]
  }
}

const randomFaultsAtMost = ({ duration }: Scenario, step: Step): number =>
  step._tag === 'random' ? (Math.min(step.for ?? Infinity, duration - step.at) * 1.2) / (step.every ?? EVERY_MILLIS) : 0

const checkStep = (scenario: Scenario, step: Step, i: number): Mistake[] => {
  const path = ['timeline', String(i)]
  const checkPlaces = (values: object): Mistake[] =>
    Object.entries(values).flatMap(([key, value]) =>
      placesIn(value).flatMap((place) => checkPlace(scenario, i, [...path, key], place)),
    )
  if (step._tag === 'fault') return checkPlaces(step.fault)
  if (step._tag === 'random') {
    const faults = randomFaultsAtMost(scenario, step)
    return [
      ...mistakeIf(!(faults > 0), path, 'this step has no time for a fault; start it before the end of the scenario'),
      ...mistakeIf(
        step.name !== undefined,
        [...path, 'name'],
        'a random step has no name, because it heals its own faults',
      ),
      ...mistakeIf(
        scenario.setup?.product === 'empty',
        path,
        'random faults need a cluster, and the instance is empty',
      ),
    ]
  }
  if (step._tag === 'heal') {
    const names = (scenario.timeline ?? []).flatMap(({ name }) => name ?? [])
    return step.what === 'all' ? [] : unknown([...path, 'heal'], 'step named', step.what, names)
  }
  const { action } = step
  if (action.do === 'delete-hsm') return checkPlaces({ hsm: action.hsm })
  if (action.do === 'explore' && action.request !== undefined) {
    const isUnclear = (action.request.url === undefined) === (action.request.command === undefined)
    return mistakeIf(isUnclear, [...path, 'request'], 'request needs url or command, and not both')
  }
  if (needsRows(action)) {
    const hasRows = (scenario.load ?? []).some(({ kind }) => kind === 'write-rows')
    return mistakeIf(!hasRows, path, `${action.do} needs a client of the kind write-rows`)
  }
  if (!('key' in action)) return []
  const unknownKey = unknown([...path, 'key'], 'key', action.key, namesOf(keysOf(scenario)))
  if (unknownKey.length > 0) return unknownKey
  const isEarly = !namesOf(keysOf(scenario, i + 1)).includes(action.key) && (action.expect ?? 'ok') === 'ok'
  return [
    ...mistakeIf(isEarly, [...path, 'key'], `the key ${action.key} is made later`),
    ...mistakeIf(
      action.do === 'create-key' && action.session === true && (action.type ?? 'aes') !== 'aes',
      path,
      'a session key has the type aes',
    ),
    ...mistakeIf(action.do === 'decrypt' && !isKmsKey(scenario, action.key), path, 'decrypt needs a key of type kms'),
  ]
}

const checkTimeline = (scenario: Scenario): Mistake[] => {
  const { timeline = [], duration } = scenario
  let [before, faults] = [0, 0]
  return timeline.flatMap((step, i) => {
    const path = ['timeline', String(i)]
    const isEarly = step.at < before
    before = Math.max(before, step.at)
    const earlierFaults = faults
    faults += Math.max(0, randomFaultsAtMost(scenario, step))
    const steps = earlierFaults === 0 ? 'this step' : 'this step and the random steps before it'
    return [
      ...mistakeIf(isEarly, path, 'this step is earlier than the one before it; order the steps by at'),
      ...mistakeIf(step.at > duration, path, 'this step is later than the duration of the scenario'),
      ...mistakeIf(
        earlierFaults <= STEPS_MAX && faults > STEPS_MAX,
        path,
        `${steps} could make more than ${STEPS_MAX} faults; raise every`,
      ),
      ...checkStep(scenario, step, i),
    ]
  })
}

/** Client settings that are valid only for some kinds of load. */
const ONLY_FOR: Readonly<Record<string, ReadonlyArray<LoadKind>>> = {
  command: ['command'],
  timeout: ['command', 'http'],
  keep: ['create-and-delete-keys'],
  ...Object.fromEntries(Object.keys(REQUEST).map((key) => [key, ['http']])),
}

const checkOwnClient = ({ program }: Scenario, client: LoadClient, path: Mistake['path']): Mistake[] => {
  const { kind, command, url, body, method = 'POST' } = client
  return [
    ...mistakeIf(kind === 'command' && command === undefined, path, 'a client of the kind command needs command'),
    ...mistakeIf(kind === 'http' && url === undefined, path, 'a client of the kind http needs url'),
    ...mistakeIf(url?.includes(PORT) === true && program === undefined, [...path, 'url'], `${PORT} needs a program`),
    ...mistakeIf(body !== undefined && ['GET', 'HEAD'].includes(method), [...path, 'body'], `${method} has no body`),
    ...(['key', 'sessions'] as const).flatMap((key) =>
      mistakeIf(key in client, [...path, key], `a client of the kind ${kind} has no ${key}`),
    ),
  ]
}

/** The time at which the load ends, unless an action delays that. */
const plannedEnd = ({ duration, timeline = [] }: Scenario): number =>
  Math.max(duration, ...timeline.map((step) => step.at + (('for' in step ? step.for : 0) ?? 0)))

const checkClient = (scenario: Scenario, client: LoadClient, i: number): Mistake[] => {
  const { key, kind, start = 0, stop = scenario.duration } = client
  const path = ['load', String(i)]
  const ofAll = [
    ...mistakeIf(start >= stop, path, 'this client stops before it starts'),
    ...mistakeIf(
      start < stop && start >= plannedEnd(scenario),
      [...path, 'start'],
      `the client ${client.name} starts after the end of the scenario; lower start, or raise duration`,
    ),
    ...Object.entries(ONLY_FOR).flatMap(([own, kinds]) =>
      mistakeIf(own in client && !kinds.includes(kind), [...path, own], `${own} is for the kind ${kinds.join(' or ')}`),
    ),
  ]
  if (isOwnClient(client)) return [...checkOwnClient(scenario, client, path), ...ofAll]
  const keys = keysOf(scenario, 0)
  const type = keys.find(({ name }) => name === key)?.type
  const usesKms = (kind === 'encrypt-kms' && key !== undefined) || kind === 'write-rows'
  const isOtherPair = (kind === 'sign-rsa' && type === 'ec') || (kind === 'sign-p256' && type === 'rsa')
  const needsCluster = scenario.setup?.product === 'empty' && kind !== 'login' && kind !== 'create-users'
  return [
    ...mistakeIf(usesKms && !isKmsKey(scenario, key ?? ''), path, `${kind} needs a key of type kms in setup.keys`),
    ...(key === undefined ? [] : unknown([...path, 'key'], 'key in setup.keys', key, namesOf(keys))),
    ...mistakeIf(isOtherPair, [...path, 'key'], `${kind} cannot sign with a key of type ${type}`),
    ...mistakeIf(needsCluster, path, 'this client cannot log in, because the instance is empty'),
    ...ofAll,
  ]
}

const checkSetup = ({ setup = {} }: Scenario): Mistake[] => {
  const { product: initialState, hsms, availabilityCheck, keys = [], users = [] } = setup
  const needsCluster = hsms !== undefined || keys.length + users.length > 0
  const isAlone = hsms === 1 && availabilityCheck !== 'off' && keys.length > 0
  return [
    ...mistakeIf(
      initialState === 'empty' && needsCluster,
      ['setup'],
      'an empty instance has no cluster for hsms, keys or users',
    ),
    ...mistakeIf(isAlone, ['setup', 'hsms'], 'a key needs two HSMs, or availabilityCheck: off'),
    ...twice(
      ['setup', 'users'],
      'user',
      users.map(({ name }) => name),
    ),
  ]
}

/** The latest time at which the load can end. An action has no time limit. */
const endAtMost = (scenario: Scenario): number => (actionsOf(scenario).length > 0 ? Infinity : plannedEnd(scenario))

type Calls = Readonly<{ of?: string; from?: number; to?: number }>

const checkCalls = (scenario: Scenario, { of, from = 0, to = Infinity }: Calls, path: Mistake['path']): Mistake[] => {
  const { load = [] } = scenario
  const clients = load.filter(({ name }) => of === undefined || name === of)
  if (of !== undefined && clients.length === 0)
    return unknown(
      [...path, 'of'],
      'client',
      of,
      load.map(({ name }) => name),
    )
  if (load.length === 0) {
    return [
      { path, message: 'there are no calls to count; add a client to load, such as one of the kind command or http' },
    ]
  }
  const end = Math.min(to, endAtMost(scenario))
  const isBusy = clients.some(({ start = 0, stop = Infinity }) => Math.max(start, from) < Math.min(stop, end))
  return mistakeIf(!isBusy, path, 'no call begins between from and to')
}

const checkAssertion = (scenario: Scenario, { _tag, params }: Assertion, i: number): Mistake[] => {
  const path = ['assertions', String(i), _tag]
  const tooMany = (hsms: number): Mistake[] =>
    mistakeIf(hsms > hsmsAtMost(scenario), path, `the cluster never has ${countText(hsms, 'HSM')}`)
  switch (_tag) {
    case 'successRate':
    case 'longestPause':
    case 'slowestCall':
    case 'p99':
    case 'errors':
      return checkCalls(scenario, params, path)
    case 'key':
      return [
        ...unknown([...path, 'key'], 'key', params.key, namesOf(keysOf(scenario))),
        ...(typeof params.on === 'number' ? tooMany(params.on) : []),
      ]
    case 'user':
      return unknown([...path, 'user'], 'user', params.user, usersOf(scenario))
    case 'hsms':
      return tooMany(params.active)
    case 'converges':
      return mistakeIf(scenario.convergence === 'none', path, 'with convergence: none the run does not wait for this')
    case 'leaves':
      return mistakeIf(
        Object.keys(params).length === 0,
        path,
        'leaves asserts nothing without a limit, such as hsmKeys: 2',
      )
    case 'alarmFires':
      return checkFires(scenario, params, path)
    case 'alarmQuiet':
    case 'recovers':
    case 'audit':
    case 'replay':
      return []
  }
}

/** Finds combinations of values with which no run can pass. */
export const crossCheck = (scenario: Scenario): ReadonlyArray<Mistake> => {
  const { program, load = [], assertions = [] } = scenario
  const isUnclear = program !== undefined && (program.command === undefined) === (program.service === undefined)
  return [
    ...mistakeIf(isUnclear, ['program'], 'program needs command or service, and not both'),
    ...checkSetup(scenario),
    ...twice(
      ['load'],
      'client',
      load.map(({ name }) => name),
    ),
    ...load.flatMap((client, i) => checkClient(scenario, client, i)),
    ...checkTimeline(scenario),
    ...assertions.flatMap((assertion, i) => checkAssertion(scenario, assertion, i)),
  ]
}
