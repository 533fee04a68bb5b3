import * as E from 'fp-ts/lib/Either.js'
import { describeStartFailure, natsBus } from '@hsmlab/adapter-nats'
import type { Logger } from '@hsmlab/ports'
import type { NatsAccess } from '@hsmlab/protocol/local'

/**
 * Empties the feed before a saved state starts. The feed may hold records that the same HSMs signed after the save. The audit sink would
 * collect them, and then report each HSM as rolled back. The feed holds only copies of logs.
 *
 * A failure does not stop the start, because the NATS user needs no permission to delete the feed, and most feeds have no such records.
 */
export const emptyFeed = async (nats: NatsAccess, logger: Logger): Promise<void> => {
  const warn = (error: string): void =>
    logger.log('warn', 'the feed was not emptied, and may hold records that are newer than the saved state', { error })
  const bus = await natsBus({ ...nats, name: 'operator', logger })()
  if (E.isLeft(bus)) return warn(describeStartFailure(bus.left))
  await bus.right.loseFeed().catch((cause: unknown) => warn(String(cause)))
  await bus.right.close()
}
