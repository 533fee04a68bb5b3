import * as E from 'fp-ts/lib/Either.js'
import { remoteFaults, type ServiceHandle, type ServicePower } from '@hsmlab/operator'
import type { MetricSource } from '@hsmlab/ports'
import { FAULT_METHODS, HEALTH_METHODS } from '@hsmlab/protocol/local'
import type { Member } from '../join/members.ts'
import { linkClient, type LinkClientOptions } from '../link/link-client.ts'
import type { OpenLinks } from '../link/open-links.ts'
import type { Part, RemoteService } from '../services/service.ts'
import { allShown, type Shown } from '../services/views.ts'

/** Ends and starts the process of a part on the operator's host. */
export type PartPower = ServicePower & Pick<LinkClientOptions, 'isPaused' | 'isStarting'>

export type RemoteServices = Readonly<{
  shown: Shown
  /** Those of `hsmlab chaos` beside the HSM nodes. */
  services: ReadonlyArray<ServiceHandle>
  metrics: ReadonlyArray<MetricSource>
}>

/** A service that does not answer has no figures now. */
const metricsOf = ({ client }: RemoteService): MetricSource => {
  const { call } = client(HEALTH_METHODS)
  return async () => {
    const answer = await call('metrics', {})
    return E.isLeft(answer) ? [] : answer.right.metrics
  }
}

const refill = <A>(list: ReadonlyArray<A>, items: ReadonlyArray<A>): void =>
  void (list as Array<A>).splice(0, Infinity, ...items)

/** The operator's view of the services over their links. Its lists change in place when a service joins, moves or is forgotten. */
export const remoteServices = (links: OpenLinks, powerOf: (part: Part) => PartPower | undefined): RemoteServices => {
  const hasMoved = (title: string): boolean => links.roster().joined.some((each) => each.title === title)
  const remoteOf = ({ part, title, isElsewhere }: Member): RemoteService => {
    const power = isElsewhere ? undefined : powerOf(part)
    // A view that was made before the service moved must not wait for the process that it has left here.
    const isPaused = (): boolean => power?.isPaused?.() === true && !hasMoved(title)
    const client: RemoteService['client'] = (methods, reconnectTimeoutMillis = 0) =>
      linkClient(links.hub, title, methods, { ...power, isPaused, reconnectTimeoutMillis })
    return { title, client, power }
  }
  const look = (): RemoteServices => {
    const all = links.members().map((member) => ({ part: member.part, remote: remoteOf(member) }))
    return {
      shown: allShown(all.map(({ part, remote }) => part.remoteView(remote))),
      services: all.flatMap(({ part: { place }, remote: { client, power } }) =>
        place === undefined ? [] : [{ name: place, ...remoteFaults(client(FAULT_METHODS)), ...(power && { power }) }],
      ),
      metrics: all.map(({ remote }) => metricsOf(remote)),
    }
  }
  const seen = look()
  links.onChange(() => {
    const now = look()
    // The operator holds on to the lists, and to the proxy that stands for all. Other views do not depend on the host.
    for (const name of Object.keys(seen.shown) as ReadonlyArray<keyof Shown>) {
      const [kept, fresh] = [seen.shown[name], now.shown[name]]
      if (Array.isArray(kept) && Array.isArray(fresh)) refill(kept, fresh)
    }
    Object.assign(seen.shown.proxy, now.shown.proxy)
    refill(seen.services, now.services)
    refill(seen.metrics, now.metrics)
  })
  return seen
}
