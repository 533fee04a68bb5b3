import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import {
  type AuditRecord,
  auditText,
  type ChainedAuditRecord,
  chainAuditRecord,
  emptyAuditHead,
} from '@hsmlab/domain/hsm'
import type { AuditReader } from '@hsmlab/operator-api'

type ScriptedRecord = Pick<AuditRecord, 'opcode'> & Partial<AuditRecord> & Readonly<{ timeMicros: number }>

/** A fake audit log whose records a test supplies. */
export const scriptedAudit = () => {
  const logs = new Map<HsmId, Readonly<{ clusterId: ClusterId; records: ChainedAuditRecord[] }>>()
  let isAway = false
  const away = E.left({ code: 'ServiceAway', message: 'nobody answers' })
  const reader: AuditReader = {
    read: async ({ hsmId, from = 0, to = Infinity }, visit) => {
      if (isAway) return away
      const records = hsmId === undefined ? [] : (logs.get(hsmId)?.records ?? [])
      await visit(records.filter(({ record: { sequence } }) => sequence >= from && sequence < to))
      return E.right(undefined)
    },
    streams: async () => {
      if (isAway) return away
      return E.right(
        [...logs].map(([hsmId, { clusterId, records }]) => ({
          clusterId,
          hsmId,
          records: records.length,
          textBytes: records.reduce((sum, { record }) => sum + auditText(record).length, 0),
          firstMicros: records[0]?.record.timeMicros ?? 0,
          lastMicros: records.at(-1)?.record.timeMicros ?? 0,
        })),
      )
    },
  }
  return {
    ...reader,
    goAway: (away: boolean): void => {
      isAway = away
    },
    append: (clusterId: string, hsm: string, scripted: ReadonlyArray<ScriptedRecord>): void => {
      const hsmId = hsm as HsmId
      const records: ChainedAuditRecord[] = logs.get(hsmId)?.records ?? []
      for (const each of scripted) {
        const last = records.at(-1)
        const record: AuditRecord = {
          version: 1,
          hsmId,
          sequence: records.length,
          rebootCounter: 1,
          session: 1,
          responseCode: 0,
          responseText: 'SUCCESS',
          logType: 'MINIMAL_LOG_ENTRY',
          ...each,
        }
        const head = { ...emptyAuditHead(hsmId), length: records.length, ...(last && { hash: last.hash }) }
        records.push(chainAuditRecord(head, record).chained)
      }
      logs.set(hsmId, { clusterId: clusterId as ClusterId, records })
    },
  }
}
