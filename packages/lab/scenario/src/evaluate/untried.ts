import { type InstanceStatus, placesNamedBy, printedName, serviceNames } from '@hsmlab/operator-api'
import type { InjectedFault } from '../ports/events.ts'
import { stopsService } from './recording-loss.ts'

/** `leftAlone`: the services and zones that had no fault. `neverStopped`: the other services that were neither killed nor restarted. */
export type Untried = Readonly<{ leftAlone: ReadonlyArray<string>; neverStopped: ReadonlyArray<string> }>

const placesOf = (spans: ReadonlyArray<InjectedFault>): ReadonlySet<string> =>
  new Set(
    spans.flatMap(({ fault, zones }) => [
      ...zones,
      ...placesNamedBy(fault).map((place) => place.replace(/^nats-.*/, 'nats')),
    ]),
  )

/** What the injected faults have not tried on the instance with this status. */
export const untriedBy = (
  spans: ReadonlyArray<InjectedFault>,
  status: Pick<InstanceStatus, 'clusters' | 'services'>,
): Untried => {
  const services = [...serviceNames, 'operator', ...(status.services === undefined ? [] : ['nats'])]
  const zones = (status.clusters[0]?.availabilityZones ?? []).map(String).toSorted()
  const [hit, stopped] = [placesOf(spans), placesOf(spans.filter(({ fault }) => stopsService(fault.fault)))]
  return {
    leftAlone: [...services, ...zones].filter((place) => !hit.has(place)).map(printedName),
    neverStopped: services.filter((place) => hit.has(place) && !stopped.has(place)).map(printedName),
  }
}
