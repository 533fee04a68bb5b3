import * as E from 'fp-ts/lib/Either.js'
import { couldHit, type HarmedCall } from '@hsmlab/faults'
import {
  type CallResult,
  mergedCauses,
  type Refusal,
  type RefusalCauses,
  type RefusalMethods,
  type ResultOf,
  type ServiceApi,
  type ServiceApis,
} from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import { explainRefusals } from './diagnosis/explain-refusals.ts'
import type { Monitor } from './diagnosis/monitor.ts'
import type { Chaos } from './faults/fault-control.ts'

type RefusalApi = ServiceApi<RefusalMethods>

/** How long to wait for a service, which may be paused. */
const TIMEOUT_MILLIS = 2000

const OLDER =
  'Earlier refusals are not listed. The history has those of the HSMs and of AWS calls: hsmlab audit report, or hsmlab events --all'

const unanswered = (title: string): RefusalCauses => ({
  causes: [],
  omitted: 0,
  missing: [`The service ${title} did not answer, so its refusals are unknown.`],
})

export type FaultHistory = Pick<Chaos, 'ended' | 'active'>

/** Adds the faults that could hit a call from `atMicros` until `untilMicros` to those that have struck it. */
export const withFaults = <A extends Pick<Refusal, 'atMicros' | 'faults'>>(
  chaos: FaultHistory,
  call: A,
  harmed: HarmedCall,
  untilMicros = call.atMicros,
): A => {
  const others = [...chaos.ended().filter(({ endedMicros }) => endedMicros > call.atMicros), ...chaos.active()]
    .filter(({ sinceMicros, fault }) => sinceMicros <= untilMicros && couldHit(fault, harmed))
    .sort((a, b) => a.sinceMicros - b.sinceMicros)
    .map(({ text }) => text)
  return others.length === 0 ? call : { ...call, faults: [...(call.faults ?? []), ...others] }
}

const harmOf = ({ client, call, code, component }: Refusal): HarmedCall => ({
  isAws: client === 'AWS',
  name: call,
  code,
  component,
})

/** Merges the refusals of the region and the client proxies, oldest first. The results name the unreachable services. */
export const joinedRefusals = (
  clock: Clock,
  { region, proxies, monitor }: Pick<ServiceApis, 'region' | 'proxies'> & Readonly<{ monitor?: Monitor | undefined }>,
  chaos: FaultHistory,
  /** When the instance first ran. */
  firstMicros: () => number | undefined = () => undefined,
): RefusalApi => {
  const services = () => [{ ...region, title: 'region' }, ...proxies]
  const askAll = <A>(ask: (service: RefusalApi) => CallResult<A>, ifSilent: (title: string) => A): Promise<A[]> =>
    Promise.all(
      services().map(async (service) => {
        const result = await inTime(clock, TIMEOUT_MILLIS, ask(service))
        return result === undefined || E.isLeft(result) ? ifSilent(service.title) : result.right
      }),
    )
  return {
    refusals: async (params) => {
      const askedMicros = clock.wallMicros()
      const titles = services().map(({ title }) => title)
      const results = await askAll<ResultOf<RefusalMethods['refusals']>>(
        (service) => service.refusals(params),
        (title) => ({ refusals: [], silent: [title] }),
      )
      const restarts = results.flatMap(({ sinceMicros: atMicros = 0 }, index) => {
        const service = titles[index] ?? ''
        return atMicros > (firstMicros() ?? Infinity) ? { service, atMicros, text: OLDER } : []
      })
      const listed = {
        refusals: results
          .flatMap(({ refusals }) => refusals.map((each) => withFaults(chaos, each, harmOf(each))))
          .sort((a, b) => a.atMicros - b.atMicros),
        silent: results.flatMap(({ silent }) => silent),
        ...(restarts.length > 0 && { restarts }),
        ...(params.withSearches === true && {
          emptySearches: results
            .flatMap(({ emptySearches = [] }) => emptySearches)
            .sort((a, b) => a.atMicros - b.atMicros),
        }),
      }
      return E.right(monitor === undefined ? listed : await explainRefusals(monitor, listed, askedMicros))
    },
    refusalCauses: async (params) =>
      E.right(mergedCauses(await askAll((service) => service.refusalCauses(params), unanswered))),
  }
}
