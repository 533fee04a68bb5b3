import * as E from 'fp-ts/lib/Either.js'
import { type Clock, inTime } from '@hsmlab/ports'
import type { LatestRefusals, RefusalMethods, ServiceApi } from '@hsmlab/protocol/local'
import type { ServiceApis } from './services.ts'

type RefusalApi = ServiceApi<RefusalMethods>

/** Lists the refusals of a service in this process. */
export const refusalHandlers = ({ all }: Pick<LatestRefusals, 'all'>): RefusalApi => ({
  refusals: async () => E.right({ refusals: all(), silent: [] }),
})

/** How long to wait for a service, which may be paused. */
const TIMEOUT_MILLIS = 2000

/** Merges the refusals of the region and the client proxies, oldest first. Unreachable services are listed in `silent`. */
export const joinedRefusals = (
  clock: Clock,
  { region, proxies }: Pick<ServiceApis, 'region' | 'proxies'>,
): RefusalApi => ({
  refusals: async () => {
    const results = await Promise.all(
      [{ title: 'region', refusals: region.refusals }, ...proxies].map(async ({ title, refusals }) => {
        const result = await inTime(clock, TIMEOUT_MILLIS, refusals())
        return result === undefined || E.isLeft(result) ? { refusals: [], silent: [title] } : result.right
      }),
    )
    return E.right({
      refusals: results.flatMap(({ refusals }) => refusals).sort((a, b) => a.atMicros - b.atMicros),
      silent: results.flatMap(({ silent }) => silent),
    })
  },
})
