import type { ProxyHandle } from '@hsmlab/operator-api'
import { type Clock, inTime, sleep } from '@hsmlab/ports'
import { callEach } from '../call-each.ts'

/** An HSM may stay unreachable for a reason other than a fault, such as a security group or a lost host. */
export const RECONNECT_MILLIS_MAX = 3000
const POLL_MILLIS = 20

/**
 * Resolves when the client proxies can use all their HSMs, or after `RECONNECT_MILLIS_MAX`. A client reconnects with a backoff, and
 * until then the key availability check may refuse a call. An unreachable proxy is not waited for.
 */
export const untilReconnected = async (clock: Clock, proxies: ReadonlyArray<ProxyHandle>): Promise<void> => {
  let isWaiting = true
  const isReconnected = async (): Promise<boolean> => {
    const { results } = await callEach(proxies, (proxy) => proxy.disconnectedHsms())
    return !isWaiting || results.every(({ hsmIds }) => hsmIds.length === 0)
  }
  const poll = async (): Promise<void> => {
    while (!(await isReconnected())) await sleep(clock, POLL_MILLIS)
  }
  await inTime(clock, RECONNECT_MILLIS_MAX, poll())
  isWaiting = false
}
