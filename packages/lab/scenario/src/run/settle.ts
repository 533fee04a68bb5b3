import * as E from 'fp-ts/lib/Either.js'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { SETTLE_MILLIS } from '../file/alarms.ts'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { isAgreed } from './agreement.ts'

/** Longer than the interval at which the controller polls the HSMs. */
const CALM_MILLIS = 1500
/** Limits the wait, because the cluster never settles under some faults. */
const SETTLE_MILLIS_MAX = 30_000

/** Whether the controller has detected every unresponsive HSM and, if no fault is active, has seen all HSMs recover. */
const isAtRest = (status: InstanceStatus): boolean => {
  const hsms = status.clusters.flatMap((cluster) => cluster.hsms)
  if (status.faults.length === 0) return hsms.length === 0 || isAgreed(status)
  return hsms.every(({ state, digest }) => state !== 'ACTIVE' || digest !== undefined)
}

/** Waits until the metrics reflect the last step. `changedAt`: the step's time, from `performance.now()`. */
export const settle = async (
  instance: RunningInstance,
  changedAt: () => number,
  signal: AbortSignal,
): Promise<void> => {
  let restlessAt = performance.now()
  await poll(SETTLE_MILLIS_MAX, signal, async () => {
    const status = await instance.status()
    const now = performance.now()
    if (E.isLeft(status) || !isAtRest(status.right)) restlessAt = now
    return now >= Math.max(changedAt() + SETTLE_MILLIS, restlessAt + CALM_MILLIS) ? true : undefined
  })
}
