import type { ProgramName } from '../cluster/programs.ts'
import { type Rng, rngFrom } from '../random/rng.ts'
import { planOutage } from './control-plane-outage.ts'
import { planAccess } from './plan-access.ts'
import { planCertificates } from './plan-certificates.ts'
import { planChanges } from './plan-changes.ts'
import { planController } from './plan-controller.ts'
import { planCrowd } from './plan-crowd.ts'
import { planFailedWrites } from './plan-failed-writes.ts'
import { planFaults } from './plan-faults.ts'
import { planLostAnswers } from './plan-lost-answers.ts'
import { planRestarts } from './plan-restarts.ts'
import { planSecondProxyFaults, withSecondProxy } from './plan-second-proxy.ts'
import { planSilence } from './plan-silence.ts'
import { planSplit } from './plan-split.ts'
import { planStarts } from './plan-starts.ts'
import { planUsers } from './plan-users.ts'
import { ZONES } from '../cluster/places.ts'
import {
  type FaultStep,
  hasSecondProxy,
  type Operation,
  type Plan,
  STEADY_AES,
  STEADY_PAIR,
  type WorkStep,
} from './steps.ts'

/** One in this many seeds uses real cryptography. */
const REAL_EVERY = 40
const DURATION_MILLIS = [1_500, 5_000] as const
/** Number of operations, not counting those that `followUpUses` adds. */
const OPERATIONS = [150, 200] as const
/** Share of histories with faults in one AZ only. */
const ONE_FAULTY_ZONE = 0.25
/** Share of histories that build their own cluster, before any fault. */
const FROM_NOTHING = 0.03
/** Share of histories in which `app-2` waives the availability check. */
const WAIVED = 0.2
/** Only a program without the check gets its changes acknowledged by a single HSM. */
const WAIVED_IF_SPLIT = 0.7
/** Share of histories in strict mode. */
const STRICT = 0.15

/** Share of created and deleted keys that both applications try to use immediately, even after all faults have ended. */
const FOLLOW_UP_PROBABILITY = 0.6
const ECHO_AFTER_END_MILLIS = 500

const APPLICATIONS: readonly [ProgramName, ...ProgramName[]] = ['app-1', 'app-2']

type CreatedIds = { aes: number[]; pairs: number[] }

const oneOf = (rng: Rng, ids: ReadonlyArray<number>, otherwise: number): number =>
  ids[rng.below(ids.length)] ?? otherwise

/** Changes of keys, users and access control are drawn separately. */
type RandomOperation = 'make-aes' | 'make-pair' | 'make-session-key' | 'sign' | 'crypt' | 'get' | 'delete' | 'find'

/** Weights of the operations. Cheap operations are more frequent. */
const TABLE: ReadonlyArray<readonly [weight: number, type: RandomOperation]> = [
  [14, 'make-aes'],
  [2, 'make-pair'],
  [2, 'make-session-key'],
  [20, 'sign'],
  [60, 'crypt'],
  [26, 'get'],
  [9, 'delete'],
  [4, 'find'],
]
const WEIGHTS = TABLE.reduce((sum, [weight]) => sum + weight, 0)

const draw = (rng: Rng): RandomOperation => {
  let rest = rng.between(0, WEIGHTS)
  for (const [weight, type] of TABLE) {
    rest -= weight
    if (rest < 0) return type
  }
  return 'crypt'
}

const operationOf = (rng: Rng, type: RandomOperation, { aes, pairs }: CreatedIds): Operation => {
  switch (type) {
    case 'sign':
      return { type, key: rng.happens(0.4) ? STEADY_PAIR : oneOf(rng, pairs, STEADY_PAIR) }
    case 'crypt':
      return { type, key: rng.happens(0.3) ? STEADY_AES : oneOf(rng, aes, STEADY_AES) }
    case 'get':
      return { type, key: oneOf(rng, [...aes, ...pairs], STEADY_AES) }
    case 'delete': {
      const key = oneOf(rng, [...aes, ...pairs], STEADY_AES)
      return key === STEADY_AES ? { type: 'make-aes' } : { type, key }
    }
    default:
      return { type }
  }
}

type Draft = Omit<WorkStep, 'id'> & Readonly<{ id: number }>

const otherApplication = (program: ProgramName): ProgramName => (program === 'app-1' ? 'app-2' : 'app-1')

/** Sometimes adds uses of a key that race with its replication: by the other application after a creation, and by both after a deletion. */
const followUpUses = (
  rng: Rng,
  { at, program, operation, id }: Draft,
  isPair: boolean,
): ReadonlyArray<Omit<Draft, 'id'>> => {
  const use = (key: number): Operation => ({ type: isPair ? 'get' : 'crypt', key })
  const later = (least: number, most: number): number => Math.round(at + rng.between(least, most))
  if (operation.type === 'make-aes' && rng.happens(FOLLOW_UP_PROBABILITY)) {
    return [{ kind: 'work', at: later(20, 200), program: otherApplication(program), operation: use(id) }]
  }
  if (operation.type !== 'delete' || !rng.happens(FOLLOW_UP_PROBABILITY)) return []
  return [program, otherApplication(program)].map((who) => ({
    kind: 'work',
    at: later(5, 2000),
    program: who,
    operation: use(operation.key),
  }))
}

const planWork = (rng: Rng, durationMillis: number): ReadonlyArray<WorkStep> => {
  const made: CreatedIds = { aes: [], pairs: [] }
  const count = Math.round(rng.between(OPERATIONS[0], OPERATIONS[1]))
  const times = Array.from({ length: count }, () => rng.between(0, durationMillis)).sort((a, b) => a - b)
  const drawn = times.map((at, id): Draft => {
    const operation = operationOf(rng, draw(rng), made)
    if (operation.type === 'make-aes') made.aes.push(id)
    if (operation.type === 'make-pair') made.pairs.push(id)
    return { kind: 'work', id, at: Math.round(at), program: rng.pick(APPLICATIONS), operation }
  })
  const isPair = ({ operation }: Draft): boolean => 'key' in operation && made.pairs.includes(operation.key)
  const followUps = drawn.flatMap((draft) => followUpUses(rng, draft, isPair(draft)))
  const inTime = followUps.filter(({ at }) => at < durationMillis + ECHO_AFTER_END_MILLIS)
  return [...drawn, ...inTime.map((echo, i) => ({ ...echo, id: drawn.length + i }))]
}

/** The most keys deleted during a fault that each application tries to use afterwards. */
const RETURNS_MAX = 4
/** The longest delay between the end of the fault and that attempt, so that the returning HSM has not learned of the deletion yet. */
const RETURN_MILLIS = 250

/** Operations right after a fault: uses of keys that were deleted during the fault, and searches for all keys. */
const planReturns = (rng: Rng, work: ReadonlyArray<WorkStep>, faults: ReadonlyArray<FaultStep>) =>
  faults.flatMap(({ at, fault }): ReadonlyArray<Omit<WorkStep, 'id'>> => {
    if (!('millis' in fault)) return []
    const end = at + fault.millis
    const deleted = work.flatMap((step) =>
      step.operation.type === 'delete' && step.at > at - RETURN_MILLIS && step.at < end ? [step.operation.key] : [],
    )
    const soon = (): number => Math.round(end + rng.between(0, RETURN_MILLIS))
    const tried = [...new Set(deleted)].slice(-RETURNS_MAX)
    return tried.flatMap((key) =>
      APPLICATIONS.map((program) => ({ kind: 'work', at: soon(), program, operation: { type: 'crypt', key } })),
    )
  })

/** Higher than all other step ids, so that those ids do not change. */
const LOST_ANSWERS_FROM = 10_000
const CERTIFICATES_FROM = 20_000
const SPLIT_FROM = 21_000
const ACCESS_FROM = 22_000
const USERS_FROM = 23_000
const FAILED_WRITES_FROM = 24_000
const STARTS_FROM = 25_000

/** Draws a history from its seed. Operations and faults have separate streams of random numbers. */
export const planHistory = (seed: number): Plan => {
  const shape = rngFrom(`${seed}/shape`)
  const shortestMillis = Math.round(shape.between(DURATION_MILLIS[0], DURATION_MILLIS[1]))
  const faultyZone = shape.happens(ONE_FAULTY_ZONE) ? shape.pick(ZONES) : undefined
  const split = faultyZone === undefined ? planSplit(rngFrom(`${seed}/split`), SPLIT_FROM) : undefined
  const durationMillis = Math.max(shortestMillis, split?.endsAt ?? 0)
  const work = planWork(rngFrom(`${seed}/workload`), durationMillis)
  const faults = planFaults(rngFrom(`${seed}/nemesis`), {
    durationMillis,
    faultyZone,
    workAt: work.map(({ at }) => at),
    firstId: work.length,
    mayLoseStorage: split === undefined,
  })
  const returns = planReturns(rngFrom(`${seed}/returns`), work, faults)
    .filter(({ at }) => at < durationMillis + ECHO_AFTER_END_MILLIS)
    .map((step, i) => ({ ...step, id: work.length + faults.length + i }))
  let nextId = work.length + faults.length + returns.length
  const numbered = <Draft extends object>(drafts: ReadonlyArray<Draft>) =>
    drafts.map((draft) => ({ ...draft, id: nextId++ }))
  const mayGrow = faults.every(({ fault }) => fault.type !== 'lose-storage')
  const lostAnswers = planLostAnswers(rngFrom(`${seed}/lost-answers`), work, faultyZone)
    .filter(({ at }) => at < durationMillis)
    .map((step, i) => ({ ...step, id: LOST_ANSWERS_FROM + i }))
  const changes = planChanges(rngFrom(`${seed}/changes`), work, durationMillis)
  const drawn = withSecondProxy(rngFrom(`${seed}/second-proxy`), [...work, ...faults, ...returns, ...numbered(changes)])
  const owners: readonly [ProgramName, ...ProgramName[]] = hasSecondProxy({ steps: drawn })
    ? [...APPLICATIONS, 'app-3']
    : APPLICATIONS
  const certificates = planCertificates(rngFrom(`${seed}/certificates`), {
    durationMillis,
    programs: owners,
    firstId: CERTIFICATES_FROM,
  })
  // With lost storage, the expected content of a returning HSM is unknown.
  const silence = planSilence(rngFrom(`${seed}/silence`), { durationMillis, faultyZone, mayBeReplaced: mayGrow })
  const happenings = [
    ...(faultyZone === undefined ? planCrowd(rngFrom(`${seed}/crowd`), durationMillis) : []),
    ...planController(rngFrom(`${seed}/controller`), { durationMillis, mayGrow }),
    ...(faultyZone === undefined && hasSecondProxy({ steps: drawn })
      ? planSecondProxyFaults(rngFrom(`${seed}/second-proxy/nemesis`), durationMillis)
      : []),
    ...silence.happenings,
    ...(faultyZone === undefined ? planRestarts(rngFrom(`${seed}/restarts`), durationMillis) : []),
  ]
  const replaceAfterMillis = silence.replaceAfterMillis ?? split?.replaceAfterMillis
  const others = [
    ...drawn,
    ...lostAnswers,
    ...certificates,
    ...numbered(happenings.map((each) => ({ kind: 'fault' as const, ...each }))),
    ...planAccess(rngFrom(`${seed}/access`), { durationMillis, owners, firstId: ACCESS_FROM }),
    ...planUsers(rngFrom(`${seed}/users`), { durationMillis, firstId: USERS_FROM }),
    ...planFailedWrites(rngFrom(`${seed}/failed-writes`), { durationMillis, faultyZone, firstId: FAILED_WRITES_FROM }),
  ]
  const { steps: splitSteps = [], undisturbedUntil = 0 } = split ?? {}
  const steps = [...splitSteps, ...others.filter(({ kind, at }) => kind === 'work' || at >= undisturbedUntil)]
  const starts = planStarts(rngFrom(`${seed}/starts`), {
    steps,
    durationMillis,
    replaceAfterMillis,
    firstId: STARTS_FROM,
  })
  return {
    seed,
    cryptography: seed % REAL_EVERY === 0 ? 'real' : 'stand-in',
    syncPeriodMillis: shape.pick([200, 500, 1000]),
    faultsEndAt: durationMillis,
    faultyZone,
    fromNothing: shape.happens(FROM_NOTHING),
    waived: shape.happens(split === undefined ? WAIVED : WAIVED_IF_SPLIT),
    strict: shape.happens(STRICT),
    replaceAfterMillis,
    outage: planOutage(rngFrom(`${seed}/outage`)),
    steps: [...steps, ...starts].sort((a, b) => a.at - b.at || a.id - b.id),
  }
}
