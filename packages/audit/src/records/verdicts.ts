import { ed25519 } from '@noble/curves/ed25519.js'
import type { HsmId } from '@hsmlab/domain'
import {
  type AuditFinding,
  type AuditHead,
  auditHeadStatement,
  type ChainedAuditRecord,
  verifyAuditChain,
} from '@hsmlab/domain/hsm'
import { fromBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import type { SignedAuditHead } from '@hsmlab/protocol/local'
import type { KeptAudit } from './stored-audit.ts'

/** The result for the audit log of one HSM. Its signature covers the first `signedUpTo` records. */
export type AuditVerdict = Readonly<{
  hsmId: HsmId
  records: number
  signedUpTo: number
  /** Heads without a valid signature of the HSM. */
  forgedHeads: number
  findings: ReadonlyArray<AuditFinding>
}>

/** Whether the HSM signed the head, with Ed25519. */
const isSigned = ({ head, identityKey, signature }: SignedAuditHead): boolean => {
  try {
    return ed25519.verify(fromBase64(signature), utf8Bytes(auditHeadStatement(head)), fromBase64(identityKey))
  } catch {
    return false // The key or the signature is malformed.
  }
}

/**
 * Checks a batch of one HSM's records, in sequence order, against each other and against the heads that cover them. Use this for logs that
 * do not fit in memory: repeat the last record of each batch at the start of the next.
 */
export const verifyAuditBatch = (
  hsmId: HsmId,
  batch: ReadonlyArray<ChainedAuditRecord>,
  heads: ReadonlyArray<SignedAuditHead>,
): Readonly<{ forgedHeads: number; findings: ReadonlyArray<AuditFinding> }> => {
  const [first, last] = [batch[0]?.record.sequence ?? 0, batch.at(-1)?.record.sequence ?? -1]
  const own = heads.filter(({ head }) => head.hsmId === hsmId && head.length > first && head.length <= last + 1)
  const signed = own.filter(isSigned).map(({ head }) => head)
  // Records before this batch do not count as missing.
  const isBefore = (finding: AuditFinding): boolean =>
    finding._tag === 'RecordsRemoved' && finding.from === 0 && first > 0
  return {
    forgedHeads: own.length - signed.length,
    findings: verifyAuditChain(hsmId, batch, signed).filter((finding) => !isBefore(finding)),
  }
}

/** Checks each HSM's records against its heads. An HSM whose records are all missing is still detected through its heads. */
export const auditVerdicts = ({ records, heads, forked }: Omit<KeptAudit, 'repairs'>): ReadonlyArray<AuditVerdict> => {
  const hsmIds = new Set([...records.map(({ record }) => record.hsmId), ...heads.map(({ head }) => head.hsmId)])
  return [...hsmIds].sort().map((hsmId) => {
    const own = records.filter(({ record }) => record.hsmId === hsmId)
    const ownHeads = heads.filter(({ head }) => head.hsmId === hsmId)
    const signed: ReadonlyArray<AuditHead> = ownHeads.filter(isSigned).map(({ head }) => head)
    const forks = forked.includes(hsmId) ? [{ _tag: 'HistoryForked', from: own.length } as const] : []
    return {
      hsmId,
      records: own.length,
      signedUpTo: signed.reduce((length, head) => Math.max(length, head.length), 0),
      forgedHeads: ownHeads.length - signed.length,
      findings: [...verifyAuditChain(hsmId, own, signed), ...forks],
    }
  })
}

/** Whether the HSM's audit log is complete and unaltered. */
export const isIntact = ({ findings, forgedHeads }: AuditVerdict): boolean => findings.length === 0 && forgedHeads === 0
