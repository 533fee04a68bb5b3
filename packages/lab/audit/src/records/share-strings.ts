import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'

/**
 * Returns a function that copies parsed records with less memory. Each parsed record has its own strings for the id of its HSM and for the
 * hash of the previous record, which are a third of its size. The copies are equal to the originals, also if the chain is broken.
 */
export const shareStrings = (): ((chained: ChainedAuditRecord) => ChainedAuditRecord) => {
  const newest = new Map<string, ChainedAuditRecord>()
  return ({ record, previousHash, hash }) => {
    const before = newest.get(record.hsmId)
    const copy = {
      record: { ...record, hsmId: before?.record.hsmId ?? record.hsmId },
      previousHash: before?.hash === previousHash ? before.hash : previousHash,
      hash,
    }
    newest.set(record.hsmId, copy)
    return copy
  }
}
