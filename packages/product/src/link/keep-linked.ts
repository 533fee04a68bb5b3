import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { Dialed } from '@hsmlab/adapter-node/link'
import type { Logger } from '@hsmlab/ports'
import { type Greeting, greetOperator, NO_ANSWER } from './greet-operator.ts'

const RETRY_MILLIS = 250

export type Linked = Readonly<{
  /** Resolves with the reason when the operator does not want this process. */
  refused: Promise<string>
  close: () => Promise<void>
}>

/** Keeps a service's link to the operator. The service works without it. Resolves after the first attempt, however it ends. */
export const keepLinked = async (greeting: Greeting, logger: Logger): Promise<Linked> => {
  let isClosed = false
  let link: Dialed | undefined

  const keep = async (first: Awaited<ReturnType<typeof greetOperator>>): Promise<string> => {
    /** What the log has said last: an operator that stays away fills no log. */
    let told = ''
    for (let greeted = first; ; greeted = await greetOperator(greeting)) {
      if (E.isRight(greeted)) {
        if (told !== '') logger.log('info', 'the operator answers again')
        told = ''
        link = greeted.right
        if (isClosed) link.close()
        await link.closed
      } else if (!NO_ANSWER.includes(greeted.left.code)) return greeted.left.message
      else if (told !== greeted.left.code) {
        told = greeted.left.code
        logger.log('warn', `${greeted.left.message} This service goes on without it.`)
      }
      await after(RETRY_MILLIS, undefined, { ref: false })
      if (isClosed) return 'it has stopped'
    }
  }

  return {
    refused: keep(await greetOperator(greeting)),
    close: async () => {
      isClosed = true
      link?.close()
    },
  }
}
