import { type Acceptance, withAccepted } from '@hsmlab/audit'
import {
  actionsOf,
  failedCallText,
  harmedCalls,
  hasMissedItsCall,
  hitCalls,
  type HitEvidence,
  hitsOf,
  type IncidentEvaluation,
  type IncidentFinding,
  type IncidentResult,
  OK,
  type SeenCall,
  SLACK_MILLIS,
  withoutInjected,
} from '@hsmlab/scenario/engine'
import { escaped } from '../compare/resource-ids.ts'
import { hasEffect } from '../plan/failure-modes.ts'
import type { Report } from '../report/report.ts'
import { checksText, harmOf, NOT_CHECKED, rankText, timersText } from '../report/text.ts'
import { adviceFor, fixOf, isLasting } from '../search/advice.ts'
import { causeOfCall } from '../search/cluster-causes.ts'
import { acceptableAs, identifySymptom, INCIDENT } from '../search/ids.ts'
import { evaluate, possibleLossesOf } from '../trial/evaluate.ts'
import { lastOutputText, lateExitText, unansweredIn, unansweredText } from '../trial/notes.ts'
import { interruptionText, RANK, type Symptom } from '../trial/symptom.ts'
import { hitsOr, verdictOf } from '../trial/verdict.ts'
import { comparisonsOf, exitOf, failuresOf, hitRunOf, holdingsOf, isDuring, type Observation } from './outcomes.ts'

/** Decides which findings fail a command. */
export type Gate = Readonly<{ failOn: Report['failOn']; acceptances: ReadonlyArray<Acceptance> }>

export const FILES_NOT_CHECKED = "hsmlab cannot read the container's files, so only a --check can find damage to them."

/** Replaces the advice to use --configure, which cannot reach a container. */
const CONFIGURE_IN_ENTRYPOINT =
  "Configure before each start. Let the container's entrypoint write the current address of every HSM: run the configure tool with --cluster-id, or take the addresses from DescribeClusters."

/** The id tells the kinds of interruption apart, so that an accepted one hides no worse one. */
const findingsOf = (
  symptom: Symptom,
  incident: string,
  { failOn, acceptances }: Gate,
): ReadonlyArray<IncidentFinding> => {
  const { kind, rank, interruption } = symptom
  const detail =
    escaped(incident) + (interruption === undefined || interruption._tag === 'lost' ? '' : `:${interruption._tag}`)
  return identifySymptom(symptom, symptom.leaked ?? INCIDENT, detail).map((identified) => {
    const finding = { id: identified.id, rank, harm: rankText({ rank, symptom: kind }) }
    if (withAccepted([acceptableAs(identified)], acceptances).accepted.length > 0)
      return { ...finding, waiver: 'accepted' }
    return rank > failOn ? { ...finding, waiver: 'below --fail-on' } : finding
  })
}

/** The failed call that explains a symptom. The program has survived the errors before its first failure, and an outage has a cause that lasts. */
const explainingCall = (
  { interruption }: Symptom,
  observation: Observation,
  evidence: HitEvidence,
): SeenCall | undefined => {
  const harmed = evidence.calls.filter(({ struck }) => struck === true)
  const failedAt = failuresOf(observation, evidence)[0]?.to ?? Infinity
  const trigger = harmed.findLast(({ at }) => at <= failedAt + SLACK_MILLIS)
  if (interruption === undefined) return harmed[0]
  if (interruption._tag === 'lost') return trigger
  const isAfterwards = interruption._tag !== 'until-healed'
  const lasting = harmed.findLast(
    (call) => call.at > observation.healedAt === isAfterwards && isLasting(causeOfCall(call, false)),
  )
  // Only the first use of a lost session key names it. Later uses have an invalid handle.
  const isHandle = lasting !== undefined && causeOfCall(lasting, false) === 'handles'
  return (
    (isHandle ? harmed.find((call) => causeOfCall(call, false) === 'session-key') : undefined) ?? lasting ?? trigger
  )
}

/** Whether a handle became unknown after the program had to log in again, although the cluster had not ended its login. */
const hasLoggedItselfOut = (calls: ReadonlyArray<SeenCall>): boolean => {
  const before = calls.slice(0, calls.findIndex(({ reasonCode }) => reasonCode === 'unknown-handle') + 1)
  return (
    before.some(({ name, result }) => name === 'C_Login' && result === 'OK') &&
    !before.some((call) => call.struck === true && causeOfCall(call, false) === 'login')
  )
}

const remedyOf = (
  symptom: Symptom,
  observation: Observation,
  evidence: HitEvidence,
): Pick<IncidentResult, 'cause' | 'fix'> => {
  const { scenario, spans } = evidence
  const call = explainingCall(symptom, observation, evidence)
  const failedAt = failuresOf(observation, evidence)[0]?.to ?? Infinity
  const wasHeld = spans.some(({ hasHeldCall, from }) => hasHeldCall === true && from <= failedAt + SLACK_MILLIS)
  if (call === undefined && !wasHeld) return {}
  const isNewProgram =
    observation.limits.server === undefined || actionsOf(scenario).some((action) => action.do === 'restart')
  const ofCall = call === undefined ? 'time-out' : causeOfCall(call, isNewProgram)
  const cause = ['handles', 'look-up'].includes(ofCall) && hasLoggedItselfOut(evidence.calls) ? 'last-session' : ofCall
  const { fix: own, fixIn = 'program' } = scenario.incident ?? {}
  const isOwn =
    own !== undefined && symptom.interruption !== undefined && cause !== 'address' && cause !== 'session-key'
  const advice = fixOf(adviceFor(symptom, cause, evidence.calls))
  const isOfImage = scenario.program?.service !== undefined && cause === 'address' && advice.in === 'deployment'
  const usual = isOfImage ? { ...advice, text: CONFIGURE_IN_ENTRYPOINT } : advice
  const fix = isOwn ? { in: fixIn, text: own.trim().replaceAll(/\s+/g, ' ') } : usual
  return { ...(call && { cause: withoutInjected(failedCallText(call)) }), ...(fix.text !== '' && { fix }) }
}

const sentenceOf = ({ text, reason, exit }: Symptom): string =>
  `${text.replace(/^./, (first) => first.toUpperCase())}${reason === undefined ? '' : `. Error: ${reason.replace(/\.$/, '')}`}.${lastOutputText(exit)}`

const failedResult = (
  symptoms: readonly [Symptom, ...Symptom[]],
  observation: Observation,
  evidence: HitEvidence,
  gate: Gate,
): IncidentResult => {
  const ownFindings = (symptom: Symptom) => findingsOf(symptom, evidence.scenario.name, gate)
  const worst =
    symptoms.find((symptom) => ownFindings(symptom).some(({ waiver }) => waiver === undefined)) ?? symptoms[0]
  const exit = exitOf(observation, evidence)
  const remedy = remedyOf(worst, observation, evidence)
  const unexplained =
    (remedy.cause ?? remedy.fix) === undefined ? ["No failed call explains this, so read the program's output."] : []
  return {
    outcome: 'failed',
    effect:
      worst.interruption === undefined
        ? harmOf({ rank: worst.rank, symptom: worst.kind })
        : interruptionText(worst.interruption),
    found: [...symptoms.map(sentenceOf), ...unexplained].join(' '),
    findings: symptoms.flatMap(ownFindings),
    ...remedy,
    ...(exit?.isLate === true && { notes: [`The server ${lateExitText(exit)}`] }),
  }
}

const notesOf = (observation: Observation, evidence: HitEvidence): Pick<IncidentResult, 'notes'> => {
  const { calls, clean } = hitRunOf(observation, evidence)
  // A change whose answer was lost may have taken effect.
  const name = observation.isSerial
    ? unansweredIn(
        calls.filter((call) => !hasEffect(call)),
        clean,
      )
    : undefined
  const success = observation.limits.server === undefined ? 'The program exits 0' : 'A request succeeds'
  return name === undefined ? {} : { notes: [unansweredText(success, name)] }
}

const evaluationOf = (observation: Observation, recorded: HitEvidence, gate: Gate): IncidentEvaluation => {
  const harmed = new Set(harmedCalls(recorded))
  const calls = recorded.calls.map((call) => (harmed.has(call) ? { ...call, struck: true } : call))
  const [service, ...ofData] = comparisonsOf(observation, { ...recorded, calls })
  const last = ofData.at(-1) ?? service
  const trialOf = ({ outcome }: typeof service) => ({ plan: [], first: outcome, second: undefined })
  const symptomsOf = (each: typeof service): ReadonlyArray<Symptom> =>
    [evaluate(trialOf(each), each.baseline) ?? []].flat()
  const byHarm = (symptoms: ReadonlyArray<Symptom>) => symptoms.toSorted((a, b) => a.rank - b.rank)
  const damage = byHarm(
    ofData.flatMap(symptomsOf).filter(({ kind, lead }) => lead !== undefined || kind === 'check-fails'),
  )

  const evidence = {
    ...recorded,
    calls: calls.filter(
      (call) => !observation.inspections.some((each) => each.check !== undefined && isDuring(each, call)),
    ),
  }
  const leaks = symptomsOf(holdingsOf(observation, evidence, service)).filter(({ kind }) => kind === 'leaks')
  const [worst, ...others] = byHarm([...damage.slice(0, 1), ...leaks, ...symptomsOf(service)])
  const during = {
    ...evidence,
    calls: evidence.calls.filter(({ at, struck }) => at <= observation.healedAt || struck === true),
  }
  const hits = hitsOf(during)
  const reached = hitsOr(hitCalls(during), { reason: hits?.text ?? '', isGap: hasMissedItsCall(during) })
  const verdict = verdictOf(worst, reached, last.outcome, observation.runs.length > 0)
  const possibleLosses = possibleLossesOf(trialOf(last), last.baseline).map(({ text }) => text)
  const possible = possibleLosses.length > 0 && { effect: 'possible data loss', possibleLosses }
  switch (verdict._tag) {
    case 'finding':
      return {
        hits,
        incident: { ...possible, ...failedResult([verdict.symptom, ...others], observation, evidence, gate) },
      }
    case 'not-hit':
      return { hits, incident: { outcome: 'not hit', found: verdict.reason, ...(verdict.isGap && { isMissed: true }) } }
    case 'survived': {
      const found = [
        hits?.text ?? [],
        possible === false ? checksText(verdict.checks) : [],
        verdict.checks.includes('check') ? [] : NOT_CHECKED,
        recorded.scenario.program?.service === undefined ? [] : FILES_NOT_CHECKED,
        observation.limits.server === undefined ? [] : timersText(observation.watch),
      ]
        .flat()
        .join(' ')
      return {
        hits,
        incident: {
          outcome: 'survived',
          found,
          checks: verdict.checks,
          ...possible,
          ...notesOf(observation, evidence),
        },
      }
    }
  }
}

/** Evaluates an incident by the rules of the search. A check that did not pass never gives a result that passes, unless it is a finding. */
export const incidentResultOf: typeof evaluationOf = (observation, recorded, gate) => {
  const { hits, incident } = evaluationOf(observation, recorded, gate)
  const { code = OK, why } = observation.inspections.at(-1)?.check ?? {}
  const isReported = incident.findings?.some(({ rank, waiver }) => waiver === undefined || rank <= RANK.silentFailure)
  if (code === OK || isReported === true) return { hits, incident }
  const found = [
    ...(incident.outcome === 'failed' ? [incident.found] : []),
    `The check fails after the incident (${[code, why ?? []].flat().join(': ')}), and hsmlab cannot tell whether the data is damaged.`,
    'Make the check work without the program and with new HSM addresses, or leave this incident out with --skip.',
  ]
  return { hits, incident: { outcome: 'not run', found: found.join(' ') } }
}
