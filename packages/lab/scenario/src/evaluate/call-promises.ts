import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { type Component, componentsNeededBy, type FaultName, printedName } from '@hsmlab/operator-api'
import { isOwnClient } from '../file/uses.ts'
import { attemptsOf, inFlight, NO_ANSWER, NO_CONNECTION, OK, type Sample, WRONG_RESULT } from '../load/samples.ts'
import { TOKEN_KEY_KINDS } from '../load/work.ts'
import type { RunEvent } from '../ports/events.ts'
import { type Disturbance, disturbancesIn, type FailureSeries, failureSeries, isCausedByStep } from './disturbances.ts'
import type { Evidence } from './evidence.ts'
import { blocked, broken, type Finding, held, notChecked } from './finding.ts'
import { clientName, listText } from './format.ts'

/** Threads share the start of their program, and the run's clock may differ from hsmlab's. */
const SLACK_MILLIS = 1000

/** These faults make calls fail on purpose. */
const OF_CALLS: ReadonlySet<FaultName | undefined> = new Set([
  'call',
  'backup',
  'throttle',
  'key-sync-delay',
  'mass-start',
  'lose-sessions',
  'lose-login',
  'lose-handles',
] as const)

/** Whether one of these components was broken. Without the operator, outages are unknown, and a remote load has no connection. */
const breaks = ({ services }: Disturbance, components: ReadonlyArray<Component>): boolean =>
  services.some((name) => [...components, 'operator'].includes(printedName(name)))

const HARMFUL_ACTION = /^(?:delete-|disconnect-|lock-out|set-password|restart)/

const LOG_UNREAD = "the operator's log of outages could not be read"

/** `other`: more was broken than P2 covers. */
const scopeOf = (causes: ReadonlyArray<Disturbance>): 'none' | 'one zone' | 'other' => {
  const zones = new Set(causes.flatMap((each) => each.zones)).size
  const isWider = causes.some((each) => OF_CALLS.has(each.fault) || breaks(each, componentsNeededBy({ isAws: false })))
  if (isWider || zones > 1) return 'other'
  return zones === 1 ? 'one zone' : 'none'
}

/** The calls that failed although no fault, outage or step explains it. */
export const unexplainedFailures = (evidence: Evidence): ReadonlyArray<Sample> => {
  const isExplained = (series: FailureSeries): boolean => {
    if (isCausedByStep(series, evidence)) return true
    if (TOKEN_KEY_KINDS.has(series.client.kind)) return scopeOf(series.causes) !== 'none'
    return series.causes.some(({ step }) => step === undefined || HARMFUL_ACTION.test(step.action ?? ''))
  }
  return failureSeries(evidence).flatMap((series) => (isExplained(series) ? [] : series.samples))
}

/** The evidence in which each attempt of a repeated call is a call. */
const byAttempt = (evidence: Evidence): Evidence => ({ ...evidence, samples: attemptsOf(evidence.samples) })

/**
 * With HSMs in three zones, a single-part operation on a token key succeeds when it is repeated, although one zone is lost. Without the two
 * rules that fail a call in flight, hsmlab repeats it itself, and the first attempt must succeed.
 */
export const p2 = (measured: Evidence): Finding => {
  const failsInFlight = (['failover', 'repeated-request'] as const).some((rule) => !measured.rulesOff.includes(rule))
  const evidence = failsInFlight ? measured : byAttempt(measured)
  const { scenario, samples, observations, outages } = evidence
  const isCovered = (scenario.load ?? []).map(({ kind }) => TOKEN_KEY_KINDS.has(kind))
  const own = samples.filter(({ client }) => isCovered[client] === true)
  const first = observations.find(({ isControllerAway }) => isControllerAway !== true)
  const zones = new Set(first?.hsms.map(({ availabilityZone }) => availabilityZone))
  if (own.length === 0) return notChecked('no client used a token key')
  if (first === undefined) return blocked('the controller did not list the HSMs')
  if (zones.size < 3) return notChecked(`it needs HSMs in three zones; this cluster had them in ${zones.size}`)
  const failed = failureSeries(evidence)
    .filter((series) => TOKEN_KEY_KINDS.has(series.client.kind) && !isCausedByStep(series, evidence))
    .flatMap((series) => (scopeOf(series.causes) === 'one zone' ? series.samples : []))
  if (failed[0] !== undefined) {
    const codes = listText([...new Set(failed.map(({ code }) => code))])
    const found = `${countText(failed.length, 'call')} failed with ${codes}, the first at ${seconds(failed[0].at)}`
    return outages === undefined ? blocked(`${found}, but ${LOG_UNREAD}`) : broken(found)
  }
  const during = disturbancesIn(evidence)
  const succeeded = own.filter(({ code }) => code === OK)
  const covered = succeeded.filter((sample) => {
    const causes = during(inFlight(sample))
    // A call proves nothing if the zone may have been back already.
    return scopeOf(causes) === 'one zone' && causes.some((each) => each.zones.length > 0 && each.isPossible !== true)
  })
  if (covered.length === 0) return notChecked('no call was made while one zone, and nothing else, was disturbed')
  const others = own.length - succeeded.length
  const outside = others === 0 ? '' : `; ${countText(others, 'call')} failed for other causes`
  const retried = covered.filter((sample) => sample.retried !== undefined).length
  const repeated = retried === 0 ? '' : `, ${retried} of them after a retry`
  return held(
    `${countText(covered.length, 'call')} with token keys succeeded while one zone was disturbed${repeated}${outside}`,
  )
}

/** `NoAnswer` is the code of the KMS client for a request without a response. */
const hasNoConnection = ({ code }: Sample): boolean => code === NO_CONNECTION || code === 'NoAnswer'

/** The fault `aws` reaches only the KMS client, and the fault `call` only the others. */
const isInjected = ({ client, causes }: FailureSeries): boolean =>
  causes.some(({ fault }) => fault === (client.kind === 'encrypt-kms' ? 'aws' : 'call'))

const hasNoReceiver = ({ client, causes }: FailureSeries): boolean => {
  const [receiver] = componentsNeededBy({ isAws: client.kind === 'encrypt-kms' })
  return causes.some((each) => breaks(each, [receiver]))
}

/** Every call gets a return code, also with bad input and during faults. Nothing crashes or hangs. */
export const p7 = (measured: Evidence): Finding => {
  const evidence = byAttempt(measured)
  const { scenario, calls, outages, pidBefore, pidAfter } = evidence
  const isCovered = (scenario.load ?? []).map((client) => !isOwnClient(client) && client.kind !== 'write-rows')
  const samples = evidence.samples.filter(({ client }) => isCovered[client] === true)
  const during = disturbancesIn(evidence)
  // The receiver may also be lost in the middle of a series.
  const unexcused = failureSeries(evidence)
    .filter((series) => !isInjected(series) && !hasNoReceiver(series))
    .flatMap((series) =>
      series.samples.filter((sample, i) => {
        const { from } = inFlight(series.samples[i - 1] ?? sample)
        const later = { ...series, causes: during({ ...inFlight(sample), from }) }
        return isCovered[sample.client] === true && !isInjected(later) && !hasNoReceiver(later)
      }),
    )
  // A program that the cluster does not admit gets this code on AWS too, and hsmlab then has a reason.
  const refusals = calls.filter(({ name, reason }) => name === 'C_Initialize' && reason !== undefined)
  const isRefusedStart = (sample: Sample): boolean => {
    const { from, to } = inFlight(sample)
    return refusals.some(({ at }) => evidence.unrecorded > 0 || (at >= from - SLACK_MILLIS && at <= to + SLACK_MILLIS))
  }
  const unanswered = unexcused.filter(({ code }) => code === NO_ANSWER).length
  const nameless = unexcused.filter((sample) => sample.code === 'CKR_GENERAL_ERROR' && !isRefusedStart(sample)).length
  if (unanswered + nameless > 0) {
    const found =
      unanswered > 0
        ? `${countText(unanswered, 'call')} got no answer`
        : `${countText(nameless, 'call')} got CKR_GENERAL_ERROR, which gives no reason`
    return outages === undefined ? blocked(`${found}, but ${LOG_UNREAD}`) : broken(found)
  }
  if (pidAfter !== pidBefore)
    return blocked(`the operator ${pidAfter === undefined ? 'does not answer' : 'was restarted'}`)
  const lost = unexcused.filter(hasNoConnection).length
  if (lost > 0) return blocked(`${countText(lost, 'call')} had no connection, and no recorded outage explains that`)
  const answered = samples.filter((sample) => !hasNoConnection(sample) && sample.code !== NO_ANSWER).length
  if (answered === 0) return notChecked(`no client of hsmlab's own reached a service`)
  const away = samples.length - answered
  const rest =
    away === 0 ? '' : `; ${countText(away, 'call')} got none during a fault or outage of the receiving service`
  return held(`${countText(answered, 'call')} got a return code${rest}`)
}

/** One problem for each client that got a wrong result. No fault excuses that, but a search is right not to find a deleted key. */
export const wrongResults = (evidence: Evidence): ReadonlyArray<RunEvent> => {
  const all = failureSeries(evidence).filter(
    (series) => series.client.kind !== 'find' || !isCausedByStep(series, evidence),
  )
  return (evidence.scenario.load ?? []).flatMap((client): ReadonlyArray<RunEvent> => {
    const samples = all.flatMap((series) => (series.client === client ? series.samples : []))
    const [first, ...more] = samples.filter(({ code }) => code === WRONG_RESULT)
    if (first === undefined) return []
    const text = `${countText(more.length + 1, 'call')} of ${clientName(client.name)} succeeded with a wrong result`
    return [{ at: first.at + first.millis, kind: 'problem', text, isUnexpected: true }]
  })
}
