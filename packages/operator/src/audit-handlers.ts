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
    let finish = (_isLost: boolean): void => undefined
    const finished = new Promise<boolean>((resolve) => (finish = resolve))
    onGone(() => finish(false))
    let busy: Promise<unknown> = Promise.resolve()
    const hear = (records: ReadonlyArray<ChainedAuditRecord>): void => {
      const wanted = records.filter(isWanted)
      if (wanted.length > 0) busy = busy.then(() => tell(wanted))
    }
    const end = follow ? audit.onRecords(hear, () => finish(true)) : undefined
    const read = audit.read(range, tell)
    busy = read
    const answer = await read
    const isLost = E.isRight(answer) && follow && (await finished)
    end?.()
    await busy
    if (isLost) return E.left({ code: 'ServiceAway', message: 'The audit sink has gone.' })
    return E.isLeft(answer) ? answer : E.right({})
  },
  auditStreams: async () => {
    const streams = await audit.streams()
    return E.isLeft(streams) ? streams : E.right({ streams: streams.right })
  },
  auditHeads: (options) => audit.signedHeads(options),
  auditRepairs: () => audit.repairs(),
})
