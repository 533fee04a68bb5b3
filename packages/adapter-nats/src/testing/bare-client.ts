import type { NatsAccess } from '@hsmlab/protocol/local'
import { connect } from '../connect.ts'
import { securityOptions } from '../security-options.ts'

/** The NATS client with nothing of ours on top, to compare with. */
export interface BareClient {
  /** Answers each request with its own bytes. Resolves when the server knows the subscription. */
  readonly echo: (subject: string) => Promise<void>
  /** Rejects when no answer comes. */
  readonly request: (subject: string, message: Uint8Array) => Promise<unknown>
  /** Counts the messages of these subjects until the result is called. */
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
