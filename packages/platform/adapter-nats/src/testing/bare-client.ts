import { connect } from '@nats-io/transport-node'
import type { NatsAccess } from '@hsmlab/operator-api'
import { securityOptions } from '../security-options.ts'

/** The plain NATS client without hsmlab's bus, as a baseline for comparisons. */
export interface BareClient {
  /** Echoes each request. Resolves when the server has registered the subscription. */
  readonly echo: (subject: string) => Promise<void>
  /** Rejects if no reply arrives. */
  readonly request: (subject: string, message: Uint8Array) => Promise<unknown>
  /** Counts the messages on these subjects until the returned function is called. */
  readonly count: (subjects: ReadonlyArray<string>) => () => number
  readonly close: () => Promise<void>
}

const ANSWER_WITHIN_MILLIS = 10_000

/** Connects to the first server that answers. Rejects when none does. */
export const bareClient = async (access: NatsAccess): Promise<BareClient> => {
  const nats = await connect({
    servers: [...access.servers],
    noRandomize: true,
    noAsyncTraces: true,
    ...securityOptions(access),
  })
  return {
    echo: (subject) => {
      nats.subscribe(subject, { callback: (error, asked) => void (error === null && asked.respond(asked.data)) })
      return nats.flush()
    },
    request: (subject, message) => nats.request(subject, message, { timeout: ANSWER_WITHIN_MILLIS }),
    count: (subjects) => {
      const subscriptions = subjects.map((subject) => nats.subscribe(subject, { callback: () => undefined }))
      return () => {
        for (const each of subscriptions) each.unsubscribe()
        return subscriptions.reduce((sum, each) => sum + each.getReceived(), 0)
      }
    },
    close: () => nats.close(),
  }
}
