import { type Call, faultsByMode, type FailureMode } from './failure-modes.ts'

export type CallFault = Readonly<{ _tag: 'call'; call: Call; mode: FailureMode }>

/** The loss of a zone, or of its first HSM, when the program starts. `place`: the name that scenarios use, such as `zone-1`. */
export type Outage = Readonly<{ _tag: 'outage'; place: string; zone: string; hsmId?: string }>

export type PlannedFault = CallFault | Outage

/** The faults of one run. */
export type Plan = ReadonlyArray<PlannedFault>

export const OUTAGE_MILLIS = 3000

export const callText = ({ name, nth }: Call): string => `${name} #${nth}`

/** A map key that is equal for plans with the same faults. */
export const keyOf = (plan: Plan): string =>
  plan.map((fault) => (fault._tag === 'call' ? `${callText(fault.call)} ${fault.mode}` : fault.place)).join(', ')

/** Converts a planned fault to the operator's format. With `isSymbolic`, places have scenario names such as `zone-1`. */
export const faultMembers = (fault: PlannedFault, isSymbolic: boolean): Readonly<Record<string, unknown>> => {
  if (fault._tag === 'outage') {
    const { place, zone, hsmId } = fault
    return hsmId === undefined
      ? { fault: 'kill-az', zone: isSymbolic ? place : zone }
      : { fault: 'kill-hsm', hsm: isSymbolic ? place : hsmId }
  }
  const { call, mode } = fault
  const target = call.api === 'pkcs11' ? { fault: 'call', function: call.name } : { fault: 'aws', action: call.name }
  return { ...target, ...faultsByMode(call)[mode], nth: call.nth }
}

const faultText = (fault: PlannedFault): string => {
  if (fault._tag === 'outage') return `${fault.hsmId === undefined ? 'zone' : 'an HSM in'} ${fault.zone} is lost`
  const call = callText(fault.call)
  const code = faultsByMode(fault.call)[fault.mode]?.error ?? ''
  switch (fault.mode) {
    case 'error':
      return `${call} fails with ${code}`
    case 'throttled':
      return `${call} is throttled with ${code}`
    case 'lost-answer':
      return `${call} takes effect but answers ${code}`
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
