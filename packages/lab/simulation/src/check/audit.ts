import * as E from 'fp-ts/lib/Either.js'
import type { AuditSink } from '@hsmlab/audit-sink'
import { canonicalJson } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/crypto'
import {
  type AuditCursor,
  auditOf,
  type AuditRecord,
  type ChainedAuditRecord,
  describeAuditFinding,
  firstAuditCursor,
  verifyAuditChain,
} from '@hsmlab/domain/hsm'
import type { HsmId } from '@hsmlab/domain'
import type { HsmLogFacts } from './durability.ts'
import type { Violation } from './violation.ts'

const broken = (what: string): Violation => ({ promise: 'P6', what })

/** The audit records that the log of an HSM must produce. */
const expectedRecords = ({ facts }: HsmLogFacts): ReadonlyArray<AuditRecord> => {
  const records: AuditRecord[] = []
  let cursor: AuditCursor = firstAuditCursor
  for (const fact of facts) {
    const audited = auditOf(cursor, fact)
    cursor = audited.cursor
    records.push(...audited.records)
  }
  return records
}

/**
 * P6: the audit log has every audited fact of every HSM whose log survives, in order, and its hash chain is valid.
 * `audited`: the number of records of each HSM's log that are on the sink's disk. Later ones may still be missing.
 */
export const checkAudit = async (
  sink: AuditSink,
  logs: ReadonlyArray<HsmLogFacts>,
  audited: ReadonlyMap<string, number>,
  { sha256 }: Pick<CryptoEngine, 'sha256'>,
): Promise<ReadonlyArray<Violation>> => {
  const keptOf = new Map<HsmId, ChainedAuditRecord[]>(logs.map(({ hsmId }) => [hsmId, []]))
  const read = await sink.read({}, (records) => {
    for (const each of records) keptOf.get(each.record.hsmId)?.push(each)
  })
  if (E.isLeft(read)) return [broken(`the audit log cannot be read: ${read.left._tag}`)]
  const violations: Violation[] = []
  for (const log of logs) {
    const { hsmId } = log
    const kept = keptOf.get(hsmId) ?? []
    const findings = verifyAuditChain(hsmId, kept, [], sha256)
    violations.push(...findings.map((finding) => broken(`${hsmId}: ${describeAuditFinding(finding)}`)))
    const expected = expectedRecords({ ...log, facts: log.facts.slice(0, audited.get(hsmId) ?? 0) })
    const differs = expected.findIndex((record, i) => canonicalJson(record) !== canonicalJson(kept[i]?.record ?? null))
    if (differs >= 0) {
      const what = `${hsmId}: of ${expected.length} audited facts ${kept.length} are kept; number ${differs} is the first`
      violations.push(broken(`${what} that is missing or another one`))
    }
    const forkedAt = sink.state.logs.get(hsmId)?.forkedAt
    if (forkedAt !== undefined)
      violations.push(broken(`${hsmId} is reported with a changed history from ${forkedAt} on`))
  }
  return violations
}
