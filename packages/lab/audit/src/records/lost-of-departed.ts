import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import { auditOf, decodeHsmFact, firstAuditCursor } from '@hsmlab/domain/hsm'
import type { AuditGap } from '@hsmlab/protocol'
import type { Logs } from '../logs/log-source.ts'
import { departuresIn } from '../replay/departures.ts'
import type { AuditResults } from './kept-audit.ts'

/**
 * Finds the records that an audit log repair removed for HSMs that had already left their cluster and could not resend them. If all records
 * and signatures of an HSM are gone, its own event log on disk is the only evidence that they existed.
 */
export const lostOfDeparted = async (logs: Logs, { ends, repairs }: AuditResults): Promise<ReadonlyArray<AuditGap>> => {
  const repairedAt = repairs.at(-1)?.atMicros
  if (repairedAt === undefined) return []
  const departures = await departuresIn(logs)
  const lost: AuditGap[] = []
  for (const { log: hsmId, read } of logs.sources) {
    if (!HsmIdCodec.is(hsmId) || !departures.has(hsmId)) continue
    let cursor = firstAuditCursor
    // A damaged log is read up to the damage, which gives a lower bound. `replay --verify` reports the damage.
    void (await read(undefined, (_, payload) => {
      const fact = decodeHsmFact(payload)
      if (E.isLeft(fact) || fact.right.at > repairedAt || fact.right.event.type === 'HsmZeroized') return false
      cursor = auditOf(cursor, fact.right).cursor
      return true
    }))
    const from = ends.get(hsmId) ?? 0
    if (from < cursor.sequence) lost.push({ hsmId, from, to: cursor.sequence - 1 })
  }
  return lost
}
