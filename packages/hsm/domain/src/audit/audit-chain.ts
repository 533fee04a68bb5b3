import * as t from 'io-ts'
import { sha256 as pureSha256 } from '@noble/hashes/sha2.js'
import { canonicalJson, utf8Bytes } from '@hsmlab/base'
import { type HsmId, HsmIdCodec } from '../identifiers.ts'
import { AuditRecord, Count } from './audit-record.ts'

/** SHA-256 in lower-case hex. */
const Hash = t.refinement(t.string, (text) => /^[0-9a-f]{64}$/.test(text), 'Hash')

/** A record in its HSM's hash chain. It carries both hashes, so that it can be verified even if its neighbour is missing. */
export const ChainedAuditRecord = t.strict({ record: AuditRecord, previousHash: Hash, hash: Hash })
export type ChainedAuditRecord = t.TypeOf<typeof ChainedAuditRecord>

/** The end of a chain: `length` records, of which the last has `hash`. */
export const AuditHead = t.strict({ hsmId: HsmIdCodec, length: Count, hash: Hash })
export type AuditHead = t.TypeOf<typeof AuditHead>

/** The head of an empty chain. It binds the chain to its HSM. */
export const emptyAuditHead = (hsmId: HsmId): AuditHead => ({
  hsmId,
  length: 0,
  hash: pureSha256(utf8Bytes(`hsmlab audit chain 1\n${hsmId}\n`)).toHex(),
})

/** A caller with a crypto engine passes its SHA-256, which is much faster than the pure implementation. */
export type Sha256 = (bytes: Uint8Array) => Uint8Array

/** SHA-256 over the previous hash (as 64 hex digits), a line end, and the record's canonical JSON. */
export const auditHash = (previousHash: string, record: AuditRecord, sha256: Sha256 = pureSha256): string =>
  sha256(utf8Bytes(`${previousHash}\n${canonicalJson(record)}`)).toHex()

/** Appends `record` to the chain that ends at `head`. The record's `sequence` is `head.length`. */
export const chainAuditRecord = (
  head: AuditHead,
  record: AuditRecord,
  sha256?: Sha256,
): Readonly<{ chained: ChainedAuditRecord; head: AuditHead }> => {
  const hash = auditHash(head.hash, record, sha256)
  return {
    chained: { hash, previousHash: head.hash, record },
    head: { hsmId: head.hsmId, length: head.length + 1, hash },
  }
}

/** The text that an HSM signs to attest the length and hash of its audit log. */
export const auditHeadStatement = ({ hsmId, length, hash }: AuditHead): string =>
  `hsmlab audit head 1\n${hsmId}\n${length}\n${hash}\n`
