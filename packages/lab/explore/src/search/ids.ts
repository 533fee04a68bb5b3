import type { withAccepted } from '@hsmlab/audit'
import { escaped } from '../compare/resource-ids.ts'
import type { Call } from '../plan/failure-modes.ts'
import { callFaultsOf, hasRace, phaseOf, testOf } from '../plan/plan.ts'
import { listing, type Symptom } from '../trial/symptom.ts'
import type { Cause, FailedTrial } from './findings.ts'

/**
 * The id of a finding is `SYMPTOM/SUBJECT/DETAIL`, and is the same in every search. The first two parts are its prefix. The detail is the
 * damaged resource, or else the call that was hit. An accepted id must hide nothing else, so a run that damages two resources belongs to
 * two findings.
 */

/** `trial` has only the differences of this id. */
export type IdentifiedTrial = Readonly<{ id: string; prefix: string; trial: FailedTrial }>

/** A program that makes a call more often makes it in a loop, so the number does not identify a place in its code. */
const NUMBERED_CALLS_MAX = 3
const NAMED_CAUSES: ReadonlyArray<Cause> = ['login', 'handles', 'time-out', 'stale', 'race', 'expiry']
/** These changes get their own ids, because they are a different harm to the same resource. */
const NAMED_CHANGES = ['unreadable', 'changed', 'kept']

/** `trigger`: the cause that the last fault has by itself. */
const subjectOf = ({ plan, symptom }: FailedTrial, cause: Cause, trigger: Cause): string => {
  const { kind, leaked, isOfSecondRun = false } = symptom
  if (leaked !== undefined) return leaked
  if (kind === 'fails') return plan.some((fault) => phaseOf(fault) === 'start-up') ? 'start-up' : cause
  if (isOfSecondRun) return 'second-run'
  return NAMED_CAUSES.includes(trigger) ? trigger : 'error'
}

export type IdentifiedSymptom = Readonly<{ id: string; prefix: string; symptom: Symptom }>

/** Splits a symptom by its damaged resources. `subject` and `detail` are the parts of the id where neither a resource nor the check gives them. */
export const identifySymptom = (
  symptom: Symptom,
  subject: string,
  detail: string,
): ReadonlyArray<IdentifiedSymptom> => {
  const { kind, rank, lead, differences = [] } = symptom
  const identified = (own: Symptom, ownDetail: string): IdentifiedSymptom => {
    const ofCheck = rank === 1 ? 'after-failure' : 'after-success'
    const prefix = `${kind}/${kind === 'check-fails' ? ofCheck : (own.differences?.[0]?.kind.toLowerCase().replace(' ', '-') ?? subject)}`
    return { id: `${prefix}/${ownDetail}`, prefix, symptom: own }
  }
  if (lead === undefined) return [identified(symptom, detail)]
  const ownDetailOf = ({ id = detail, change }: (typeof differences)[number]): string =>
    NAMED_CHANGES.includes(change) ? `${id}:${change}` : id
  const details = new Set(differences.map(ownDetailOf))
  // A key pair that is harmed as a whole is one finding.
  const detailOf: typeof ownDetailOf = (difference) => {
    const ofPair = ownDetailOf(difference).replace(/^public:/, 'private:')
    return details.has(ofPair) ? ofPair : ownDetailOf(difference)
  }
  return [...Map.groupBy(differences, (each) => `${each.kind} ${detailOf(each)}`).values()].flatMap((own) =>
    own.slice(0, 1).map((first) => identified({ ...symptom, ...listing(lead, own) }, detailOf(first))),
  )
}

/** `countOf`: how often the clean run makes a call. */
export const identify = (
  trial: FailedTrial,
  cause: Cause,
  trigger: Cause,
  countOf: (call: Call) => number,
): ReadonlyArray<IdentifiedTrial> => {
  const { plan } = trial
  const { kind, rank, lead } = trial.symptom
  const { call } = callFaultsOf(plan).at(-1) ?? {}
  const isNumbered = call !== undefined && (rank <= 2 || lead !== undefined) && countOf(call) <= NUMBERED_CALLS_MAX
  const ofCall = call === undefined ? 'outage' : `${call.name}${isNumbered ? `#${call.nth}` : ''}`
  // A missing retry makes every test fail that has the call.
  const test = kind === 'fails' ? undefined : testOf(plan)
  const suffix = `${hasRace(plan) && (rank <= 2 || lead !== undefined) ? ':race' : ''}${test === undefined ? '' : `@${escaped(test)}`}`
  return identifySymptom(trial.symptom, subjectOf(trial, cause, trigger), ofCall).map(({ id, prefix, symptom }) => ({
    id: id + suffix,
    prefix,
    trial: { ...trial, symptom },
  }))
}

/** The names by which a file of accepted findings can refer to a finding. */
export const acceptableAs = ({
  id,
  prefix,
}: Readonly<{ id: string; prefix: string }>): Parameters<typeof withAccepted>[0][number] => {
  const [rule = '', name = ''] = prefix.split('/')
  return { id, rule, subject: { name } }
}

/** The subject in the id of an incident's finding that concerns no resource. */
export const INCIDENT = 'incident'
