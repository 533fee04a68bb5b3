import * as E from 'fp-ts/lib/Either.js'
import { type ExploreStep, type FailureMode, type Phase, plainLine } from '@hsmlab/scenario/engine'
import {
  apiOf,
  type Call,
  COUNT_MAX,
  failureModesOf,
  faultsByMode,
  isPersistent,
  seriesOf,
  serviceOf,
} from './failure-modes.ts'

export type CallFault = Readonly<{ _tag: 'call'; call: Call; mode: FailureMode }>

/** The loss of a zone, or of its first HSM, when the program starts. `place`: the name that scenarios use, such as `zone-1`. */
export type Outage = Readonly<{
  _tag: 'outage'
  place: string
  zone: string
  hsmId?: string
  test?: string
  /** Too few HSMs are left for a program to start, so it may fail. */
  isFatal?: boolean
}>

export type PlannedFault = CallFault | Outage

/** The faults of one run. */
export type Plan = ReadonlyArray<PlannedFault>

/** A fault in the operator's format. `isOutage`: the logs of an HSM cannot be read while it lasts. */
export type Injection = Readonly<{ members: Readonly<Record<string, unknown>>; isOutage?: boolean }>

export const callText = ({ name, nth, phase }: Call): string =>
  `${name} #${nth}${phase === 'start-up' ? ' of the start-up' : ''}`

export const isSameCall = (a: Call, b: Call): boolean => a.nth === b.nth && seriesOf(a) === seriesOf(b)

/** The test of a suite in which the faults are injected. */
export const testOf = ([first]: Plan): string | undefined => (first?._tag === 'call' ? first.call.test : first?.test)

/** A map key that is equal for plans with the same faults. */
export const keyOf = (plan: Plan): string => {
  const faults = plan.map((fault) => (fault._tag === 'call' ? `${callText(fault.call)} ${fault.mode}` : fault.place))
  return [...faults, ...[testOf(plan) ?? []].flat()].join(', ')
}

export const callFaultsOf = (plan: Plan): ReadonlyArray<CallFault> => plan.filter((fault) => fault._tag === 'call')

export const hasMode = (plan: Plan, wanted: FailureMode): boolean =>
  callFaultsOf(plan).some(({ mode }) => mode === wanted)

export const hasRace = (plan: Plan): boolean => hasMode(plan, 'race')

export const allowsFailure = (plan: Plan): boolean =>
  hasRace(plan) || plan.some((fault) => (fault._tag === 'call' ? isPersistent(fault.mode) : fault.isFatal === true))

/** The phase of a server in which a fault is injected. */
export const phaseOf = (fault: PlannedFault): Phase => (fault._tag === 'call' && fault.call.phase) || 'serving'

/** The number of a call among all calls of its service. A call that the clean run does not make is never reached. */
const positionOf = (call: Call, clean: ReadonlyArray<Call>): number => {
  const alike = clean.filter((each) => serviceOf(each) === serviceOf(call) && each.phase === call.phase)
  return alike.findIndex((each) => isSameCall(each, call)) + 1 || COUNT_MAX
}

/** `clean`: the calls of the clean run. */
export const injectionOf = (fault: PlannedFault, clean: ReadonlyArray<Call>): Injection => {
  if (fault._tag === 'outage') {
    const { zone, hsmId } = fault
    const members = hsmId === undefined ? { fault: 'kill-az', zone } : { fault: 'kill-hsm', hsm: hsmId }
    return { members, isOutage: true }
  }
  const { call, mode } = fault
  if (mode === 'expiry') return { members: { fault: 'short-session' } }
  const isWhole = mode === 'unavailable'
  const service = call.api === 'pkcs11' ? '*' : `${serviceOf(call)}:*`
  const name = isWhole ? service : call.name
  const target = call.api === 'aws' ? { fault: 'aws', action: name } : { fault: 'call', function: name }
  return { members: { ...target, ...faultsByMode(call)[mode], nth: isWhole ? positionOf(call, clean) : call.nth } }
}

type StepFault = ExploreStep['faults'][number]

/** Converts a plan to the faults of the step `do: explore`. */
export const stepFaultsOf = (plan: Plan): ReadonlyArray<StepFault> =>
  plan.map((fault) => {
    if (fault._tag === 'outage') return { outage: fault.place }
    const { name, nth, phase } = fault.call
    return { call: name, nth, mode: fault.mode, ...(phase !== undefined && { phase }) }
  })

/** The inverse of `stepFaultsOf`. `outages`: those of the cluster. Left: why a fault is not possible. */
export const planOfStep = (
  { faults, request, test }: ExploreStep,
  outages: ReadonlyArray<Outage>,
): E.Either<string, Plan> =>
  E.traverseArray(
    ({ outage, call: name, nth = 1, mode, phase = 'serving' }: StepFault): E.Either<string, PlannedFault> => {
      if (outage !== undefined) {
        const found = outages.find(({ place }) => place === outage)
        return found === undefined
          ? E.left(`The cluster cannot lose ${outage}.`)
          : E.right({ ...found, ...(test !== undefined && { test }) })
      }
      if (name === undefined || mode === undefined) return E.left('A fault needs call and mode, or outage.')
      const call: Call = {
        api: apiOf(name),
        name,
        nth,
        ...(request && { phase }),
        ...(test !== undefined && { test }),
        ...(mode === 'expiry' && { hasSession: true }),
        ...(mode === 'race' && { fillsFile: true }),
      }
      const modes = failureModesOf(call)
      return modes.includes(mode)
        ? E.right({ _tag: 'call', call, mode })
        : E.left(`${name} has no failure mode ${mode}. It has: ${modes.join(', ') || 'none'}.`)
    },
  )(faults)

const faultText = (fault: PlannedFault): string => {
  if (fault._tag === 'outage') return `${fault.hsmId === undefined ? 'zone' : 'an HSM in'} ${fault.zone} is lost`
  const call = callText(fault.call)
  const code = faultsByMode(fault.call)[fault.mode]?.error ?? ''
  switch (fault.mode) {
    case 'error':
      return `${call} fails with ${code}`
    case 'persistent':
      return `${call} and each later ${fault.call.name} fail with ${code}`
    case 'unavailable':
      return `${call} and all later ${fault.call.api === 'pkcs11' ? 'PKCS#11' : serviceOf(fault.call)} calls fail with ${code}`
    case 'throttled':
      return `${call} is throttled with ${code}`
    case 'lost-answer':
      return `${call} takes effect but answers ${code}`
    case 'crash':
      return `the program is killed after ${call}`
    case 'race':
      return `a second copy runs just before ${call}`
    case 'expiry':
      return "the role's session reaches its Expiration"
    case 'stale':
      return `the change of ${call} is not visible at once`
    case 'stall':
      return `${call} gets no answer`
    case 'sessions':
    case 'handles':
      return `the ${fault.mode} are lost before ${call}`
    case 'login':
      return `the login is lost before ${call}`
  }
}

/** Describes a plan, for example `C_Sign #1 fails with CKR_DEVICE_ERROR and zone us-east-1a is lost`. */
export const planText = (plan: Plan): string => plan.map(faultText).join(' and ')

/** The beginning of a sentence about a run, for example `When C_Sign #1 fails with CKR_DEVICE_ERROR in test_signs`. */
export const conditionText = (plan: Plan): string => {
  const test = testOf(plan)
  return `When ${planText(plan)}${test === undefined ? '' : ` in ${plainLine(test)}`}`
}
