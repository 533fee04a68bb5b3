/**
 * The one rule that gives a run its verdict.
 *
 * "Nothing failed" is not enough for a pass: a fault that hit no call, or a client that never worked, fails no assertion either. Such a
 * run is inconclusive. The exit code, the text, the page and the JUnit file all show the verdict of `verdictOf`, and derive none of their own.
 *
 * A verdict does not depend on the machine's speed, so a failure is explained by any fault since its thread last succeeded. A failure
 * without a known cause is only a warning, because an outage can be too short for the operator to see. An unchecked assertion fails,
 * because the user asked for it.
 */

import { countText } from '@hsmlab/base'
import { type Fault, faultKind, namesAction } from '@hsmlab/operator-api'
import { assertsAlarms } from '../file/alarms.ts'
import { isAboutCalls } from '../file/assertions.ts'
import type { Scenario } from '../file/scenario.ts'
import { hasBackgroundLoad, stopsEarly } from '../file/uses.ts'
import { OK, type Sample } from '../load/samples.ts'
import type { InjectedFault } from '../ports/events.ts'
import { clientsText } from './call-assertions.ts'
import { unexplainedFailures } from './call-promises.ts'
import { type CallSelection, type ClientCalls, clientCalls } from './client-calls.ts'
import { unhitClientsText } from './client-hits.ts'
import type { Evidence, SeenCall } from './evidence.ts'
import { clientName, listText, unitOf } from './format.ts'
import { type Hits, SLACK_MILLIS } from './hits.ts'
import type { PromiseResult } from './promises.ts'
import { recordingLoss } from './recording-loss.ts'

/** `inconclusive`: nothing failed, but the run did not check all that the scenario describes. `interrupted`: the run was stopped early. */
export type Verdict = 'passed' | 'failed' | 'inconclusive' | 'interrupted'

export type RunVerdict = Readonly<{
  verdict: Verdict
  /** Given if the run is inconclusive: the reasons. */
  unchecked?: ReadonlyArray<string>
  /** What the user should look at, although nothing failed. It does not change the verdict. */
  warning?: string
}>

/** The results of a run. `hasFailed`: an assertion, a step or an incident has failed. */
export type RunResults = Readonly<{
  isInterrupted: boolean
  hasFailed: boolean
  promises: ReadonlyArray<PromiseResult>
  hits: Hits | undefined
  /** Why an incident has not reached the user's program. */
  notHit: string | undefined
}>

const endOf = ({ at, millis }: Pick<Sample, 'at' | 'millis'>): number => at + millis

/** The last call of each thread. */
const lastCalls = (samples: ReadonlyArray<Sample>): ReadonlyArray<Sample> => [
  ...new Map(samples.map((sample) => [sample.thread, sample])).values(),
]

const deadClientText = ({ client, samples }: ClientCalls, { recovery, scenario }: Evidence): ReadonlyArray<string> => {
  const [name, unit] = [clientName(client.name), unitOf(client.kind)]
  if (samples.length === 0) return [`${name} never worked: it made no ${unit}`]
  if (!samples.some(({ code }) => code === OK)) return [`${name} never worked: every ${unit} failed`]
  // The assertion `recovers` has tried the client again after the load, unless the client had stopped earlier.
  const hasStopped = stopsEarly(client, scenario)
  if ((recovery !== undefined && !hasStopped) || lastCalls(samples).every(({ code }) => code === OK)) return []
  const ofStop =
    recovery === undefined ? 'remove its stop and assert recovers' : 'remove its stop, so that recovers tries it'
  return [
    `${name} never recovered: its last ${unit} failed. End the faults earlier, or ${hasStopped ? ofStop : 'assert recovers'}`,
  ]
}

const unsentText = (selection: CallSelection, evidence: Evidence): ReadonlyArray<readonly [string, string]> =>
  clientCalls(selection, evidence).flatMap(({ client: { name, kind }, samples, missed }) => {
    // Calls that were skipped during a failure already count as failed.
    const unsent = missed.behind
    const calls = `${unsent} of ${countText(unsent + samples.length, `planned ${unitOf(kind)}`)}`
    const text = `${calls} of ${clientsText({ ...selection, of: name })} were never sent`
    return unsent > samples.length ? [[name, text] as const] : []
  })

/** hsmlab marks the calls that these faults strike. */
const marksCalls = ({ fault }: Fault): boolean => faultKind(fault).trigger === 'strike'

const isNamedBy = ({ fault }: InjectedFault, { api, name }: SeenCall): boolean => {
  if (fault.fault === 'call') return api !== 'aws' && namesAction(fault.function, name)
  return api === 'aws' && 'action' in fault && namesAction(fault.action, name)
}

/** A fault may use another name than the recording, such as an IAM action. It then gets the struck calls that no other fault names. */
const isStruckBy = (span: InjectedFault, call: SeenCall, { spans }: Evidence): boolean => {
  const { fault } = span
  if (call.struck !== true) return false
  if (isNamedBy(span, call)) return true
  const mayDiffer = fault.fault === 'call' ? call.api !== 'aws' && !fault.function.startsWith('C_') : call.api === 'aws'
  return mayDiffer && !spans.some((other) => isNamedBy(other, call))
}

/** An instantaneous fault also affects later calls. Any other fault needs a call or an action while it is active. */
const hasHitNothing = (span: InjectedFault, evidence: Evidence): boolean => {
  const { scenario, samples, calls, events, recordingFailure } = evidence
  const isRecorded = recordingFailure === undefined && recordingLoss(evidence) === undefined
  // Only the recording has the calls that a server makes between its requests.
  if (!isRecorded && scenario.program !== undefined) return false
  const { fault, from } = span
  const to = faultKind(fault.fault).atOnce ? Infinity : (span.to ?? Infinity)
  const isDuring = (call: Pick<Sample, 'at' | 'millis'>): boolean =>
    call.at <= to + SLACK_MILLIS && endOf(call) >= from - SLACK_MILLIS
  // A full recording still takes struck calls, up to a second limit. Beyond it, a hit has no evidence.
  if (marksCalls(fault) && isRecorded) return !calls.some((call) => isDuring(call) && isStruckBy(span, call, evidence))
  const isStepDuring = events.some(({ at, step }) => step !== undefined && step.from <= to && at >= from)
  return !isStepDuring && !samples.some(isDuring) && !calls.some(isDuring)
}

const hasClients = ({ load = [], program }: Scenario): boolean => load.length > 0 || program !== undefined

/** An incident of the user's program has its own test of the recovery, and its own result. */
const isEvaluatedIncident = (scenario: Scenario, hits: Hits | undefined): boolean =>
  scenario.incident !== undefined && hits !== undefined && !hasBackgroundLoad(scenario)

const idleFaultsText = (evidence: Evidence, hits: Hits | undefined): ReadonlyArray<string> => {
  if (hits?.calls === 0)
    return [hits.isIncomplete ? 'the recording of calls is incomplete' : 'no fault hit a call of the program']
  const { scenario, spans } = evidence
  // These scenarios observe a fault by its effect on the cluster, so only a fault of calls needs a call.
  const observesCluster =
    assertsAlarms(scenario) ||
    isEvaluatedIncident(scenario, hits) ||
    (!hasClients(scenario) && (scenario.assertions ?? []).length > 0)
  const idle = spans
    .filter((span) => (!observesCluster || marksCalls(span.fault)) && hasHitNothing(span, evidence))
    .map(({ text }) => text)
  return idle.length === 0 ? [] : [`${listText([...new Set(idle)])} hit no call`]
}

const isEmpty = (scenario: Scenario): boolean =>
  !hasClients(scenario) &&
  scenario.check === undefined &&
  [scenario.timeline, scenario.assertions].every((list = []) => list.length === 0)

/** Says what a run without a failure has not checked. */
const uncheckedOf = (evidence: Evidence, { promises, hits, notHit }: RunResults): ReadonlyArray<string> => {
  const { scenario, events } = evidence
  const blocked = promises.filter(({ isBlocked }) => isBlocked === true)
  const clients = isEvaluatedIncident(scenario, hits) ? [] : clientCalls({}, evidence)
  return [
    ...(isEmpty(scenario) ? ['the scenario has no client, step or assertion'] : []),
    ...(notHit === undefined ? idleFaultsText(evidence, hits) : [notHit]),
    ...(hits === undefined || hits.calls === 0 ? [] : unhitClientsText(evidence, hits)),
    ...events.flatMap(({ isUnchecked, text }) => (isUnchecked === true ? text : [])),
    ...clients.flatMap((calls) => deadClientText(calls, evidence)),
    ...blocked.map(({ id, found }) => `promise ${id} could not be checked: ${found}`),
  ]
}

/** A slow or busy machine can cause each of these, so they do not change the verdict. */
const warningsOf = (evidence: Evidence, { hits }: RunResults): ReadonlyArray<string> => {
  const late = evidence.events.filter(({ kind, isUnexpected }) => kind === 'problem' && isUnexpected === undefined)
  const ofFaults = late.length === 0 ? [] : [`the target of ${countText(late.length, 'fault')} came back late`]
  if (isEvaluatedIncident(evidence.scenario, hits)) return ofFaults
  const selections = (evidence.scenario.assertions ?? []).filter(isAboutCalls).map(({ params }) => params)
  const unsent = new Map([...selections, {}].flatMap((selection) => unsentText(selection, evidence)))
  const unexplained = unexplainedFailures(evidence).length
  return [
    ...unsent.values(),
    ...(unexplained === 0 ? [] : [`${countText(unexplained, 'call')} failed without a known cause`]),
    ...ofFaults,
  ]
}

export const verdictOf = (evidence: Evidence, results: RunResults): RunVerdict => {
  if (results.isInterrupted) return { verdict: 'interrupted' }
  if (results.hasFailed || results.promises.some(({ verdict }) => verdict === 'broken')) return { verdict: 'failed' }
  const [unchecked, warning] = [uncheckedOf(evidence, results), warningsOf(evidence, results).join('; ')]
  return {
    ...(unchecked.length === 0 ? { verdict: 'passed' } : { verdict: 'inconclusive', unchecked }),
    ...(warning !== '' && { warning }),
  }
}
