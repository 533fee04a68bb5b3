import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AuditMethods, LocalHandlers } from '@hsmlab/protocol/local'
import type { AuditHandle } from './parts.ts'

/** Audit records in one event. They fit into a line of the socket. */
const EVENT_RECORDS_MAX = 500

/** Answers questions about the audit log. */
export const auditHandlers = (audit: AuditHandle): Omit<LocalHandlers<AuditMethods>, 'health' | 'metrics'> => ({
  audit: async ({ follow, ...range }, { emit, onGone }) => {
    const emitAll = async (records: ReadonlyArray<ChainedAuditRecord>): Promise<boolean> => {
      for (let at = 0; at < records.length; at += EVENT_RECORDS_MAX) {
        if (!(await emit({ records: records.slice(at, at + EVENT_RECORDS_MAX) }))) return false
      }
      return true
    }
    const { hsmId, from = 0, to = Infinity } = range
    const isWanted = ({ record }: ChainedAuditRecord): boolean =>
      (hsmId === undefined || record.hsmId === hsmId) && record.sequence >= from && record.sequence < to
    // Listening starts before reading, so that no record is missed. `told` prevents sending one twice.
    const told = new Map<string, number>()
    const tell = async (records: ReadonlyArray<ChainedAuditRecord>): Promise<boolean> => {
      const news = records.filter(({ record }) => record.sequence > (told.get(record.hsmId) ?? -1))
      for (const { record } of news) told.set(record.hsmId, record.sequence)
      return emitAll(news)
    }
    const gone = new Promise<void>((resolve) => onGone(resolve))
    let busy: Promise<unknown> = Promise.resolve()
    const end = audit.onRecords((records) => {
      const wanted = records.filter(isWanted)
      if (follow && wanted.length > 0) busy = busy.then(() => tell(wanted))
    })
    const read = audit.read(range, tell)
    busy = read
    const answer = await read
    if (E.isRight(answer) && follow) await gone
    end()
    await busy
    return E.isLeft(answer) ? answer : E.right({})
  },
  auditStreams: async () => {
    const streams = await audit.streams()
    return E.isLeft(streams) ? streams : E.right({ streams: streams.right })
  },
  auditHeads: async () => {
    const heads = await audit.signedHeads()
    return E.isLeft(heads) ? heads : E.right({ heads: heads.right })
  },
  auditRepairs: () => audit.repairs(),
})
