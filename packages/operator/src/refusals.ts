import * as E from 'fp-ts/lib/Either.js'
import { type Clock, inTime } from '@hsmlab/ports'
import type { LatestRefusals, LocalClient, RefusalMethods, ResultOf } from '@hsmlab/protocol/local'
import type { Answer } from './parts.ts'

type Refusals = () => Answer<ResultOf<RefusalMethods['refusals']>>

/** A service that refuses calls of programs, in this process or another one. */
export type RefusalSource = Readonly<{ service: string; refusals: Refusals }>

export const localRefusals = (service: string, { all }: Pick<LatestRefusals, 'all'>): RefusalSource => ({
  service,
  refusals: async () => E.right({ refusals: all(), silent: [] }),
})

export const remoteRefusals = (service: string, { call }: LocalClient<RefusalMethods>): RefusalSource => ({
  service,
  refusals: () => call('refusals', {}),
})

/** The answer does not wait longer for a service that is paused. */
const ANSWER_MILLIS_MAX = 2000

/** The refusals of all services, in the order of time. */
export const joinedRefusals =
  (clock: Clock, sources: ReadonlyArray<RefusalSource>): Refusals =>
  async () => {
    const answers = await Promise.all(
      sources.map(async ({ service, refusals }) => {
        const answer = await inTime(clock, ANSWER_MILLIS_MAX, refusals())
        return answer === undefined || E.isLeft(answer) ? { refusals: [], silent: [service] } : answer.right
      }),
    )
    return E.right({
      refusals: answers.flatMap(({ refusals }) => refusals).sort((a, b) => a.atMicros - b.atMicros),
      silent: answers.flatMap(({ silent }) => silent),
    })
  }
