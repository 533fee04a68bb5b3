import { type Call, strikesOf, type Way } from './ways.ts'

export type CallFault = Readonly<{ _tag: 'call'; call: Call; way: Way }>

/** The loss of a zone, or of its first HSM, as the program starts. `place`: its name in scenarios, such as `zone-1`. */
export type Outage = Readonly<{ _tag: 'outage'; place: string; zone: string; hsmId?: string }>

export type PlannedFault = CallFault | Outage

/** The faults of one run. */
export type Plan = ReadonlyArray<PlannedFault>

/** How long an outage lasts. */
export const OUTAGE_MILLIS = 3000

export const callText = ({ name, nth }: Call): string => `${name} #${nth}`

/** Equal for plans with the same faults. */
export const keyOf = (plan: Plan): string =>
  plan.map((fault) => (fault._tag === 'call' ? `${callText(fault.call)} ${fault.way}` : fault.place)).join(', ')

/** The members of a fault for the operator. With `isSymbolic` its places are those of a scenario. */
export const faultMembers = (fault: PlannedFault, isSymbolic: boolean): Readonly<Record<string, unknown>> => {
  if (fault._tag === 'outage') {
    const { place, zone, hsmId } = fault
    return hsmId === undefined
      ? { fault: 'kill-az', zone: isSymbolic ? place : zone }
      : { fault: 'kill-hsm', hsm: isSymbolic ? place : hsmId }
  }
  const { call, way } = fault
  const target = call.api === 'pkcs11' ? { fault: 'call', function: call.name } : { fault: 'aws', action: call.name }
  return { ...target, ...strikesOf(call)[way], nth: call.nth }
}

const faultText = (fault: PlannedFault): string => {
  if (fault._tag === 'outage') return `${fault.hsmId === undefined ? 'zone' : 'an HSM in'} ${fault.zone} is lost`
  const call = callText(fault.call)
  const code = strikesOf(fault.call)[fault.way]?.error ?? ''
  switch (fault.way) {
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
      return `the ${fault.way} are lost before ${call}`
    case 'login':
      return `the login is lost before ${call}`
  }
}

/** `C_Sign #1 fails with CKR_DEVICE_ERROR and zone us-east-1a is lost`. */
export const planText = (plan: Plan): string => plan.map(faultText).join(' and ')
