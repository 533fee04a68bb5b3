import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { BenchFailure } from './run-tool.ts'

const HEALED_WITHIN_MILLIS = 120_000
const POLL_MILLIS = 20

export const got = <A>(what: string, answer: E.Either<Readonly<{ message: string }>, A>): A => {
  if (E.isRight(answer)) return answer.right
  throw new BenchFailure(`${what}: ${answer.left.message}`)
}

/** Waits until all HSMs respond, hold the same keys, and have caught up. */
export const untilHealed = async (control: ControlClient): Promise<void> => {
  const begun = performance.now()
  while (performance.now() - begun < HEALED_WITHIN_MILLIS) {
    const { clusters } = got('status', await control.call('status', {}))
    const hsms = clusters.flatMap((cluster) => cluster.hsms)
    const isOne = new Set(hsms.map(({ digest }) => digest)).size === 1
    if (isOne && hsms.every(({ digest, lag }) => digest !== undefined && lag === 0)) return
    await after(POLL_MILLIS)
  }
  throw new BenchFailure('the zone did not come back in time')
}
