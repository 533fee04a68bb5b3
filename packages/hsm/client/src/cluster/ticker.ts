/**
 * Heartbeats are most of the processor time of an unused instance, so they pause while no program is connected. They keep their full rate
 * for a connected program that makes no calls: its next request could go to a failed HSM, and a request that changes state cannot be sent
 * again. An idle client detects a lost HSM up to a second later.
 */

import { IDLE_AFTER_MILLIS, IDLE_RETRY_MILLIS, KEEP_ALIVE_MILLIS, TICK_MILLIS } from '../limits.ts'
import { beat } from '../link/link.ts'
import type { Cluster, Link } from '../state.ts'

export interface Ticker {
  /** Call this before any request to the cluster, because `cluster.now` is stale while the client is idle. */
  readonly wake: () => void
  readonly stop: () => void
}

const isSettled = ({ alive, serving, connecting, pending, refusal }: Link): boolean =>
  ((alive && serving) || refusal !== undefined) && !connecting && pending.size === 0

const hasNothingToDo = ({ applications, waiters, bootstrapping, links }: Cluster): boolean =>
  applications.size === 0 && waiters.length === 0 && !bootstrapping && links.length > 0 && links.every(isSettled)

/**
 * Runs `tick` now and every `TICK_MILLIS`. The client becomes idle if it has no applications and all HSMs are serving. It then sends each
 * HSM one heartbeat per second, checks the replies one tick later, and sleeps in between.
 */
export const startTicker = (cluster: Cluster, tick: () => void): Ticker => {
  const { clock } = cluster.env
  let idleAt = cluster.now + IDLE_AFTER_MILLIS
  let cancel: (() => void) | undefined

  const next = (millis: number, action: () => void): void => {
    cancel?.()
    if (!cluster.closed) cancel = clock.after(millis, action)
  }

  /** Sends the new state to the HSMs, which reply immediately. The preceding sleep does not count as HSM silence. */
  const setIdle = (isIdle: boolean): void => {
    cluster.isIdle = isIdle
    cluster.now = clock.monotonicMillis()
    for (const link of cluster.links) beat(cluster, link)
    next(TICK_MILLIS, run)
  }

  const stayAwake = (millis: number): void => {
    idleAt = Math.max(idleAt, clock.monotonicMillis() + millis)
    if (cluster.isIdle) setIdle(false)
  }

  const run = (): void => {
    tick()
    next(TICK_MILLIS, run)
    if (!hasNothingToDo(cluster)) stayAwake(IDLE_AFTER_MILLIS)
    else if (!cluster.isIdle) {
      if (cluster.now >= idleAt) setIdle(true)
    } else if (cluster.links.some(({ silence, refusal }) => silence > 0 && refusal === undefined))
      stayAwake(IDLE_RETRY_MILLIS)
    else next(KEEP_ALIVE_MILLIS, () => setIdle(true))
  }
  run()

  return { wake: () => stayAwake(IDLE_AFTER_MILLIS), stop: () => cancel?.() }
}
