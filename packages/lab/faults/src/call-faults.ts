import {
  callMatcher,
  type Fault,
  faultArguments,
  type FaultState,
  millisOf,
  percentOf,
  STALE_ACTIONS,
} from '@hsmlab/operator-api'
import { type CallError, type HasClock, type HasRandom, inTime, type ProgramLoss, type Strike } from '@hsmlab/ports'
import type { Staleness } from './hidden-changes.ts'
import { rngOf } from './rng.ts'

/** `pkcs11` includes the calls of `cloudhsm-cli`, because the same service receives them. */
export type Api = 'pkcs11' | 'aws'

type CallFaultOptions = Readonly<{
  error?: string
  status?: number
  rate?: string
  latency?: string
  lose?: ProgramLoss | 'credentials'
  nth?: number
  times?: number
  after?: boolean
  hang?: boolean
  stale?: string
  reads?: number
}>

/** How far a counting fault has come. */
export type FaultCount = Readonly<Pick<Rule, 'passing' | 'strikesLeft'>>

/** One fault and its counters. */
type Rule = {
  /** The arguments of the fault. */
  readonly text: string
  readonly matches: (name: string) => boolean
  readonly percent: number
  readonly latencyMillis: number
  readonly error: CallError | undefined
  readonly loss: CallFaultOptions['lose']
  readonly isAfter: boolean
  readonly hangs: boolean
  readonly stale: Pick<Staleness, 'millis' | 'reads'> | undefined
  /** True if the fault has `nth` or `times`. */
  readonly isCounting: boolean
  /** The number of matching calls that still pass before the fault first applies. */
  passing: number
  strikesLeft: number
  /** One function for each delayed or held call, which ends its wait. */
  readonly waiting: Set<() => void>
  isHealed: boolean
}

const ruleOf = (fault: Fault, pattern: string, given: CallFaultOptions): Rule => {
  const { error: code, status, rate = '100%', latency, lose, nth, times, after = false, hang = false } = given
  const message = `hsmlab chaos ${fault.fault} asked for this error. End it with: hsmlab chaos heal`
  return {
    text: faultArguments(fault),
    matches: callMatcher(pattern, nth !== undefined),
    percent: percentOf(rate),
    latencyMillis: latency === undefined ? 0 : millisOf(latency),
    error: code === undefined ? undefined : { code, message, status },
    loss: lose,
    isAfter: after,
    hangs: hang,
    stale: given.stale === undefined ? undefined : { millis: millisOf(given.stale), reads: given.reads ?? Infinity },
    isCounting: nth !== undefined || times !== undefined,
    passing: (nth ?? 1) - 1,
    strikesLeft: times ?? (nth === undefined ? Infinity : 1),
    waiting: new Set(),
    isHealed: false,
  }
}

const ruleIn = (api: Api, fault: Fault): Rule | undefined => {
  if (api === 'pkcs11') return fault.fault === 'call' ? ruleOf(fault, fault.function, fault) : undefined
  return fault.fault === 'aws' ? ruleOf(fault, fault.action, fault) : undefined
}

const heal = (rule: Rule): void => {
  rule.isHealed = true
  for (const end of rule.waiting) end()
}

/** Called when a call begins to wait in a hang, and when it is released. */
type OnHeld = (isHeld: boolean) => void

const hold = async ({ waiting }: Rule, onHeld: OnHeld): Promise<void> => {
  onHeld(true)
  await new Promise<void>((resolve) => void waiting.add(resolve))
  onHeld(false)
}

/** False for a fault that only hides changes. */
const affectsResponse = ({ error, latencyMillis, hangs, loss }: Rule): boolean =>
  error !== undefined || latencyMillis > 0 || hangs || loss !== undefined

const stalenessOf = (due: ReadonlyArray<Rule>, name: string): Staleness | undefined => {
  const rule = due.find(({ stale }) => stale !== undefined)
  if (rule?.stale === undefined || !STALE_ACTIONS.includes(name)) return undefined
  return { ...rule.stale, text: rule.text, isHealed: () => rule.isHealed }
}

type Effects = Readonly<{
  before: Strike | undefined
  after: Strike | undefined
  staleness: Staleness | undefined
  faults: ReadonlyArray<string>
}>

export interface CallFaults {
  /** A fault that was also in the previous list keeps its counters. */
  readonly set: (state: FaultState) => void
  readonly isAny: () => boolean
  /** The arguments of the faults that can still strike one of these calls. */
  readonly pending: (names: ReadonlyArray<string>) => ReadonlyArray<string>
  /** Leaves the counts of the present faults to a successor. */
  readonly leaveCounts: () => void
  /** Returns the faults that apply to a call. Calls that another service made are not counted. */
  readonly strikes: (name: string, isDirect: boolean, onHeld: OnHeld) => Effects
}

/** Decides which calls `hsmlab chaos call` and `hsmlab chaos aws` affect. `counts`: those that a predecessor has left. */
export const callFaults = (
  api: Api,
  { clock, random }: HasClock & HasRandom,
  counts = new Map<string, FaultCount>(),
  onStrike?: (faultText: string) => void,
): CallFaults => {
  const rng = rngOf(random)
  let rules: ReadonlyMap<string, Rule> = new Map()

  /** Each fault has its own counter, so that other faults cannot change which call it hits. */
  const isDue = (rule: Rule, name: string, isDirect: boolean): boolean => {
    if (rule.strikesLeft === 0 || (rule.isCounting && !isDirect) || !rule.matches(name)) return false
    if (rule.passing > 0) {
      rule.passing -= 1
      return false
    }
    if (!rng.happens(rule.percent)) return false
    rule.strikesLeft -= 1
    return true
  }

  /** Healing a counting or hanging fault releases its delayed calls. */
  const delay = async ({ latencyMillis, isCounting, hangs, waiting }: Rule): Promise<void> => {
    let end = (): void => undefined
    const healed = new Promise<void>((resolve) => (end = resolve))
    if (isCounting || hangs) waiting.add(end)
    await inTime(clock, latencyMillis, healed)
    waiting.delete(end)
  }

  /** Delays are summed up to the first fault with an error. */
  const strikeOf = (due: ReadonlyArray<Rule>, onHeld: OnHeld): Strike | undefined => {
    if (due.length === 0) return undefined
    const failing = due.findIndex(({ error }) => error !== undefined)
    const delaying = failing === -1 ? due : due.slice(0, failing + 1)
    return {
      wait: async () => {
        for (const rule of delaying) {
          if (rule.latencyMillis > 0 && !rule.isHealed) await delay(rule)
          if (rule.hangs && !rule.isHealed) await hold(rule, onHeld)
        }
      },
      hangs: delaying.some(({ hangs }) => hangs),
      losses: due.flatMap(({ loss }) => (loss === undefined || loss === 'credentials' ? [] : loss)),
      expiresCredentials: due.some(({ loss }) => loss === 'credentials'),
      error: due[failing]?.error,
    }
  }

  return {
    set: ({ faults }) => {
      const next = new Map<string, Rule>()
      for (const fault of faults) {
        const text = faultArguments(fault)
        const rule = rules.get(text) ?? ruleIn(api, fault)
        if (rule !== undefined) next.set(text, Object.assign(rule, counts.get(text)))
        counts.delete(text)
      }
      for (const [text, rule] of rules) if (!next.has(text)) heal(rule)
      rules = next
    },
    isAny: () => rules.size > 0,
    pending: (names) =>
      [...rules.values()]
        .filter(({ strikesLeft, matches }) => strikesLeft > 0 && names.some(matches))
        .map(({ text }) => text),
    leaveCounts: () => {
      for (const [text, { passing, strikesLeft }] of rules) counts.set(text, { passing, strikesLeft })
    },
    strikes: (name, isDirect, onHeld) => {
      const due = [...rules.values()].filter((rule) => isDue(rule, name, isDirect))
      const faults = due.filter((rule) => affectsResponse(rule) || STALE_ACTIONS.includes(name)).map(({ text }) => text)
      for (const text of faults) onStrike?.(text)
      const striking = due.filter(affectsResponse)
      return {
        faults,
        staleness: stalenessOf(due, name),
        before: strikeOf(
          striking.filter(({ isAfter }) => !isAfter),
          onHeld,
        ),
        after: strikeOf(
          striking.filter(({ isAfter }) => isAfter),
          onHeld,
        ),
      }
    },
  }
}
