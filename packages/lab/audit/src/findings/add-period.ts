import * as E from 'fp-ts/lib/Either.js'
import type { Problem, ResetRecord } from '@hsmlab/operator-api'
import { discardedFinding, mergeDiscarded } from './discarded-findings.ts'
import { addUses } from './discarded-uses.ts'
import type { Evaluation } from './findings.ts'

const WHY_LENGTH_MAX = 500

/** History that is about to be discarded. `fromMicros` is its start, on the machine's clock. */
export type DiscardedPeriod = Readonly<{
  fromMicros: number
  test: string | undefined
  evaluation: E.Either<Problem, Evaluation>
}>

const withUnevaluated = (record: ResetRecord, why: string | undefined): ResetRecord => {
  if (why === undefined) return record
  const unevaluated = { count: (record.resets.unevaluated?.count ?? 0) + 1, why: why.slice(0, WHY_LENGTH_MAX) }
  return { ...record, resets: { ...record.resets, unevaluated } }
}

/** Adds the findings and the key uses of a period to the record, or the reason why they are unknown. */
export const addPeriod = (record: ResetRecord, { fromMicros, test, evaluation }: DiscardedPeriod): ResetRecord => {
  if (E.isLeft(evaluation)) return withUnevaluated(record, evaluation.left.message)
  const { facts, report } = evaluation.right
  // Another test may use the key, and a key that the reset discards needs no deletion.
  const found = report.findings.filter(({ rule }) => rule !== 'unused-key').map((each) => discardedFinding(each, test))
  const next = {
    ...record,
    findings: mergeDiscarded([...record.findings, ...found]),
    ...addUses(record, facts, fromMicros + (facts.aheadMicros ?? 0)),
  }
  return withUnevaluated(next, report.broken[0]?.message)
}

/** Like `addPeriod`, for the whole history of another instance. The record of that instance's own resets is added too. */
export const addInstance = (record: ResetRecord, period: DiscardedPeriod): ResetRecord => {
  const other = E.isRight(period.evaluation) ? period.evaluation.right.record : undefined
  if (other === undefined) return addPeriod(record, period)
  const findings = [...record.findings, ...other.findings]
  const combined = { ...record, findings, ...(other.lacksUses && { lacksUses: other.lacksUses }) }
  return addPeriod(withUnevaluated(combined, other.resets.unevaluated?.why), period)
}
