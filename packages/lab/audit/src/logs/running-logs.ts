import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import type { HasSha256 } from '@hsmlab/event-store'
import type { AsyncResult, LogContext, LogEnd, LogName, LogOffer } from '@hsmlab/operator-api'
import type { Logs, LogSource } from './log-source.ts'
import { absentLog, serviceAway } from './out-of-reach.ts'
import { type Control, readRunningLog } from './read-running-log.ts'

const liveOf = (control: Control, log: LogName): LogSource['live'] => {
  return async () => {
    const chunks: Uint8Array[] = []
    const answer = await control.call('liveState', { log }, ({ bytes }) => chunks.push(fromBase64(bytes)))
    if (E.isLeft(answer)) return answer
    return E.right({ length: answer.right.length, bytes: new Uint8Array(Buffer.concat(chunks)) })
  }
}

const endOf = async (control: Control, log: LogName): AsyncResult<LogEnd> => {
  const labels: Array<LogEnd['labels'][number]> = []
  const answer = await control.call('logEnd', { log }, (event) => labels.push(...event.labels))
  return E.isLeft(answer) ? answer : E.right({ ...answer.right, labels })
}

const contextOf =
  (control: Control, log: LogName): NonNullable<LogSource['contextAt']> =>
  async (length, handles) => {
    const records: Array<LogContext['records'][number]> = []
    const answer = await control.call('logContext', { log, length, handles }, ({ record }) => records.push(record))
    return E.isLeft(answer) ? answer : E.right({ ...answer.right, records })
  }

const sourceOf = (control: Control, env: HasSha256, offer: LogOffer): LogSource => {
  const { log, length, is } = offer
  if (is === 'away') return absentLog(log, serviceAway)
  const read = readRunningLog(control, env, offer)
  if (is === 'stored') return { log, read, live: undefined }
  return {
    log,
    length,
    read,
    live: liveOf(control, log),
    ...(HsmIdCodec.is(log) && { end: () => endOf(control, log), contextAt: contextOf(control, log) }),
  }
}

/** The logs that the services of a running instance stream, cut at this moment. Those with a live state come first. */
export const runningLogs = async (control: Control, env: HasSha256, cut = true): AsyncResult<Logs> => {
  const answer = await control.call('logs', { all: true, cut })
  if (E.isLeft(answer)) return answer
  const offers = answer.right.logs.toSorted((a, b) => Number(a.is !== undefined) - Number(b.is !== undefined))
  return E.right({ isRunning: true, sources: offers.map((offer) => sourceOf(control, env, offer)) })
}
