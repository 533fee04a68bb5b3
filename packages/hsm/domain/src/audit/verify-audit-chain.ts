import type { Tagged } from '@hsmlab/base'
import type { HsmId } from '../identifiers.ts'
import { longestIncreasing } from './longest-increasing.ts'
import { auditHash, type AuditHead, type ChainedAuditRecord, emptyAuditHead, type Sha256 } from './audit-chain.ts'

/** A finding in an audit log. Sequence numbers are those of CloudHSM's `Sequence No`; ranges are inclusive. */
export type AuditFinding =
  /** The record does not match its hash. */
  | Tagged<'RecordChanged', { sequence: number }>
  | Tagged<'RecordsRemoved', { from: number; to: number }>
  /** Records that a signed head covers are missing at the end. */
  | Tagged<'LogCut', { from: number; to: number }>
  /** The record is out of order. */
  | Tagged<'RecordMoved', { sequence: number }>
  | Tagged<'RecordRepeated', { sequence: number }>
  /** The record and its predecessor each match their hash, but are not linked. One of the two was replaced. */
  | Tagged<'LinkBroken', { sequence: number }>
  /** The record belongs to another HSM. */
  | Tagged<'RecordForeign', { sequence: number; hsmId: HsmId }>
  /** The chain is consistent, but differs from the chain that the HSM signed. Records in this range were rewritten. */
  | Tagged<'LogRewritten', { from: number; to: number }>
  /** The HSM's own log does not continue the history that it signed. Its records from this number on cannot be collected. */
  | Tagged<'HistoryForked', { from: number }>

const orderFindings = (log: ReadonlyArray<ChainedAuditRecord>): ReadonlyArray<AuditFinding> => {
  const inOrder = new Set(longestIncreasing(log.map(({ record }) => record.sequence)))
  const seen = new Set<number>()
  return log.flatMap(({ record: { sequence } }, place): ReadonlyArray<AuditFinding> => {
    const repeated = seen.has(sequence)
    seen.add(sequence)
    if (repeated) return [{ _tag: 'RecordRepeated', sequence }]
    return inOrder.has(place) ? [] : [{ _tag: 'RecordMoved', sequence }]
  })
}

const recordFinding = (
  hsmId: HsmId,
  { record, previousHash, hash }: ChainedAuditRecord,
  sha256: Sha256 | undefined,
): AuditFinding | undefined => {
  const { sequence } = record
  if (record.hsmId !== hsmId) return { _tag: 'RecordForeign', sequence, hsmId: record.hsmId }
  return auditHash(previousHash, record, sha256) === hash ? undefined : { _tag: 'RecordChanged', sequence }
}

/** Checks the link between a record and its predecessor by sequence number. */
const linkFinding = (
  before: ChainedAuditRecord | undefined,
  genesis: AuditHead,
  { record: { sequence }, previousHash }: ChainedAuditRecord,
): AuditFinding | undefined => {
  const expected = before === undefined ? 0 : before.record.sequence + 1
  if (sequence > expected) return { _tag: 'RecordsRemoved', from: expected, to: sequence - 1 }
  const hashBefore = before === undefined ? genesis.hash : before.hash
  return sequence < expected || previousHash === hashBefore ? undefined : { _tag: 'LinkBroken', sequence }
}

/** Compares each signed head with the last record that it covers. */
const headFindings = (
  bySequence: ReadonlyMap<number, ChainedAuditRecord>,
  highest: number,
  heads: ReadonlyArray<AuditHead>,
): ReadonlyArray<AuditFinding> => {
  const findings: AuditFinding[] = []
  const longest = heads.reduce((length, head) => Math.max(length, head.length), 0)
  let intactLength = 0
  for (const { length, hash } of [...heads].sort((a, b) => a.length - b.length)) {
    const last = bySequence.get(length - 1)
    if (last !== undefined && last.hash !== hash) {
      findings.push({ _tag: 'LogRewritten', from: intactLength, to: length - 1 })
    }
    intactLength = Math.max(intactLength, length)
  }
  if (longest > highest + 1) findings.push({ _tag: 'LogCut', from: highest + 1, to: longest - 1 })
  return findings
}

/**
 * Verifies one HSM's stored audit log. `heads` are the HSM's signed heads, whose signatures the caller has verified. Only they can reveal a
 * truncated or rechained log. No findings means that the log is complete and unaltered up to the newest head.
 */
export const verifyAuditChain = (
  hsmId: HsmId,
  log: ReadonlyArray<ChainedAuditRecord>,
  heads: ReadonlyArray<AuditHead> = [],
  sha256?: Sha256,
): ReadonlyArray<AuditFinding> => {
  const genesis = emptyAuditHead(hsmId)
  const findings = [...orderFindings(log)]
  const ordered = [...log].sort((a, b) => a.record.sequence - b.record.sequence)
  const bySequence = new Map<number, ChainedAuditRecord>()
  let before: ChainedAuditRecord | undefined
  for (const chained of ordered) {
    const changed = recordFinding(hsmId, chained, sha256)
    const unlinked = linkFinding(before, genesis, chained)
    if (changed !== undefined) findings.push(changed)
    if (changed !== undefined && unlinked?._tag === 'RecordsRemoved') continue // The sequence number of a changed record cannot be trusted.
    if (unlinked !== undefined) findings.push(unlinked)
    bySequence.getOrInsert(chained.record.sequence, chained)
    before = chained
  }
  const ours = heads.filter((head) => head.hsmId === hsmId)
  return [...findings, ...headFindings(bySequence, before?.record.sequence ?? -1, ours)]
}

const range = (from: number, to: number): string =>
  from === to ? `record 0x${from.toString(16)}` : `records 0x${from.toString(16)} to 0x${to.toString(16)}`

export const describeAuditFinding = (finding: AuditFinding): string => {
  switch (finding._tag) {
    case 'RecordChanged':
      return `${range(finding.sequence, finding.sequence)} was changed`
    case 'RecordsRemoved':
      return `${range(finding.from, finding.to)} removed`
    case 'LogCut':
      return `the log was cut: ${range(finding.from, finding.to)} missing at its end`
    case 'RecordMoved':
      return `${range(finding.sequence, finding.sequence)} is out of order`
    case 'RecordRepeated':
      return `${range(finding.sequence, finding.sequence)} is in the log more than once`
    case 'LinkBroken':
      return `${range(finding.sequence, finding.sequence)} does not follow the record before it: one of them was exchanged`
    case 'RecordForeign':
      return `${range(finding.sequence, finding.sequence)} belongs to ${finding.hsmId}`
    case 'LogRewritten':
      return `${range(finding.from, finding.to)} rewritten: not the log that the HSM signed`
    case 'HistoryForked':
      return `the HSM's storage was rolled back or replaced: its log contradicts the ${finding.from} records that it signed before. Its later records are not collected, so replace it`
  }
}
