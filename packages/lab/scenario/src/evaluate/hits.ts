import { countText } from '@hsmlab/base'
import { componentsNeededBy, OWN_USER_AGENT, type ProgramCall } from '@hsmlab/operator-api'
import { assertsAlarms } from '../file/alarms.ts'
import { hasBackgroundLoad, isAboutProgram, isCommandStep, isOwnClient } from '../file/uses.ts'
import { inFlight, INTERRUPTED, isNotStarted, OK, type Sample } from '../load/samples.ts'
import { BUILT_IN_PROGRAM } from '../program/program.ts'
import type { Evidence, SeenCall } from './evidence.ts'
import { recordingLoss } from './recording-loss.ts'

/**
 * How many calls of the user's program the faults have hit. Without any, a passed run says nothing about its error handling.
 * `isIncomplete`: the recording may lack calls, so `calls` is only a lower bound.
 */
export type Hits = Readonly<{ calls: number; text: string; isIncomplete?: true }>

/** The part of the evidence that shows which calls were hit. */
export type HitEvidence = Pick<Evidence, 'scenario' | 'calls' | 'spans' | 'events' | 'recordingFailure'> &
  Partial<Pick<Evidence, 'outages' | 'samples'>>

/** The errors that a lost HSM, session or key store causes. */
const OUTAGE_ERROR =
  /^CKR_(?:DEVICE_|GENERAL_ERROR|TOKEN_NOT_PRESENT|FUNCTION_FAILED|SESSION_(?:HANDLE_INVALID|CLOSED)|USER_NOT_LOGGED_IN|(?:KEY|OBJECT)_HANDLE_INVALID)|^(?:KMS\.)?(?:KMSInvalidState|KMSInternal|CloudHsm|CustomKeyStore|DependencyTimeout)/

/** The run and hsmlab read their clocks at slightly different times. */
export const SLACK_MILLIS = 20

/** Hits are counted only if the program runs while the scenario disturbs hsmlab. */
export const countsHits = (scenario: Evidence['scenario']): boolean => {
  const { program, load = [], timeline = [] } = scenario
  const first = timeline.findIndex((step) => !isCommandStep(step))
  if (first === -1 || assertsAlarms(scenario)) return false
  if (program !== undefined || load.some(isOwnClient)) return true
  return isAboutProgram(scenario) && timeline.slice(first).some(isCommandStep)
}

/** The recorded calls without those of the background load. */
export const programCalls = ({ scenario, calls }: HitEvidence): ReadonlyArray<SeenCall> => {
  if (!hasBackgroundLoad(scenario)) return calls
  // The calls of this client look like those of the user's own `cloudhsm-cli`.
  const hasCliClient = scenario.load?.some(({ kind }) => kind === 'create-users') === true
  return calls.filter(
    ({ api, program }) =>
      program !== BUILT_IN_PROGRAM && program !== OWN_USER_AGENT && !(hasCliClient && api === 'cli'),
  )
}

/** Whether a call goes to the HSMs: from a client, or through a key store of KMS. */
export const reachesHsm = ({ api, usesHsm }: Pick<ProgramCall, 'api' | 'usesHsm'>): boolean =>
  componentsNeededBy({ isAws: api === 'aws', usesHsm }).includes('hsm')

export const isOutageError = ({ result = '', usesHsm }: Pick<ProgramCall, 'result' | 'usesHsm'>): boolean =>
  OUTAGE_ERROR.test(result) || (usesHsm === true && result.includes('Throttling'))

/** Whether an incident should have struck a call in flight, and found none, although the program uses the HSMs. */
export const hasMissedItsCall = ({ scenario: { incident }, spans, calls }: HitEvidence): boolean =>
  incident !== undefined && incident.hitBy !== 'call' && spans.at(-1)?.hasHeldCall === false && calls.some(reachesHsm)

const UNTESTED = 'No call of the program was seen to be hit by a fault, so its error handling was not tested. '

const whyNone = (evidence: HitEvidence): string => {
  const calls = programCalls(evidence)
  const { incident } = evidence.scenario
  if (evidence.calls.length === 0) return 'hsmlab recorded no PKCS#11 or AWS call during the load.'
  if (calls.length === 0) return 'The program made no PKCS#11 or AWS call.'
  if (hasBackgroundLoad(evidence.scenario) && harmedCalls(evidence).length > 0)
    return 'The faults hit only built-in clients. Remove those clients, or let the faults hit more calls.'
  if (incident !== undefined && !calls.some(reachesHsm))
    return 'The program does not use the HSMs. KMS uses them only for the keys of a custom key store.'
  if (incident !== undefined && evidence.spans.length === 0 && evidence.scenario.setup?.hsms === 1)
    return 'The cluster has too few HSMs for this incident.'
  if (hasMissedItsCall(evidence)) return 'No call of the program was in flight at that HSM.'
  if (incident?.needs === 'configure' && evidence.scenario.program?.service !== undefined)
    return "The container's client did not depend on HSM addresses. Give it the settings of your deployment: docs/chaos/containers.md"
  if (incident?.needs === 'configure')
    return 'The client did not depend on HSM addresses. Name the command that writes them in your deployment with --configure.'
  if (incident !== undefined) return 'The program made no call that this incident affects.'
  return 'A lost HSM affects only the calls of HSM clients, and KMS keys in a custom key store. To fail each call, use: hsmlab chaos explore'
}

/** Some incidents are survived without any error. Every call to the HSMs after their first fault then shows that the program was exposed. */
const callsDuringIncident = ({ scenario: { incident }, spans, calls }: HitEvidence): ReadonlyArray<SeenCall> => {
  if (incident?.hitBy !== 'call') return []
  const from = Math.min(...spans.map((span) => span.from))
  const later = calls.filter(({ at }) => at >= from)
  // A program that starts without looking the new addresses up has none of its own. On AWS, every client has some.
  const hasClient = later.some(({ api }) => api !== 'aws')
  if (incident.needs === 'configure' && hasClient && !later.some(({ name }) => name === 'cloudhsm:DescribeClusters'))
    return []
  return later.filter(reachesHsm)
}

/** The calls that were struck by a fault, or got an error that first appeared after one. */
export const harmedCalls = (evidence: HitEvidence): ReadonlyArray<SeenCall> => {
  const { calls, spans, events } = evidence
  const steps = events.filter(({ step }) => step?.isCommand === false)
  const firstAt = Math.min(...spans.map(({ from }) => from), ...steps.map(({ step }) => step?.from ?? Infinity))
  const kindOf = ({ name, result }: SeenCall): string => `${name} ${result}`
  const usual = new Set(calls.filter(({ at, millis }) => at + millis < firstAt - SLACK_MILLIS).map(kindOf))
  const isOfStep = ({ at, result = '' }: SeenCall): boolean =>
    steps.some(
      (each) =>
        at >= (each.step?.from ?? 0) - SLACK_MILLIS && at <= each.at && each.step?.code?.split(':')[0] === result,
    )
  return calls.filter(
    (call) => call.struck === true || (isOutageError(call) && !usual.has(kindOf(call)) && !isOfStep(call)),
  )
}

/** The program's calls that were harmed, were held at a faulty HSM, or were exposed to an incident. */
export const hitCalls = (all: HitEvidence): ReadonlyArray<SeenCall> => {
  const evidence = { ...all, calls: programCalls(all) }
  const { spans, calls } = evidence
  // An earlier HSM may have had a call, but the incident is about the last one.
  if (spans.length > 1 && hasMissedItsCall(evidence)) return []
  const harmed = harmedCalls(evidence)
  const held = spans.flatMap(({ hasHeldCall, from }) => {
    const isInFlight = (call: SeenCall): boolean =>
      reachesHsm(call) && call.at <= from + SLACK_MILLIS && call.at + call.millis >= from
    return hasHeldCall === true && !harmed.some(isInFlight) ? (calls.find(isInFlight) ?? []) : []
  })
  return [...new Set([...harmed, ...held, ...callsDuringIncident(evidence)])]
}

/** The runs and requests of the user's program that failed while a fault was active. Each shows a hit without any recording. */
export const failuresUnderFaults = ({
  scenario: { load = [] },
  spans,
  samples = [],
}: HitEvidence): ReadonlyArray<Sample> =>
  samples.filter((sample) => {
    const [client, { from, to }] = [load[sample.client], inFlight(sample)]
    const hasFailed = sample.code !== OK && sample.code !== INTERRUPTED && !isNotStarted(sample.code)
    return (
      hasFailed &&
      client !== undefined &&
      isOwnClient(client) &&
      spans.some((span) => span.from <= to && from <= (span.to ?? Infinity))
    )
  })

/** Counts those calls. `undefined`: the scenario does not test the user's program under faults. */
export const hitsOf = (evidence: HitEvidence): Hits | undefined => {
  if (!countsHits(evidence.scenario)) return undefined
  const count = hitCalls(evidence).length
  const failed = harmedCalls({ ...evidence, calls: programCalls(evidence) }).filter(
    ({ result = 'OK' }) => result !== 'OK',
  ).length
  if (evidence.recordingFailure !== undefined || recordingLoss(evidence) !== undefined) {
    const failures = count === 0 ? failuresUnderFaults(evidence).length : 0
    if (failures > 0) {
      const text = `The recording of calls is incomplete, but the program failed ${countText(failures, 'time')} during a fault.`
      return { calls: 1, text, isIncomplete: true }
    }
    const text =
      count === 0
        ? 'It is unknown whether a fault hit a call of the program, because the recording of its calls is incomplete.'
        : `The faults hit at least ${countText(count, 'call')} of the program, and ${failed} of them got an error.`
    return { calls: count, text, isIncomplete: true }
  }
  const text =
    count === 0
      ? `${evidence.scenario.incident === undefined ? UNTESTED : ''}${whyNone(evidence)}`
      : `The faults hit ${countText(count, 'call')} of the program, and ${failed} of them got an error.`
  return { calls: count, text }
}
