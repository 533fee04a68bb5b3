import * as E from 'fp-ts/lib/Either.js'
import { type InstanceStatus, LOCAL_ERROR } from '@hsmlab/operator-api'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** Whether all HSMs of the run's cluster are ACTIVE and hold the same keys and tombstones. */
export const isAgreed = ({ clusters }: InstanceStatus): boolean => {
  const hsms = clusters[0]?.hsms ?? []
  return (
    hsms.length > 0 &&
    hsms.every(({ state, digest }) => state === 'ACTIVE' && digest !== undefined) &&
    new Set(hsms.map(({ digest }) => digest)).size === 1
  )
}

/** Milliseconds until all HSMs hold the same keys. `undefined`: they did not within the time. */
export const untilAgreed = async (
  instance: RunningInstance,
  withinMillis: number,
  signal: AbortSignal,
): Promise<number | undefined> => {
  const begin = performance.now()
  const stopped = new AbortController()
  return poll(withinMillis, stopped.signal, async () => {
    const status = await instance.status()
    if (signal.aborted || (E.isLeft(status) && status.left.code === LOCAL_ERROR.connectionClosed)) stopped.abort()
    return E.isRight(status) && isAgreed(status.right) ? performance.now() - begin : undefined
  })
}
