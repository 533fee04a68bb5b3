import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { clientOver } from '@hsmlab/adapter-node/link'
import { LOCAL_ERROR, type LocalClient, type LocalMethods } from '@hsmlab/protocol/local'
import { STREAMS } from './greet-operator.ts'
import type { Links } from './hub.ts'

const RETRY_MILLIS = 50

export type LinkClientOptions = Readonly<{
  /** A service that is away on purpose: nobody waits for it. */
  isPaused?: () => boolean
  /** A service that is being started again. Calls that have a time-out to reconnect wait for as long as that takes. */
  isStarting?: () => boolean
  /**
   * How long after a link was lost a call waits for the service to be back, and is asked again. Only for services to which it
   * makes no difference how often they are asked.
   */
  reconnectTimeoutMillis?: number
}>

/**
 * Calls a service over its link, each call on a stream of its own. Calls fail with `ServiceAway` when the link falls silent. Those
 * with events wait until it is given up, because the service may be busy with them.
 */
export const linkClient = <Methods extends LocalMethods>(
  links: Links,
  title: string,
  methods: Methods,
  { isPaused = () => false, isStarting = () => false, reconnectTimeoutMillis = 0 }: LinkClientOptions = {},
): LocalClient<Methods> => {
  const away = E.left({ code: LOCAL_ERROR.serviceAway, message: `${title} does not answer. See: hsmlab status` })
  const running = new Set<() => void>()
  let isClosed = false

  const isExpectedBack = (): boolean =>
    reconnectTimeoutMillis > 0 && (isStarting() || links.sinceLost(title) < reconnectTimeoutMillis)

  const call: LocalClient<Methods>['call'] = async (method, params, receive) => {
    const link = links.of(title)
    if (isClosed || isPaused() || link?.isSilent() === true) return away
    if (link === undefined) {
      if (!isExpectedBack()) return away
      await after(RETRY_MILLIS)
      return call(method, params, receive)
    }
    const client = clientOver(link.open(STREAMS.methods), methods)
    const stopWatching = methods[method]?.event === undefined ? link.onSilence(client.close) : undefined
    running.add(client.close)
    let wasAnswered = false
    const answer = await client.call(method, params, (event) => {
      wasAnswered = true
      receive?.(event)
    })
    stopWatching?.()
    running.delete(client.close)
    client.close()
    if (E.isRight(answer) || answer.left.code !== LOCAL_ERROR.connectionClosed) return answer
    if (wasAnswered || reconnectTimeoutMillis === 0) return away
    // The link is known to be lost a moment after its streams.
    await after(RETRY_MILLIS)
    return links.of(title) === link ? away : call(method, params, receive)
  }

  return {
    call,
    close: () => {
      isClosed = true
      for (const close of running) close()
    },
  }
}
