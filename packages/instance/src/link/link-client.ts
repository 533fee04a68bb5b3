import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { clientOver } from '@hsmlab/adapter-node/link'
import { LOCAL_ERROR, type LocalClient, type LocalMethods, serviceAway } from '@hsmlab/operator-api'
import { STREAMS } from './greet-operator.ts'
import type { Links } from './hub.ts'

const RETRY_MILLIS = 50

export type LinkClientOptions = Readonly<{
  /** Whether the service was stopped on purpose. Calls then do not wait for it. */
  isPaused?: () => boolean
  /** Whether the service is restarting. Calls with a reconnect timeout then wait until it has started. */
  isStarting?: () => boolean
  /** How long after the loss of a link a call waits for the service, and is then retried. Use it only for idempotent calls. */
  reconnectTimeoutMillis?: number
}>

/**
 * Calls a service over its link, with one stream per call. Calls fail with `ServiceAway` when the link becomes unresponsive. Streaming
 * calls wait until the link is closed, because the service may be busy with them.
 */
export const linkClient = <Methods extends LocalMethods>(
  links: Links,
  title: string,
  methods: Methods,
  { isPaused = () => false, isStarting = () => false, reconnectTimeoutMillis = 0 }: LinkClientOptions = {},
): LocalClient<Methods> => {
  const away = E.left(serviceAway(title))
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
    // The loss of a link is detected shortly after its streams have closed.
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
