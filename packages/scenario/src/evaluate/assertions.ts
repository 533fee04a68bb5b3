import { countText } from '@hsmlab/event-sourcing'
import { seconds } from '@hsmlab/html-report'
import type { Assertion, ParamsOf } from '../file/assertions.ts'
import { type Inventory, RESOURCE_KINDS, RESOURCES } from '../file/resources.ts'
import { OK, type Sample } from '../load/samples.ts'
import { evaluateFires, evaluateQuiet } from './alarms.ts'
import type { Evidence } from './evidence.ts'
import { clientName, errorsText, exactPercent, missedText, percent, timesText, unitOf } from './format.ts'
import { errorCounts, inWindow, latencies, longestPause, missedIn, successRate, type Window } from './statistics.ts'

/** The description of an assertion, whether it holds, and the measured value. */
export type AssertionResult = Readonly<{ text: string; holds: boolean; found: string }>

type SampleSelection = Readonly<{ of?: string; from?: number; to?: number }>

const windowOf = ({ from = 0, to }: SampleSelection, { endedAt }: Evidence): Window => ({ from, to: to ?? endedAt })

const ofClient = <A extends Readonly<{ client: number }>>(
  all: ReadonlyArray<A>,
  { of }: SampleSelection,
  { scenario }: Evidence,
): ReadonlyArray<A> => {
  const index = (scenario.load ?? []).findIndex((client) => client.name === of)
  return of === undefined ? all : all.filter(({ client }) => client === index)
}

const select = (params: SampleSelection, evidence: Evidence): ReadonlyArray<Sample> =>
  inWindow(ofClient(evidence.samples, params, evidence), windowOf(params, evidence))

const clientsText = ({ of, from, to }: SampleSelection): string => {
  const client = of === undefined ? 'all clients' : clientName(of)
  if (from === undefined && to === undefined) return client
  return `${client} from ${seconds(from ?? 0)} to ${to === undefined ? 'the end' : seconds(to)}`
}

const codesText = (samples: ReadonlyArray<Sample>): string => {
  const errors = errorsText(errorCounts(samples))
  return errors === '' ? 'no errors' : `errors: ${errors}`
}

const evaluateSuccessRate = (params: ParamsOf<'successRate'>, evidence: Evidence): AssertionResult => {
  const samples = select(params, evidence)
  const missed = missedIn(ofClient(evidence.missed, params, evidence), windowOf(params, evidence))
  const rate = successRate(samples, missed.whileFailing)
  const unit = unitOf(evidence.scenario.load?.find(({ name }) => name === params.of)?.kind)
  const counts = `${samples.filter(({ code }) => code === OK).length} of ${countText(samples.length + missed.whileFailing, unit)}`
  const found =
    rate === undefined
      ? `no ${unit}s`
      : `${counts} succeeded (${percent(rate)}); ${codesText(samples)}${missedText(missed)}`
  const share = params.atLeast === 1 ? 'all' : `at least ${exactPercent(params.atLeast)} of the`
  const text = `${share} ${unit}s of ${clientsText(params)} succeed`
  return { text, holds: rate !== undefined && rate >= params.atLeast, found }
}

const evaluateLongestPause = (params: ParamsOf<'longestPause'>, evidence: Evidence): AssertionResult => {
  const samples = select(params, evidence)
  const millis = longestPause(samples, windowOf(params, evidence).to)
  const text = `no pause of ${clientsText(params)} is longer than ${seconds(params.atMost)}`
  return { text, holds: samples.length > 0 && millis <= params.atMost, found: `the longest was ${seconds(millis)}` }
}

const evaluateSlowestCall = (params: ParamsOf<'slowestCall'>, evidence: Evidence): AssertionResult => {
  const max = latencies(select(params, evidence))?.max
  const text = `no call of ${clientsText(params)} takes longer than ${seconds(params.atMost)}`
  const found = max === undefined ? 'no calls' : `the slowest took ${seconds(max)}`
  return { text, holds: max !== undefined && max <= params.atMost, found }
}

const evaluateErrors = (params: ParamsOf<'errors'>, evidence: Evidence): AssertionResult => {
  const samples = select(params, evidence)
  const counts = errorCounts(samples)
  const all = Object.values(counts).reduce((sum, count) => sum + count, 0)
  const { only, atLeast = 0 } = params
  const parts = [
    ...(only === undefined ? [] : [only.length === 0 ? 'do not fail' : `fail only with ${only.join(', ')}`]),
    ...(atLeast === 0 ? [] : [`fail at least ${timesText(atLeast)}`]),
  ]
  const isNamed = only === undefined || Object.keys(counts).every((code) => only.includes(code))
  const text = `calls of ${clientsText(params)} ${parts.join(', and ')}`
  return { text, holds: samples.length > 0 && isNamed && all >= atLeast, found: codesText(samples) }
}

const members = ({ contents }: Evidence) => contents.filter(({ isMember }) => isMember)

const evaluateKey = (key: string, on: 'all' | 'none' | number, evidence: Evidence): AssertionResult => {
  const label = evidence.labelOf(key)
  const all = members(evidence)
  const holders = all.filter(({ keys }) => keys.some((each) => each.label === label)).length
  const lost = evidence.ledger.keys.get(label) === 'made' ? 'no HSM has it: the key is lost' : 'no HSM has it'
  const found = holders === 0 ? lost : `${holders} of ${all.length} HSMs have it`
  if (on === 'all') return { text: `key ${key} is on all HSMs`, holds: holders === all.length && holders > 0, found }
  if (on === 'none') return { text: `key ${key} is on no HSM`, holds: holders === 0, found }
  return { text: `key ${key} is on at least ${on} HSMs`, holds: holders >= on, found }
}

const evaluateUser = (
  user: string,
  is: 'everywhere' | 'inconsistent' | 'nowhere',
  evidence: Evidence,
): AssertionResult => {
  const all = members(evidence)
  const holders = all.filter(({ users }) => users.includes(user)).length
  const state = holders === 0 ? 'nowhere' : holders === all.length ? 'everywhere' : 'inconsistent'
  const found = `${state}: ${holders} of ${all.length} HSMs know the user`
  return { text: `user ${user} is ${is}`, holds: state === is, found }
}

const evaluateLeftovers = (limits: Partial<Inventory>, { inventory }: Evidence): AssertionResult => {
  const kinds = RESOURCE_KINDS.filter((kind) => limits[kind] !== undefined)
  const listed = (counts: Partial<Inventory> = {}): string =>
    kinds.map((kind) => `${counts[kind] ?? 0} ${RESOURCES[kind]}`).join(', ')
  const holds = inventory !== undefined && kinds.every((kind) => inventory[kind] <= (limits[kind] ?? 0))
  return { text: `the run leaves at most ${listed(limits)}`, holds, found: listed(inventory) }
}

const evaluateHsms = ({ active }: ParamsOf<'hsms'>, { observations }: Evidence): AssertionResult => {
  const found = (observations.at(-1)?.hsms ?? []).filter(({ state, answers }) => state === 'ACTIVE' && answers).length
  return { text: `${active} HSMs are ACTIVE`, holds: found === active, found: `ACTIVE and responding: ${found}` }
}

const evaluateConvergence = ({ within }: ParamsOf<'converges'>, { convergedMillis }: Evidence): AssertionResult => ({
  text: `all HSMs hold the same keys within ${seconds(within)} after all faults are healed`,
  holds: convergedMillis !== undefined && convergedMillis <= within,
  found: convergedMillis === undefined ? 'they did not' : `after ${seconds(convergedMillis)}`,
})

export const evaluateAssertion = (assertion: Assertion, evidence: Evidence): AssertionResult => {
  switch (assertion._tag) {
    case 'successRate':
      return evaluateSuccessRate(assertion.params, evidence)
    case 'longestPause':
      return evaluateLongestPause(assertion.params, evidence)
    case 'slowestCall':
      return evaluateSlowestCall(assertion.params, evidence)
    case 'errors':
      return evaluateErrors(assertion.params, evidence)
    case 'key':
      return evaluateKey(assertion.params.key, assertion.params.on, evidence)
    case 'user':
      return evaluateUser(assertion.params.user, assertion.params.is, evidence)
    case 'hsms':
      return evaluateHsms(assertion.params, evidence)
    case 'leaves':
      return evaluateLeftovers(assertion.params, evidence)
    case 'alarmFires':
      return evaluateFires(evidence.scenario, assertion.params, evidence.alarms)
    case 'alarmQuiet':
      return evaluateQuiet(evidence.scenario, assertion.params, evidence.alarms)
    case 'audit':
      return { text: 'the audit log is complete', ...evidence.audit }
    case 'replay':
      return { text: 'replay gives the live state', ...evidence.replay }
    case 'converges':
      return evaluateConvergence(assertion.params, evidence)
  }
}
