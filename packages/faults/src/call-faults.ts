import { type CallError, type HasClock, type HasRandom, inTime, type ProgramLoss, type Strike } from '@hsmlab/ports'
import { type Fault, type FaultState, faultArguments, millisOf, namesAction, percentOf } from '@hsmlab/protocol/local'
import { diceOf } from './dice.ts'

export type Api = 'pkcs11' | 'aws'

type Given = Readonly<{
  error?: string
  status?: number
  rate?: string
  latency?: string
  lose?: ProgramLoss
  nth?: number
  times?: number
  after?: boolean
}>

/** One fault, and how far it has counted. */
type Rule = {
  readonly pattern: string
  readonly percent: number
  readonly latencyMillis: number
  readonly error: CallError | undefined
  readonly loss: ProgramLoss | undefined
  readonly isAfter: boolean
  /** It has `nth` or `times`. */
  readonly isCounting: boolean
  /** The matching calls that still pass before the first strike. */
  passing: number
  strikesLeft: number
  /** Each ends the delay of one struck call. */
  readonly waiting: Set<() => void>
}

const ruleOf = ({ fault }: Fault, pattern: string, given: Given): Rule => {
  const { error: code, status, rate = '100%', latency, lose, nth, times, after = false } = given
  const message = `hsmlab chaos ${fault} asked for this error. End it with: hsmlab chaos heal`
  return {
    pattern,
    percent: percentOf(rate),
    latencyMillis: latency === undefined ? 0 : millisOf(latency),
    error: code === undefined ? undefined : { code, message, status },
    loss: lose,
    isAfter: after,
    isCounting: nth !== undefined || times !== undefined,
    passing: (nth ?? 1) - 1,
    strikesLeft: times ?? (nth === undefined ? Infinity : 1),
    waiting: new Set(),
  }
}

const ruleIn = (api: Api, fault: Fault): Rule | undefined => {
  if (api === 'pkcs11') return fault.fault === 'call' ? ruleOf(fault, fault.function, fault) : undefined
  if (fault.fault === 'aws') return ruleOf(fault, fault.action, fault)
  if (fault.fault !== 'aws-error') return undefined
  const { action, code, percent = 100, status = 400 } = fault
  return ruleOf(fault, action, { error: code, status, rate: `${percent}%` })
}

export interface CallFaults {
  /** A fault that was in the last list too keeps its count. */
  readonly set: (state: FaultState) => void
  readonly isAny: () => boolean
  /** Counts the call, unless a service has made it. */
  readonly strikes: (name: string, isDirect: boolean) => Readonly<Record<'before' | 'after', Strike | undefined>>
}

/** Decides which calls `hsmlab chaos call` or `hsmlab chaos aws` strikes. */
export const callFaults = (api: Api, { clock, random }: HasClock & HasRandom): CallFaults => {
  const dice = diceOf(random)
  let rules: ReadonlyMap<string, Rule> = new Map()

  /** Each fault counts for itself, so that no other one moves its address. */
  const isDue = (rule: Rule, name: string, isDirect: boolean): boolean => {
    if (rule.strikesLeft === 0 || (rule.isCounting && !isDirect) || !namesAction(rule.pattern, name)) return false
    if (rule.passing > 0) {
      rule.passing -= 1
      return false
    }
    if (!dice.happens(rule.percent)) return false
    rule.strikesLeft -= 1
    return true
  }

  /** Healing a fault that counts calls lets its calls go on, so that the product need not wait for them to stop. */
  const delay = async ({ latencyMillis, isCounting, waiting }: Rule): Promise<void> => {
    let end = (): void => undefined
    const healed = new Promise<void>((resolve) => (end = resolve))
    if (isCounting) waiting.add(end)
    await inTime(clock, latencyMillis, healed)
    waiting.delete(end)
  }

  /** Delays add up as far as the first error. */
  const strikeOf = (due: ReadonlyArray<Rule>): Strike | undefined => {
    if (due.length === 0) return undefined
    const failing = due.findIndex(({ error }) => error !== undefined)
    const delaying = failing === -1 ? due : due.slice(0, failing + 1)
    return {
      wait: async () => {
        for (const rule of delaying) if (rule.latencyMillis > 0) await delay(rule)
      },
      losses: due.flatMap(({ loss }) => loss ?? []),
      error: due[failing]?.error,
    }
  }

  return {
    set: ({ faults }) => {
      const next = new Map<string, Rule>()
      for (const fault of faults) {
        const text = faultArguments(fault)
        const rule = rules.get(text) ?? ruleIn(api, fault)
        if (rule !== undefined) next.set(text, rule)
      }
      for (const [text, { waiting }] of rules) if (!next.has(text)) for (const end of waiting) end()
      rules = next
    },
    isAny: () => rules.size > 0,
    strikes: (name, isDirect) => {
      const due = [...rules.values()].filter((rule) => isDue(rule, name, isDirect))
      return {
        before: strikeOf(due.filter(({ isAfter }) => !isAfter)),
        after: strikeOf(due.filter(({ isAfter }) => isAfter)),
      }
    },
  }
}
