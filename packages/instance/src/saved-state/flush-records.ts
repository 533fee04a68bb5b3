import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { withControl } from '@hsmlab/adapter-node/local'
import { OPERATOR_LOG } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { BUFFERED_LOGS } from '../data-folder/data-contents.ts'

/** A fault may hold the records back for ever. The audit sink itself waits two seconds for the HSMs. */
const FLUSH_MILLIS_MAX = 3000

/**
 * Makes a running instance log the key uses, AWS calls, faults and audit records that wait for their batch. A read of each has that effect.
 * Resolves to those of `BUFFERED_LOGS` whose services have confirmed the write.
 */
export const flushRecords = async (dataDirectory: string): Promise<ReadonlyArray<string>> => {
  const flushed = await withControl(dataDirectory, async ({ call }) => {
    const flush = async (log: string): Promise<ReadonlyArray<string>> => {
      const read = await inTime(systemClock, FLUSH_MILLIS_MAX, call('streamLog', { log, from: 0, to: 0 }))
      return read !== undefined && E.isRight(read) ? [log] : []
    }
    const [logs] = await Promise.all([
      Promise.all(BUFFERED_LOGS.map(flush)),
      flush(OPERATOR_LOG),
      inTime(systemClock, FLUSH_MILLIS_MAX, call('audit', { from: 0, to: 0, follow: false })),
    ])
    return E.right(logs.flat())
  })
  // A stopped instance confirms nothing.
  return E.isRight(flushed) ? flushed.right : []
}
