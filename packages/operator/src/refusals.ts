import * as E from 'fp-ts/lib/Either.js'
import { type Clock, inTime } from '@hsmlab/ports'
import {
  type EarlierRefusals,
  type LatestRefusals,
  mergedCauses,
  type Refusal,
  type RefusalCauses,
  type RefusalMethods,
  type ServiceApi,
} from '@hsmlab/protocol/local'
import type { Chaos } from './faults/fault-control.ts'
import type { CallResult, ServiceApis } from './services.ts'

type RefusalApi = ServiceApi<RefusalMethods>

const RESTARTED = 'A service was restarted, so its earlier refusals are unknown.'

/** Lists the refusals of a service in this process. */
export const refusalHandlers = (
  { all, causes }: Omit<LatestRefusals, 'add'>,
  earlier?: EarlierRefusals,
): RefusalApi => ({
  refusals: async () => E.right({ refusals: all(), silent: [] }),
  refusalCauses: async ({ sinceMicros }) => {
    if (sinceMicros === undefined || earlier === undefined) return E.right(causes())
    const missing = earlier.startMicros > sinceMicros ? [RESTARTED] : []
    return E.right({ ...mergedCauses([earlier.kept(), causes()]), missing })
  },
})

/** How long to wait for a service, which may be paused. */
const TIMEOUT_MILLIS = 2000

const unanswered = (title: string): RefusalCauses => ({
  causes: [],
  omitted: 0,
  missing: [`The service ${title} did not answer, so its refusals are unknown.`],
})

const withFaults = (chaos: Chaos, refusal: Refusal): Refusal => {
  const { atMicros } = refusal
  const faults = [...chaos.ended().filter(({ endedMicros }) => endedMicros > atMicros), ...chaos.active()]
    .filter(({ sinceMicros }) => sinceMicros <= atMicros)
    .sort((a, b) => a.sinceMicros - b.sinceMicros)
    .map(({ text }) => text)
  return faults.length === 0 ? refusal : { ...refusal, faults }
}

/** Merges the refusals of the region and the client proxies, oldest first. The results name the unreachable services. */
export const joinedRefusals = (
  clock: Clock,
  { region, proxies }: Pick<ServiceApis, 'region' | 'proxies'>,
  chaos: Chaos,
): RefusalApi => {
  const askAll = <A>(ask: (service: RefusalApi) => CallResult<A>, ifSilent: (title: string) => A): Promise<A[]> =>
    Promise.all(
      [{ ...region, title: 'region' }, ...proxies].map(async (service) => {
        const result = await inTime(clock, TIMEOUT_MILLIS, ask(service))
        return result === undefined || E.isLeft(result) ? ifSilent(service.title) : result.right
      }),
    )
  return {
    refusals: async () => {
      const results = await askAll(
        (service) => service.refusals(),
        (title) => ({ refusals: [], silent: [title] }),
      )
      return E.right({
        refusals: results
          .flatMap(({ refusals }) => refusals.map((each) => withFaults(chaos, each)))
          .sort((a, b) => a.atMicros - b.atMicros),
        silent: results.flatMap(({ silent }) => silent),
      })
    },
    refusalCauses: async (params) =>
      E.right(mergedCauses(await askAll((service) => service.refusalCauses(params), unanswered))),
  }
}
