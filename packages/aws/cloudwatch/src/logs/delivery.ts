import * as E from 'fp-ts/lib/Either.js'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import type { Strictness } from '@hsmlab/ports'
import type { LogEvent } from './log-event.ts'
import { type Outcome, readBackward } from './read-events.ts'

/** AWS delivers audit records after seconds or minutes, and documents no time. */
const DELIVERY_MILLIS = 5000

/** The delivery of audit records to CloudWatch Logs, as one call sees it. Only strict mode delays it. */
export interface Delivery {
  readonly delayMillis: number
  /** Cuts off the records that are still on their way, so that no page token points past them. */
  readonly delivered: (stream: AuditStream) => Outcome<AuditStream>
  /** Reports the leniency if a response has such records. */
  readonly report: (events: ReadonlyArray<LogEvent>) => void
}

export const deliveryAt = (nowMicros: number, audit: AuditReader, strictness: Strictness): Delivery => {
  const delayMillis = strictness.enforces('recent-log-event') ? DELIVERY_MILLIS : 0
  // The records of an HSM whose clock is far ahead must not stay hidden.
  const isRecent = (millis: number): boolean => Math.abs(nowMicros / 1000 - millis) < DELIVERY_MILLIS
  return {
    delayMillis,
    delivered: async (stream) => {
      if (delayMillis === 0 || !isRecent(stream.lastMicros / 1000)) return E.right(stream)
      const last = await readBackward(audit, stream, stream.records, {
        isWanted: ({ timestamp }) => !isRecent(timestamp),
        limit: 1,
      })
      return E.isLeft(last) ? last : E.right({ ...stream, records: (last.right[0]?.place ?? -1) + 1 })
    },
    report: (events) => {
      if (events.some(({ timestamp }) => isRecent(timestamp))) strictness.refuses('recent-log-event')
    },
  }
}
