import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import type { Assertion, ParamsOf } from '../file/assertions.ts'
import { type Inventory, RESOURCE_KINDS, RESOURCES } from '../file/resources.ts'
import { isOwnClient, stopsEarly } from '../file/uses.ts'
import type { CheckResult } from '../ports/instance.ts'
import { evaluateFires, evaluateQuiet } from './alarms.ts'
import {
  evaluateErrors,
  evaluateLongestPause,
  evaluateP99,
  evaluateSlowestCall,
  evaluateSuccessRate,
} from './call-assertions.ts'
import type { Evidence } from './evidence.ts'
import { clientName, codeText } from './format.ts'
import { outsideCause } from './promises.ts'

/** The description of an assertion, whether it holds, and the measured value. An unchecked assertion does not hold. */
export type AssertionResult = CheckResult & Readonly<{ text: string }>

const unchecked = (text: string, found: string): AssertionResult => ({ text, holds: false, isUnchecked: true, found })

const members = ({ contents }: Evidence) => contents.filter(({ isMember }) => isMember)

const evaluateKey = (key: string, on: 'all' | 'none' | number, evidence: Evidence): AssertionResult => {
  const label = evidence.labelOf(key)
  const all = members(evidence)
  const holders = all.filter(({ keys }) => keys.some((each) => each.label === label)).length
  const lost = evidence.ledger.keys.get(label) === 'made' ? 'no HSM has it: the key is lost' : 'no HSM has it'
  const found = holders === 0 ? lost : `it is on ${holders} of ${countText(all.length, 'HSM')}`
  const isEnough = typeof on === 'number' && holders >= on
  const text = `key ${key} is on ${typeof on === 'number' ? `at least ${countText(on, 'HSM')}` : { all: 'all HSMs', none: 'no HSM' }[on]}`
  if (evidence.unread !== undefined && !isEnough) return unchecked(text, evidence.unread)
  return {
    text,
    holds: on === 'none' ? holders === 0 : isEnough || (on === 'all' && holders > 0 && holders === all.length),
    found,
  }
}

const evaluateUser = (
  user: string,
  is: 'everywhere' | 'inconsistent' | 'nowhere',
  evidence: Evidence,
): AssertionResult => {
  const all = members(evidence)
  const holders = all.filter(({ users }) => users.includes(user)).length
  const state = holders === 0 ? 'nowhere' : holders === all.length ? 'everywhere' : 'inconsistent'
  const found = `${state}: the user is on ${holders} of ${countText(all.length, 'HSM')}`
  const text = `user ${user} is ${is}`
  return evidence.unread === undefined ? { text, holds: state === is, found } : unchecked(text, evidence.unread)
}

const evaluateLeftovers = (limits: Partial<Inventory>, { inventory, unread }: Evidence): AssertionResult => {
  const kinds = RESOURCE_KINDS.filter((kind) => limits[kind] !== undefined)
  const listed = (counts: Partial<Inventory> = {}): string =>
    kinds.map((kind) => `${counts[kind] ?? 0} ${RESOURCES[kind]}`).join(', ')
  const text = `the run leaves at most ${listed(limits)}`
  if (inventory === undefined) return unchecked(text, unread ?? 'not all logs could be read')
  return { text, holds: kinds.every((kind) => inventory[kind] <= (limits[kind] ?? 0)), found: listed(inventory) }
}

const evaluateHsms = ({ active }: ParamsOf<'hsms'>, { observations, pidAfter }: Evidence): AssertionResult => {
  const [text, last] = [`${countText(active, 'HSM')} ${active === 1 ? 'is' : 'are'} ACTIVE`, observations.at(-1)]
  if (last === undefined || pidAfter === undefined) return unchecked(text, 'the operator does not answer')
  if (last.isControllerAway === true) return unchecked(text, 'the controller does not answer')
  const found = last.hsms.filter(({ state, answers }) => state === 'ACTIVE' && answers).length
  return { text, holds: found === active, found: `ACTIVE and responding: ${found}` }
}

const evaluateConvergence = ({ within }: ParamsOf<'converges'>, evidence: Evidence): AssertionResult => {
  const [{ convergedMillis }, cause] = [evidence, outsideCause(evidence)]
  const text = `all HSMs hold the same keys within ${seconds(within)} after all faults are healed`
  if (convergedMillis === undefined && cause !== undefined) return unchecked(text, cause)
  return {
    text,
    holds: convergedMillis !== undefined && convergedMillis <= within,
    found: convergedMillis === undefined ? 'they did not' : `after ${seconds(convergedMillis)}`,
  }
}

const evaluateRecovery = ({ within }: ParamsOf<'recovers'>, { recovery, scenario }: Evidence): AssertionResult => {
  const { load = [] } = scenario
  const stopped = load.filter((client) => stopsEarly(client, scenario)).map(({ name }) => clientName(name))
  const ofStopped = stopped.length === load.length ? 'service' : 'service and running client'
  const untried = stopped.length === 0 ? '' : ` (not tried, because of an earlier stop: ${stopped.join(', ')})`
  const text = `every ${stopped.length === 0 ? 'client and service' : ofStopped} works within ${seconds(within)} after all faults are healed${untried}`
  if (recovery === undefined) return unchecked(text, 'the run was interrupted')
  const { millis, clients, causes } = recovery
  const down = [...clients.map(({ name, code }) => `${clientName(name)} still fails with ${codeText(code)}`), ...causes]
  if (down.length > 0) return { text, holds: false, found: down.join('; ') }
  return { text, holds: millis <= within, found: `after ${seconds(millis)}` }
}

/** Whether an assertion says which failures of a client are acceptable. */
const allowsFailures = ({ _tag, params }: Assertion, client: string): boolean => {
  if (_tag === 'recovers') return true
  const isAboutFailures = _tag === 'successRate' || (_tag === 'errors' && (params.only ?? params.atLeast) !== undefined)
  return isAboutFailures && (params.of ?? client) === client
}

/** The scenario's assertions. Every run and request of the user's program must succeed, unless one of them allows failures. */
export const assertionsOf = ({
  scenario: { load = [], assertions = [] },
  samples,
}: Evidence): ReadonlyArray<Assertion> => [
  ...load.flatMap((client, index): ReadonlyArray<Assertion> => {
    const isImplied =
      isOwnClient(client) &&
      !assertions.some((each) => allowsFailures(each, client.name)) &&
      // A client without any call makes the run inconclusive.
      samples.some((sample) => sample.client === index)
    return isImplied ? [{ _tag: 'successRate', params: { of: client.name, atLeast: 1 } }] : []
  }),
  ...assertions,
]

export const evaluateAssertion = (assertion: Assertion, evidence: Evidence): AssertionResult => {
  switch (assertion._tag) {
    case 'successRate':
      return evaluateSuccessRate(assertion.params, evidence)
    case 'longestPause':
      return evaluateLongestPause(assertion.params, evidence)
    case 'slowestCall':
      return evaluateSlowestCall(assertion.params, evidence)
    case 'p99':
      return evaluateP99(assertion.params, evidence)
    case 'recovers':
      return evaluateRecovery(assertion.params, evidence)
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
      return { text: "the HSMs' audit logs are complete", ...evidence.audit }
    case 'replay':
      return { text: 'replay gives the live state', ...evidence.replay }
    case 'converges':
      return evaluateConvergence(assertion.params, evidence)
  }
}
