import { countText } from '@hsmlab/event-sourcing'
import { seconds } from '@hsmlab/html-report'
import type { Fault, FaultName } from '@hsmlab/protocol/local'
import { AGREEMENT_MILLIS_MAX } from '../file/scenario.ts'
import { isOwnClient } from '../file/uses.ts'
import { NO_ANSWER, OK } from '../load/samples.ts'
import { TOKEN_KEY_KINDS } from '../load/work.ts'
import type { Evidence } from './evidence.ts'

/** A promise of hsmlab, and whether this run kept it. */
export type PromiseResult = Readonly<{
  id: 'P1' | 'P2' | 'P3' | 'P4' | 'P5' | 'P6' | 'P7' | 'P8'
  text: string
  verdict: 'held' | 'broken' | 'not checked'
  found: string
}>
type Finding = Pick<PromiseResult, 'verdict' | 'found'>

const LISTED_NAMES_MAX = 5

const held = (found: string): Finding => ({ verdict: 'held', found })
const broken = (found: string): Finding => ({ verdict: 'broken', found })
const notChecked = (found: string): Finding => ({ verdict: 'not checked', found })

const listText = (names: ReadonlyArray<string>): string =>
  names.length <= LISTED_NAMES_MAX
    ? names.join(', ')
    : `${names.slice(0, LISTED_NAMES_MAX).join(', ')} and ${names.length - LISTED_NAMES_MAX} more`

const withState = (facts: ReadonlyMap<string, string>, state: string): ReadonlyArray<string> =>
  [...facts].filter(([, each]) => each === state).map(([name]) => name)

const labelsOnHsms = ({ contents }: Evidence): ReadonlySet<string> =>
  new Set(contents.filter(({ isMember }) => isMember).flatMap(({ keys }) => keys.map(({ label }) => label)))

/** Faults that destroy the storage of an HSM. P1 covers only kills and power loss. */
const DESTRUCTIVE: ReadonlyArray<FaultName> = ['tamper', 'lose-storage', 'roll-back', 'flip-bit', 'torn-write']

/** An acknowledged change survives kill -9 of any process, and power loss of all of them. */
const p1 = (evidence: Evidence): Finding => {
  const { ledger, scenario, spans, contents } = evidence
  const created = withState(ledger.keys, 'made')
  const users = withState(ledger.users, 'made')
  if (created.length + users.length === 0) return notChecked('this run created no keys and no users')
  const there = labelsOnHsms(evidence)
  const known = new Set(contents.filter(({ isMember }) => isMember).flatMap((hsm) => hsm.users))
  const lost = [...created.filter((label) => !there.has(label)), ...users.filter((user) => !known.has(user))]
  const acknowledged = `${countText(created.length, 'key')} and ${countText(users.length, 'user')} were acknowledged`
  if (lost.length === 0) return held(`${acknowledged}, and all still exist`)
  const found = `${acknowledged}; lost: ${listText(lost)}`
  const destroyed = spans.filter(({ fault }) => DESTRUCTIVE.includes(fault.fault)).map(({ text }) => text)
  const alone = scenario.setup?.availabilityCheck === 'off'
  if (destroyed.length > 0 && alone) {
    return notChecked(
      `${found}. This is not promised: one HSM was enough to acknowledge them, and its storage was destroyed (${listText(destroyed)})`,
    )
  }
  return broken(found)
}

/** Zones with a fault or with an HSM that did not answer, between `from` and `to`. */
const disturbedZones = ({ spans, observations }: Evidence, from: number, to: number): ReadonlySet<string> => {
  const zones = new Set(
    spans.filter((span) => span.from <= to && (span.to ?? Infinity) >= from).flatMap((span) => span.zones),
  )
  for (const { at, hsms } of observations) {
    if (at < from || at > to) continue
    for (const { availabilityZone, answers } of hsms) if (!answers) zones.add(availabilityZone)
  }
  return zones
}

/** Whether a fault can disturb HSMs in all zones. The NATS server of one zone, such as `nats-us-east-1a`, cannot. */
const isForAllZones = (fault: Fault): boolean => {
  if (fault.fault === 'feed-down' || fault.fault === 'lose-feed') return true
  if ('service' in fault) return !fault.service.startsWith('nats-')
  return Object.values(fault).flat().includes('proxy')
}

const OF_CALLS: ReadonlyArray<FaultName> = [
  'call',
  'backup',
  'throttle',
  'key-sync-delay',
  'lose-sessions',
  'lose-login',
  'lose-handles',
]

/**
 * A disturbance that ended up to this long before a call still counts, because a returning HSM first syncs its keys.
 */
const RECOVERY_MILLIS = 3000

/** With HSMs in three zones, single-part operations on token keys do not fail when one zone is lost. */
const p2 = (evidence: Evidence): Finding => {
  const { scenario, samples, observations, spans } = evidence
  const kinds = (scenario.load ?? []).map(({ kind }) => TOKEN_KEY_KINDS.has(kind))
  const own = samples.filter(({ client }) => kinds[client] === true)
  const zones = new Set((observations[0]?.hsms ?? []).map(({ availabilityZone }) => availabilityZone))
  if (zones.size < 3) return notChecked(`it needs HSMs in three zones; this cluster had them in ${zones.size}`)
  if (own.length === 0) return notChecked('no client used a token key')
  if (evidence.isStrict) return notChecked('in a strict run, calls under way on a lost HSM fail, as on AWS')
  if (spans.some(({ fault }) => OF_CALLS.includes(fault.fault))) return notChecked('calls were made to fail on purpose')
  if (spans.some(({ fault }) => isForAllZones(fault))) return notChecked('more than one zone was disturbed')
  const failures = own.filter(({ code }) => code !== OK)
  const counted = failures.filter(
    ({ at, millis }) => disturbedZones(evidence, at - RECOVERY_MILLIS, at + millis).size <= 1,
  )
  if (counted.length === 0) {
    const outside =
      failures.length === 0 ? '' : `; ${countText(failures.length, 'call')} failed while two zones were disturbed`
    return held(`${countText(own.length, 'call')} with token keys${outside}`)
  }
  const [first] = counted
  const codes = [...new Set(counted.map(({ code }) => code))]
  return broken(
    `${countText(counted.length, 'call')} failed with ${listText(codes)}, the first at ${seconds(first?.at ?? 0)}`,
  )
}

/** Within the scenario's `convergence` after all faults are healed, all HSMs hold the same keys. A deleted key never comes back. */
const p3 = (evidence: Evidence): Finding => {
  const { scenario, convergedMillis, ledger } = evidence
  const there = labelsOnHsms(evidence)
  const back = withState(ledger.keys, 'deleted').filter((label) => there.has(label))
  if (back.length > 0) return broken(`deleted keys came back: ${listText(back)}`)
  const { convergence: limit = AGREEMENT_MILLIS_MAX } = scenario
  if (limit === 'none') return notChecked('the scenario has convergence: none')
  if (convergedMillis === undefined && evidence.isInterrupted === true) return notChecked('the run was interrupted')
  if (convergedMillis === undefined) return broken(`the HSMs did not hold the same keys within ${seconds(limit)}`)
  const found = `all HSMs held the same keys ${seconds(convergedMillis)} after all faults were healed`
  return convergedMillis <= limit ? held(found) : broken(`${found}; at most ${seconds(limit)} is allowed`)
}

/** Every call gets a return code, also with bad input and during faults. Nothing crashes or hangs. */
const p7 = ({ scenario, samples: all, calls, spans, pidBefore, pidAfter }: Evidence): Finding => {
  const isOwn = (scenario.load ?? []).map(isOwnClient)
  const samples = all.filter(({ client }) => isOwn[client] !== true)
  const isAskedFor = spans.some(({ fault }) => fault.fault === 'call')
  const unanswered = samples.filter(({ code }) => code === NO_ANSWER).length
  // A program that the cluster does not admit gets this code on AWS too, and hsmlab then has a reason.
  const isStartRefused = calls.some(({ name, reason }) => name === 'C_Initialize' && reason !== undefined)
  const nameless = isStartRefused ? 0 : samples.filter(({ code }) => code === 'CKR_GENERAL_ERROR').length
  if (pidBefore !== pidAfter) return broken('the instance ended during the run')
  if (isAskedFor) return notChecked('calls were made to fail on purpose')
  if (unanswered > 0) return broken(`${countText(unanswered, 'call')} got no answer`)
  if (nameless > 0) return broken(`${countText(nameless, 'call')} got CKR_GENERAL_ERROR, which gives no reason`)
  return samples.length === 0
    ? notChecked(`no client of hsmlab's own made a call`)
    : held(`${countText(samples.length, 'call')}, each answered with a return code`)
}

/** Checks all promises against one run. */
export const evaluatePromises = (evidence: Evidence): ReadonlyArray<PromiseResult> => {
  const { replay, audit, files, passwords } = evidence
  const verified = ({ holds, found }: Readonly<{ holds: boolean; found: string }>): Finding =>
    holds ? held(found) : broken(found)
  const searched = files === undefined ? notChecked("this run cannot read the instance's files") : verified(files)
  return [
    {
      id: 'P1',
      text: 'An acknowledged change survives the kill of any process, and power loss of all',
      ...p1(evidence),
    },
    { id: 'P2', text: 'Token keys stay usable when one of three zones is lost', ...p2(evidence) },
    {
      id: 'P3',
      text: 'After all faults are healed, all HSMs hold the same keys; deleted keys stay deleted',
      ...p3(evidence),
    },
    { id: 'P4', text: 'Replay gives the live state, byte for byte', ...verified(replay) },
    {
      id: 'P5',
      text: 'No secret in the clear outside the HSM',
      ...(passwords === 0 ? notChecked('this run created no password to search for') : searched),
    },
    { id: 'P6', text: 'The audit log is complete; every alteration is found', ...verified(audit) },
    {
      id: 'P7',
      text: 'Every call gets a return code that names the reason; nothing crashes or hangs',
      ...p7(evidence),
    },
    { id: 'P8', text: 'Same seed, same history', ...notChecked('only simulations can check it: hsmlab simulate') },
  ]
}
