import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import type { ClusterStatus } from '@hsmlab/operator-api'
import { BenchFailure } from './run-tool.ts'

const HEALED_WITHIN_MILLIS = 120_000
const POLL_MILLIS = 20

export const got = <A>(what: string, answer: E.Either<Readonly<{ message: string }>, A>): A => {
  if (E.isRight(answer)) return answer.right
  throw new BenchFailure(`${what}: ${answer.left.message}`)
}

/** Waits until all HSMs respond, hold the keys of their cluster, and have caught up. */
export const untilHealed = async (control: ControlClient, signal?: AbortSignal): Promise<void> => {
  const begun = performance.now()
  while (performance.now() - begun < HEALED_WITHIN_MILLIS) {
    const { clusters } = got('status', await control.call('status', {}))
    const isHealed = ({ hsms }: ClusterStatus): boolean =>
      hsms.every(({ digest, lag }) => digest !== undefined && digest === hsms[0]?.digest && lag === 0)
    if (clusters.length > 0 && clusters.every(isHealed)) return
    await after(POLL_MILLIS, undefined, { signal })
  }
  throw new BenchFailure('the zone did not come back in time')
}
