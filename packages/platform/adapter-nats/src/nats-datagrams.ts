import { type Datagrams, type Logger, MESSAGE_BYTES_MAX } from '@hsmlab/ports'
import { afterInput } from './after-input.ts'
import type { Connection } from './connection.ts'
import { ownBytes } from './own-bytes.ts'

/** One-way messages over core NATS. They are lost while the connection is down. */
export const natsDatagrams = (
  connection: Connection,
  logger: Logger,
  subjectOf: (at: string) => string,
): Datagrams => ({
  afterInput,
  send: (to, message) => {
    if (!connection.isUp() || message.length > MESSAGE_BYTES_MAX) return
    connection.nats.publish(subjectOf(to), ownBytes(message))
  },
  listen: (at, receive) => {
    const subscription = connection.nats.subscribe(subjectOf(at), {
      callback: (error, { data }) => {
        if (error !== null) return logger.log('error', 'NATS refused a subscription', { at, error: error.message })
        try {
          receive(ownBytes(data))
        } catch (thrown) {
          // The client stops reading when a callback throws.
          logger.log('error', 'a message handler failed unexpectedly', {
            at,
            error: thrown instanceof Error ? thrown.name : 'unknown',
          })
        }
      },
    })
    return () => subscription.unsubscribe()
  },
})
