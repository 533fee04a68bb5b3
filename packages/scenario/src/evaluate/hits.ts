import { countText } from '@hsmlab/event-sourcing'
import { assertsAlarms } from '../file/alarms.ts'
import { isAboutProgram, isCommandStep, isOwnClient } from '../file/uses.ts'
import type { Evidence, SeenCall } from './evidence.ts'

/** How many calls of the user's program the faults have hit. Without any, a passed run says nothing about its error handling. */
export type Hits = Readonly<{ calls: number; text: string }>

/** The errors that a lost HSM, session or key store causes. */
const OUTAGE_ERROR =
  /^CKR_(?:DEVICE_|GENERAL_ERROR|TOKEN_NOT_PRESENT|FUNCTION_FAILED|SESSION_(?:HANDLE_INVALID|CLOSED)|USER_NOT_LOGGED_IN|(?:KEY|OBJECT)_HANDLE_INVALID)|^(?:KMSInvalidState|KMSInternal|CloudHsm|CustomKeyStore|DependencyTimeout)/

/** The run and hsmlab read their clocks at slightly different times. */
export const SLACK_MILLIS = 20

/** Hits are counted only if the program runs while the scenario disturbs hsmlab, and no built-in client makes PKCS#11 or KMS calls. */
const isCounted = ({ scenario }: Evidence): boolean => {
  const { program, load = [], timeline = [] } = scenario
  const first = timeline.findIndex((step) => !isCommandStep(step))
  if (!isAboutProgram(scenario) || first === -1 || assertsAlarms(scenario)) return false
  if (!load.every((client) => isOwnClient(client) || client.kind === 'write-rows')) return false
  return program !== undefined || load.length > 0 || timeline.slice(first).some(isCommandStep)
}

const UNTESTED = 'No call of the program was seen to be hit by a fault, so its error handling was not tested. '

const whyNone = ({ calls, recordingFailure, scenario: { incident } }: Evidence): string => {
  if (recordingFailure !== undefined) return 'The calls could not be recorded.'
  if (calls.length === 0) return 'hsmlab recorded no PKCS#11 or AWS call.'
  if (incident?.needs === 'configure')
    return 'The client did not depend on HSM addresses. Name the command that writes them in your deployment with --configure.'
  if (incident !== undefined) return 'The program made no call that this incident affects.'
  return 'A lost HSM affects only PKCS#11 calls, and KMS keys in a custom key store. To fail each call, use: hsmlab chaos explore'
}

/** Some incidents are survived without any error. Every PKCS#11 call after their first fault then shows that the program was exposed. */
const callsDuringIncident = ({ scenario: { incident }, spans, calls }: Evidence): ReadonlyArray<SeenCall> => {
  if (incident?.hitBy !== 'call') return []
  const from = Math.min(...spans.map((span) => span.from))
  const later = calls.filter(({ at }) => at >= from)
  // A program that starts without looking the new addresses up has none of its own. On AWS, every client has some.
  if (incident.needs === 'configure' && !later.some(({ name }) => name === 'cloudhsm:DescribeClusters')) return []
  return later.filter(({ name }) => name.startsWith('C_'))
}

const isOutageError = ({ result = '' }: SeenCall): boolean => OUTAGE_ERROR.test(result)

/** The calls that were struck by a fault, or got an error that first appeared after one. */
export const harmedCalls = (evidence: Evidence): ReadonlyArray<SeenCall> => {
  const { calls, spans, events } = evidence
  const steps = events.filter(({ step }) => step?.isCommand === false)
  const firstAt = Math.min(...spans.map(({ from }) => from), ...steps.map(({ step }) => step?.from ?? Infinity))
  const kindOf = ({ name, result }: SeenCall): string => `${name} ${result}`
  const usual = new Set(calls.filter(({ at, millis }) => at + millis < firstAt).map(kindOf))
  const isOfStep = ({ at, result = '' }: SeenCall): boolean =>
    steps.some((each) => at >= (each.step?.from ?? 0) - SLACK_MILLIS && at <= each.at && each.text.includes(result))
  return calls.filter(
    (call) => call.struck === true || (isOutageError(call) && !usual.has(kindOf(call)) && !isOfStep(call)),
  )
}

/** Counts the calls that were harmed, were held at a faulty HSM, or were exposed to an incident. */
export const hitsOf = (evidence: Evidence): Hits | undefined => {
  if (!isCounted(evidence)) return undefined
  const { spans } = evidence
  const hit = harmedCalls(evidence)
  const heldUnharmed = spans.filter(
    ({ hasHeldCall, from }) =>
      hasHeldCall === true && !hit.some(({ at, millis }) => at <= from + SLACK_MILLIS && at + millis >= from),
  )
  const count = new Set([...hit, ...callsDuringIncident(evidence)]).size + heldUnharmed.length
  const failed = hit.filter(({ result = 'OK' }) => result !== 'OK').length
  const text =
    count === 0
      ? `${evidence.scenario.incident === undefined ? UNTESTED : ''}${whyNone(evidence)}`
      : `The faults hit ${countText(count, 'call')} of the program, and ${failed} of them got an error.`
  return { calls: count, text }
}
