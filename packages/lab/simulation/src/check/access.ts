import { isClosing } from '../history/closing-steps.ts'
import { operationText } from '../history/describe.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { deletesHsm, losesStorage, type Plan } from '../history/steps.ts'
import { EXTRACTABLE, possibleValues, SHARE, type Slot } from './changes.ts'
import type { Violation } from './violation.ts'

/** An attempt that a property of the key allows or forbids. */
type Attempt = Readonly<{ key: number; slot: Slot; hasSucceeded: boolean }>

const attemptOf = ({ step, outcome }: WorkRecord, { uses }: Journal): Attempt | undefined => {
  const { operation } = step
  if (operation.type === 'probe-share')
    return { key: operation.target, slot: SHARE, hasSucceeded: outcome._tag === 'ok' }
  if (operation.type !== 'wrap') return undefined
  return { key: operation.key, slot: EXTRACTABLE, hasSucceeded: uses.some((use) => use.step === step) }
}

const textOf = ({ step: { id, program, operation }, invokedAt }: WorkRecord): string =>
  `at ${invokedAt.toFixed(0)} ms ${program} ${operationText(operation, id)}`

/**
 * P1 for access to keys: the friend reaches only shared keys, and only extractable keys are wrapped. An HSM that missed a revocation may
 * grant access until the HSMs have converged. After the recovery, granted access must work too.
 */
const checkAttempt = (plan: Plan, journal: Journal, record: WorkRecord): ReadonlyArray<Violation> => {
  const { step, outcome, isConverged, invokedAt, returnedAt = Infinity } = record
  const attempt = attemptOf(record, journal)
  if (attempt === undefined || (plan.waived && losesStorage(plan))) return []
  const window = { from: isConverged ? invokedAt : -Infinity, until: returnedAt }
  const possible = possibleValues(plan, journal.records, attempt, window)
  if (attempt.hasSucceeded) {
    if (possible.has('true')) return []
    return [{ promise: 'P1', what: `${textOf(record)}, and succeeds although its ${attempt.slot.name} is false` }]
  }
  const isDeletionTried = journal.records.some(
    ({ step: { operation } }) => operation.type === 'delete' && operation.key === attempt.key,
  )
  if (!isClosing(step) || outcome._tag !== 'failed' || possible.has('false') || isDeletionTried) return []
  // After two deletions, a single HSM may be left.
  if (deletesHsm(plan) && outcome.reasonCode === 'key-unavailable') return []
  return [
    { promise: 'P1', what: `${textOf(record)}, and gets ${outcome.ckr} although its ${attempt.slot.name} is true` },
  ]
}

/** P7: no fault lets a user do what only the key's owner or an admin may do. */
const checkForbidden = (record: WorkRecord): ReadonlyArray<Violation> =>
  record.step.operation.type === 'forbidden' && record.outcome._tag === 'ok'
    ? [{ promise: 'P7', what: `${textOf(record)}, and succeeds` }]
    : []

export const checkAccess = (plan: Plan, journal: Journal): ReadonlyArray<Violation> =>
  journal.records.flatMap((record) => [...checkAttempt(plan, journal, record), ...checkForbidden(record)])
