import * as E from 'fp-ts/lib/Either.js'
import { describeStartFailure, natsBus } from '@hsmlab/adapter-nats'
import { systemClock } from '@hsmlab/adapter-node'
import { prober } from '@hsmlab/faults'
import type { NatsAccess } from '@hsmlab/operator-api'
import { type Logger, subject } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import type { StartFailure } from '../start-failure.ts'

/**
 * Empties the feed before a saved state starts. The feed may hold records that the same HSMs signed after the save. The audit sink would
 * collect them, and then report each HSM as rolled back. The feed holds only copies of logs.
 *
 * A refused deletion does not stop the start, because the NATS user needs no permission to delete the feed, and most feeds have no such
 * records. An unavailable feed does, because it may return with them. So does a running instance on the same account: it needs its feed,
 * and a copy with its keys would answer its requests.
 */
export const emptyFeed = async (nats: NatsAccess, logger: Logger): Promise<StartFailure | undefined> => {
  const warn = (error: string): void => {
    logger.log('warn', 'the feed was not emptied, and may hold records that are newer than the saved state', { error })
  }
  const bus = await natsBus({ ...nats, name: 'operator', logger, needsFeed: true })
  if (E.isLeft(bus)) return { _tag: 'ServiceFailed', message: describeStartFailure(bus.left) }
  const isInUse = await prober(systemClock, bus.right, true)(subject(subjects.memberships))
  if (!isInUse) await bus.right.loseFeed().catch((cause: unknown) => warn(String(cause)))
  await bus.right.close()
  return isInUse ? { _tag: 'NatsAccountInUse' } : undefined
}
