import * as E from 'fp-ts/lib/Either.js'
import type { Observer, ServiceApis, ServiceHandle, ServicePower } from '@hsmlab/operator'
import type { MetricSource } from '@hsmlab/ports'
import { COMMON_METHODS, type LocalMethods, remoteApi } from '@hsmlab/protocol/local'
import type { Member } from '../hosts/members.ts'
import type { OpenLinks } from '../hosts/open-links.ts'
import { linkClient, type LinkClientOptions } from '../link/link-client.ts'
import { allApis } from '../services/all-apis.ts'
import { type RemoteService, RESTART_MILLIS, type Service } from '../services/service.ts'

/** Kills, pauses and starts the process of a service on the operator's host. */
export type ProcessPower = ServicePower & Pick<LinkClientOptions, 'isPaused' | 'isStarting'>

export type RemoteServices = Readonly<{
  apis: ServiceApis
  /** The targets of `hsmlab chaos` other than the HSM nodes. */
  services: ReadonlyArray<ServiceHandle>
  metrics: ReadonlyArray<MetricSource>
  observers: () => ReadonlyArray<Observer>
}>

/** An unreachable service contributes no samples. Its series then have a gap, as with a Prometheus target that is down. */
const metricsOf = ({ api }: RemoteService): MetricSource => {
  const { metrics } = api(COMMON_METHODS)
  return async () => {
    const result = await metrics()
    return E.isLeft(result) ? [] : result.right.metrics
  }
}

const refill = <A>(list: ReadonlyArray<A>, items: ReadonlyArray<A>): void =>
  void (list as Array<A>).splice(0, Infinity, ...items)

/** The APIs of the services over their links. The lists change in place when a service joins, moves or is forgotten. */
export const remoteServices = (
  links: OpenLinks,
  powerOf: (service: Service) => ProcessPower | undefined,
  containerOf: (service: Service) => string | undefined,
  natsPower: ProcessPower | undefined,
): RemoteServices => {
  const hasMoved = (title: string): boolean => links.roster().joined.some((each) => each.title === title)
  const remoteOf = ({ service, title }: Member): RemoteService => {
    // Evaluated for each call: after a move, the process that the service has left on this host no longer matters.
    const power = (): ProcessPower | undefined => (hasMoved(title) ? undefined : powerOf(service))
    const isPaused = (): boolean => power()?.isPaused?.() === true
    const isStarting = (): boolean => power()?.isStarting?.() === true
    const api: RemoteService['api'] = (methods, retried = []) =>
      remoteApi(methods, (name) => {
        const reconnectTimeoutMillis = retried === 'all' || retried.includes(name) ? RESTART_MILLIS : 0
        return linkClient<LocalMethods>(links.hub, title, methods, { isPaused, isStarting, reconnectTimeoutMillis })
      })
    return { title, api, power: power() }
  }
  const observerOf = (member: Member): Observer => {
    const { service, title, isElsewhere } = member
    return {
      name: title,
      kind: service.name,
      zone: service.zone,
      container: isElsewhere ? undefined : containerOf(service),
      observe: remoteOf(member).api(COMMON_METHODS).observe,
      link: () => links.hub.stateOf(title),
    }
  }
  const current = (): RemoteServices => {
    const all = links.members().map((member) => ({ service: member.service, remote: remoteOf(member) }))
    return {
      apis: allApis(all.map(({ service, remote }) => service.remoteApis(remote))),
      services: all
        .flatMap(({ service: { place }, remote: { api, power } }): ReadonlyArray<ServiceHandle> =>
          place === undefined
            ? []
            : [{ name: place, setFaults: api(COMMON_METHODS).setFaults, ...(power && { power }) }],
        )
        .concat(natsPower === undefined ? [] : { name: 'nats', power: natsPower }),
      metrics: all.map(({ remote }) => metricsOf(remote)),
      observers: () => links.members().map(observerOf),
    }
  }
  const held = current()
  links.onChange(() => {
    // The operator keeps references to these lists. The other APIs do not depend on where their service runs.
    const { apis, services, metrics } = current()
    refill(held.apis.hsmNodes, apis.hsmNodes)
    refill(held.apis.proxies, apis.proxies)
    refill(held.services, services)
    refill(held.metrics, metrics)
  })
  return held
}
