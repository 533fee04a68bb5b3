import type { Rejection } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import { THROTTLE_BACKOFF_MILLIS, THROTTLE_RETRIES_MAX, THROTTLED } from '../limits.ts'
import type { Cluster } from '../state.ts'

/**
 * The time before the next attempt of a throttled request, in milliseconds, after `before` earlier throttlings.
 * `undefined`: there is no further attempt, or the request was not throttled ("Retry commands for Client SDK 5").
 */
export const throttleWait = (
  { env, settings }: Cluster,
  { hsmReturn }: Rejection,
  before: number,
): number | undefined => {
  if (hsmReturn !== THROTTLED) return undefined
  env.logger.log('warn', `Received error response code from Server. Response Code: ${THROTTLED}`)
  if (settings.retryMode === 'off' || before >= THROTTLE_RETRIES_MAX) return undefined
  return THROTTLE_BACKOFF_MILLIS * 2 ** before
}

/** Waits before the next attempt. False: there is no further attempt. */
export const waitsThrottled = async (cluster: Cluster, failure: Rejection, before: number): Promise<boolean> => {
  const wait = throttleWait(cluster, failure, before)
  if (wait !== undefined) await sleep(cluster.env.clock, wait)
  return wait !== undefined
}
