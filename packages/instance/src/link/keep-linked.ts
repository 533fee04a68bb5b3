import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { Logger } from '@hsmlab/ports'
import { type GreetedLink, type GreetingOptions, greetOperator } from './greet-operator.ts'
import { isRefusal, type Refusal } from './refusal.ts'

const RETRY_MILLIS = 250

export type OperatorLink = Readonly<{
  /** Resolves when the operator refuses this process. */
  refused: Promise<Refusal>
  close: () => Promise<void>
}>

/**
 * Maintains a service's link to the operator. The service also works without the link. `greeting` is called for each attempt. Resolves
 * after the first attempt, even if it fails.
 */
export const keepLinked = async (greeting: () => GreetingOptions, logger: Logger): Promise<OperatorLink> => {
  let isClosed = false
  let link: GreetedLink | undefined

  const greetAgain = (): ReturnType<typeof greetOperator> => {
    const { hello, ...options } = greeting()
    const since = link && { millisSincePing: link.millisSincePing(), operatorStartMicros: link.operatorStartMicros }
    return greetOperator({ ...options, hello: { ...hello, ...since } })
  }

  const keep = async (first: Awaited<ReturnType<typeof greetOperator>>): Promise<Refusal> => {
    /** The last logged error code, so that a long outage of the operator is logged only once. */
    let logged = ''
    for (let greeted = first; ; greeted = await greetAgain()) {
      if (E.isRight(greeted)) {
        if (logged !== '') logger.log('info', 'the operator answers again')
        logged = ''
        link = greeted.right
        if (isClosed) link.close()
        await link.closed
      } else if (isRefusal(greeted.left)) return greeted.left
      else if (logged !== greeted.left.code) {
        logged = greeted.left.code
        logger.log('warn', `${greeted.left.message} This service goes on without it.`)
      }
      await after(RETRY_MILLIS, undefined, { ref: false })
      if (isClosed) return new Promise<never>(() => undefined)
    }
  }

  return {
    refused: keep(await greetOperator(greeting())),
    close: async () => {
      isClosed = true
      link?.close()
    },
  }
}
