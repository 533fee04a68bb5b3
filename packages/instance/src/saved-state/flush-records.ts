import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { withControl } from '@hsmlab/adapter-node/local'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { inTime } from '@hsmlab/ports'

/** A fault may hold the records back for ever. The audit sink itself waits two seconds for the HSMs. */
const FLUSH_MILLIS_MAX = 3000

/**
 * Makes a running instance log the counts of key uses and the audit records that wait for their batch. A read of each has that effect.
 * Resolves to true if the client proxy has confirmed the write of its counts.
 */
export const flushRecords = async (dataDirectory: string): Promise<boolean> => {
  const flushed = await withControl(dataDirectory, async ({ call }) => {
    const [uses] = await Promise.all([
      inTime(systemClock, FLUSH_MILLIS_MAX, call('streamLog', { log: KEY_USES_LOG, from: 0, to: 0 })),
      inTime(systemClock, FLUSH_MILLIS_MAX, call('audit', { from: 0, to: 0, follow: false })),
    ])
    return E.right(uses !== undefined && E.isRight(uses))
  })
  return E.isRight(flushed) && flushed.right
}
