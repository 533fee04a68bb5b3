import { countText } from '@hsmlab/event-sourcing'
import { faultKind, type FaultName } from '@hsmlab/protocol/local'
import { assertsAlarms } from '../file/alarms.ts'
import { isAboutCalls } from '../file/assertions.ts'
import { OK, type Sample } from '../load/samples.ts'
import type { InjectedFault } from '../ports/events.ts'
import { clientsText } from './call-assertions.ts'
import { unexplainedFailures } from './call-promises.ts'
import { type CallSelection, type ClientCalls, clientCalls } from './client-calls.ts'
import type { Evidence, SeenCall } from './evidence.ts'
import { clientName, listText, unitOf } from './format.ts'
import { type Hits, SLACK_MILLIS } from './hits.ts'
import type { PromiseResult } from './promises.ts'
import { recordingLoss } from './recording-loss.ts'

export const NO_HIT = 'no call was hit by a fault'

const endOf = ({ at, millis }: Pick<Sample, 'at' | 'millis'>): number => at + millis

/** The last call of each thread. */
const lastCalls = (samples: ReadonlyArray<Sample>): ReadonlyArray<Sample> => [
  ...new Map(samples.map((sample) => [sample.thread, sample])).values(),
]

const deadClientText = ({ client, samples }: ClientCalls, { recovery }: Evidence): ReadonlyArray<string> => {
  const name = clientName(client.name)
  if (!samples.some(({ code }) => code === OK)) return [`${name} never worked`]
  // The assertion `recovers` has tried the client again after the load.
  const isDown = recovery === undefined && lastCalls(samples).some(({ code }) => code !== OK)
  return isDown ? [`${name} never recovered`] : []
}

const unsentText = (selection: CallSelection, evidence: Evidence): ReadonlyArray<readonly [string, string]> =>
  clientCalls(selection, evidence).flatMap(({ client: { name, kind }, samples, missed }) => {
    const unsent = missed.behind + missed.whileFailing
    const calls = `${unsent} of ${countText(unsent + samples.length, `planned ${unitOf(kind)}`)}`
    const text = `${calls} of ${clientsText({ ...selection, of: name })} were never sent`
    return unsent > samples.length ? [[name, text] as const] : []
  })

/** hsmlab marks the calls that these faults strike. */
const MARKS_CALLS: ReadonlySet<FaultName> = new Set(['call', 'aws', 'aws-error'] as const)

const isNamedBy = ({ fault }: InjectedFault, { api, name }: SeenCall): boolean => {
  if (fault.fault !== 'call') return api === 'aws'
  return api !== 'aws' && (!/^C_\w+$/.test(fault.function) || fault.function === name)
}

/** An instantaneous fault also affects later calls. Any other fault needs a call or an action while it is active. */
const hasHitNothing = (span: InjectedFault, evidence: Evidence): boolean => {
  const { scenario, samples, calls, events, unrecorded, recordingFailure } = evidence
  const isRecorded = recordingFailure === undefined && recordingLoss(evidence) === undefined
  // Only the recording has the calls that a server makes between its requests.
  if (!isRecorded && scenario.program !== undefined) return false
  const { fault, from } = span
  const to = faultKind(fault.fault).atOnce ? Infinity : (span.to ?? Infinity)
  const isDuring = (call: Pick<Sample, 'at' | 'millis'>): boolean =>
    call.at <= to + SLACK_MILLIS && endOf(call) >= from - SLACK_MILLIS
  if (MARKS_CALLS.has(fault.fault) && isRecorded) {
    if (calls.some((call) => call.struck === true && isDuring(call) && isNamedBy(span, call))) return false
    // A full recording still takes struck calls, up to a second limit.
    if (unrecorded === 0 || !calls.some((call) => call.struck === true || call.result !== 'OK')) return true
  }
  const isStepDuring = events.some(({ at, step }) => step !== undefined && step.from <= to && at >= from)
  return !isStepDuring && !samples.some(isDuring) && !calls.some(isDuring)
}

const idleFaultsText = (evidence: Evidence, hits: Hits | undefined): ReadonlyArray<string> => {
  if (hits?.calls === 0) return [hits.isIncomplete ? 'the recording of calls is incomplete' : NO_HIT]
  if (assertsAlarms(evidence.scenario) || evidence.scenario.incident !== undefined) return []
  const idle = new Set(evidence.spans.filter((span) => hasHitNothing(span, evidence)).map(({ text }) => text))
  return idle.size === 0 ? [] : [`${listText([...idle])} hit no call`]
}

/** Says why a passed run has shown less than its verdict suggests. */
export const warningsOf = (
  evidence: Evidence,
  promises: ReadonlyArray<PromiseResult>,
  hits: Hits | undefined,
): ReadonlyArray<string> => {
  const selections = (evidence.scenario.assertions ?? []).filter(isAboutCalls).map(({ params }) => params)
  const unsent = new Map([...selections, {}].flatMap((selection) => unsentText(selection, evidence)))
  const unexplained = unexplainedFailures(evidence).length
  const late = evidence.events.filter(
    ({ kind, isUnexpected }) => kind === 'problem' && isUnexpected === undefined,
  ).length
  const unasked = promises.filter(({ isBlocked }) => isBlocked === true).map(({ id }) => id)
  // An incident of the user's program has its own test of the recovery, and its own result.
  const isEvaluated = evidence.scenario.incident !== undefined && hits !== undefined
  const ofClients = [
    ...clientCalls({}, evidence).flatMap((calls) => deadClientText(calls, evidence)),
    ...unsent.values(),
  ]
  return [
    ...idleFaultsText(evidence, hits),
    ...(isEvaluated ? [] : ofClients),
    ...(unexplained === 0 || isEvaluated ? [] : [`${countText(unexplained, 'call')} failed without a known cause`]),
    ...(late === 0 ? [] : [`the target of ${countText(late, 'fault')} came back late`]),
    ...(unasked.length === 0 ? [] : [`${unasked.join(', ')} could not be checked`]),
  ]
}
