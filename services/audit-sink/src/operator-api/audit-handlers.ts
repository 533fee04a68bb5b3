import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AuditHandle, AuditReader } from '@hsmlab/operator-api'
import type { AuditSink } from '../audit-sink.ts'
import { sinkPositions } from '../state.ts'

/** The maximum number of audit records per event, so that an event fits into one line of the socket protocol. */
const EVENT_RECORDS_MAX = 500

const forkedIn = ({ state }: Pick<AuditSink, 'state'>): ReadonlyArray<HsmId> =>
  [...state.logs.values()].flatMap(({ hsmId, forkedAt }) => (forkedAt === undefined ? [] : hsmId))

/** The API of an audit sink in this process. `reader` reads its stored records. */
export const auditHandlers = (
  sink: Pick<AuditSink, 'onRecords' | 'refresh' | 'state' | 'signedHeads' | 'repairs' | 'lost'> &
    Readonly<{ isStopped?: () => boolean }>,
  reader: AuditReader,
): AuditHandle => ({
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
    // Listening starts before reading, so that no record is missed. `lastSent` prevents sending one twice.
    const lastSent = new Map<string, number>()
    const sendNew = async (records: ReadonlyArray<ChainedAuditRecord>): Promise<boolean> => {
      const news = records.filter(({ record }) => record.sequence > (lastSent.get(record.hsmId) ?? -1))
      for (const { record } of news) lastSent.set(record.hsmId, record.sequence)
      return emitAll(news)
    }
    const disconnected = new Promise<void>((resolve) => onGone(resolve))
    let busy: Promise<unknown> = Promise.resolve()
    const onRecords = (records: ReadonlyArray<ChainedAuditRecord>): void => {
      const wanted = records.filter(isWanted)
      if (wanted.length > 0) busy = busy.then(() => sendNew(wanted))
    }
    const unsubscribe = follow ? sink.onRecords(onRecords) : undefined
    const reading = reader.read(range, sendNew)
    busy = reading
    const read = await reading
    if (E.isRight(read) && follow) await disconnected
    unsubscribe?.()
    await busy
    return E.isLeft(read) ? read : E.right({})
  },
  auditStreams: async () => {
    const streams = await reader.streams()
    return E.isLeft(streams) ? streams : E.right({ streams: streams.right })
  },
  auditHeads: async ({ fresh = false }) => {
    if (fresh) await sink.refresh()
    return E.right({ heads: sink.signedHeads(), forked: forkedIn(sink) })
  },
  sinkPositions: async () => E.right({ positions: sinkPositions(sink.state), isStopped: sink.isStopped?.() === true }),
  auditRepairs: async () => {
    const forked = forkedIn(sink)
    return E.right({ repairs: sink.repairs(), lost: sink.lost(), ...(forked.length > 0 && { forked }) })
  },
})
