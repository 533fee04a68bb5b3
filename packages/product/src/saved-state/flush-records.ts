import { withControl } from '@hsmlab/adapter-node/local'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'

/** Makes a running instance log the counts of key uses and the audit records that wait for their batch. A read of each has that effect. */
export const flushRecords = async (dataDirectory: string): Promise<void> =>
  // If the instance or a service is down, or a log is damaged, there is nothing that could be flushed.
  void (await withControl(dataDirectory, async ({ call }) => {
    const [counts] = await Promise.all([
      call('streamLog', { log: KEY_USES_LOG, from: 0, to: 0 }),
      call('audit', { from: 0, to: 0, follow: false }),
    ])
    return counts
  }))
