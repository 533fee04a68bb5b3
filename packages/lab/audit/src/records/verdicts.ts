import { ed25519 } from '@noble/curves/ed25519.js'
import { fromBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import {
  type AuditFinding,
  type AuditHead,
  auditHeadStatement,
  type ChainedAuditRecord,
  verifyAuditChain,
} from '@hsmlab/domain/hsm'
import type { SignedAuditHead } from '@hsmlab/protocol'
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

type Verify = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean

/** A browser has no synchronous native engine. */
const pureVerify: Verify = (publicKey, message, signature) => {
  try {
    return ed25519.verify(signature, message, publicKey)
  } catch {
    return false // The key or the signature is malformed.
  }
}

/** The heads with a valid Ed25519 signature. */
const signedAmong = (heads: ReadonlyArray<SignedAuditHead>, verify: Verify): ReadonlyArray<AuditHead> =>
  heads.flatMap(({ head, identityKey, signature }) =>
    verify(fromBase64(identityKey), utf8Bytes(auditHeadStatement(head)), fromBase64(signature)) ? head : [],
  )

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
  const signed = signedAmong(own, pureVerify)
  // Records before this batch do not count as missing.
  const isBefore = (finding: AuditFinding): boolean =>
    finding._tag === 'RecordsRemoved' && finding.from === 0 && first > 0
  return {
    forgedHeads: own.length - signed.length,
    findings: verifyAuditChain(hsmId, batch, signed).filter((finding) => !isBefore(finding)),
  }
}

/** Checks each HSM's records against its heads. An HSM whose records are all missing is still detected through its heads. */
export const auditVerdicts = (
  { records, heads, forked }: Omit<KeptAudit, 'repairs'>,
  engine: Readonly<{ sha256: (bytes: Uint8Array) => Uint8Array; ed25519: Readonly<{ verify: Verify }> }>,
): ReadonlyArray<AuditVerdict> => {
  const hsmIds = new Set([...records.map(({ record }) => record.hsmId), ...heads.map(({ head }) => head.hsmId)])
  return [...hsmIds].sort().map((hsmId) => {
    const own = records.filter(({ record }) => record.hsmId === hsmId)
    const ownHeads = heads.filter(({ head }) => head.hsmId === hsmId)
    const signed = signedAmong(ownHeads, engine.ed25519.verify)
    const forks = forked.includes(hsmId) ? [{ _tag: 'HistoryForked', from: own.length } as const] : []
    return {
      hsmId,
      records: own.length,
      signedUpTo: signed.reduce((length, head) => Math.max(length, head.length), 0),
      forgedHeads: ownHeads.length - signed.length,
      findings: [...verifyAuditChain(hsmId, own, signed, engine.sha256), ...forks],
    }
  })
}
