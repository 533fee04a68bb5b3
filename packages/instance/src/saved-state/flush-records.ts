import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { withControl } from '@hsmlab/adapter-node/local'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { inTime } from '@hsmlab/ports'

/** A fault may hold the records back for ever. The audit sink itself waits two seconds for the HSMs. */
const FLUSH_MILLIS_MAX = 3000

/** Makes a running instance log the counts of key uses and the audit records that wait for their batch. A read of each has that effect. */
export const flushRecords = async (dataDirectory: string): Promise<void> =>
  // If the instance or a service is down, or a log is damaged, there is nothing that could be flushed.
  void (await withControl(dataDirectory, async ({ call }) => {
    const flushed = Promise.all([
      call('streamLog', { log: KEY_USES_LOG, from: 0, to: 0 }),
      call('audit', { from: 0, to: 0, follow: false }),
    ])
    return E.right(await inTime(systemClock, FLUSH_MILLIS_MAX, flushed))
  }))
