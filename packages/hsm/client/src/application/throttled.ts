import type { Rejection } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import { THROTTLE_BACKOFF_MILLIS, THROTTLE_RETRIES_MAX, THROTTLED } from '../limits.ts'
import type { Cluster } from '../state.ts'
import type { ExcessCall } from '../throttle-fault.ts'

/**
 * Returns the backoff in milliseconds for a request that was already throttled `before` times ("Retry commands for Client SDK 5"). Returns
 * `undefined` if the retries are used up or the request was not throttled.
 */
export const throttleWait = (
  { env, settings }: Cluster,
  { hsmReturn }: Rejection,
  before: number,
  excess: ExcessCall | undefined,
): number | undefined => {
  if (hsmReturn !== THROTTLED) return undefined
  env.logger.log('warn', `Received error response code from Server. Response Code: ${THROTTLED}`)
  if (settings.retryMode === 'off' || before >= THROTTLE_RETRIES_MAX) return undefined
  return THROTTLE_BACKOFF_MILLIS * 2 ** before * (excess?.backoffFactor ?? 1)
}

/** Waits for the backoff. Resolves to false if the request must not be retried. */
export const waitsThrottled = async (
  cluster: Cluster,
  failure: Rejection,
  before: number,
  excess?: ExcessCall,
): Promise<boolean> => {
  const wait = throttleWait(cluster, failure, before, excess)
  if (wait !== undefined) await sleep(cluster.env.clock, wait)
  return wait !== undefined
}
