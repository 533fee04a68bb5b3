import * as t from 'io-ts'
import { HsmIdCodec } from '@hsmlab/domain'

/** Audit records of one HSM by their sequence numbers, both inclusive. */
export const AuditGap = t.strict({ hsmId: HsmIdCodec, from: t.number, to: t.number })
export type AuditGap = t.TypeOf<typeof AuditGap>

/** `records 0x5 to 0x7 of hsm-…`: sequence numbers as CloudHSM prints them. */
export const auditGapText = ({ hsmId, from, to }: AuditGap): string => {
  const first = `0x${from.toString(16)}`
  return from === to ? `record ${first} of ${hsmId}` : `records ${first} to 0x${to.toString(16)} of ${hsmId}`
}

/**
 * The audit sink's log was damaged and rebuilt from its readable records. `records`: the number of unreadable records.
 * `damaged`: the audit records in them, as far as known. `signatures`: the audit records whose signature was lost.
 * `sound`: the ranges that were read without a gap.
 */
export const AuditRepair = t.strict({
  atMicros: t.number,
  why: t.string,
  /** The folder with the damaged log. */
  keptIn: t.string,
  records: t.number,
  damaged: t.readonlyArray(AuditGap),
  signatures: t.readonlyArray(AuditGap),
  sound: t.readonlyArray(AuditGap),
})
export type AuditRepair = t.TypeOf<typeof AuditRepair>
export type AuditDamage = Pick<AuditRepair, 'records' | 'damaged' | 'signatures' | 'sound'>

/** The damaged records by HSM and sequence number, as a part of a sentence. */
export const auditDamageText = ({ records, damaged, signatures, sound }: AuditDamage): string => {
  const named = [
    ...damaged.map(auditGapText),
    ...signatures.map((signed) => `the signature over ${auditGapText(signed)}`),
  ]
  if (named.length > 0) return named.join(', ')
  if (sound.length === 0) return 'all that was in it'
  return records === 0
    ? 'none of the records that it is known to have had'
    : `everything after ${sound.map(auditGapText).join(', ')}`
}
