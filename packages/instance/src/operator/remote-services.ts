import * as E from 'fp-ts/lib/Either.js'
import type { Observer } from '@hsmlab/operator'
import {
  COMMON_METHODS,
  LOCAL_ERROR,
  type LocalError,
  type LocalMethods,
  remoteApi,
  type ServiceApis,
  type ServiceHandle,
  type ServicePower,
} from '@hsmlab/operator-api'
import type { MetricSource } from '@hsmlab/ports'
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

/** Left if the service does not answer, or has no connection to NATS. */
const checkOf = async ({ title, api }: RemoteService): Promise<E.Either<LocalError, unknown>> => {
  const health = await api(COMMON_METHODS).health()
  return E.isLeft(health) || health.right.connected
    ? health
    : E.left({ code: LOCAL_ERROR.serviceAway, message: `${title} is not connected to NATS.` })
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
    // No start succeeds without NATS, so calls do not wait for one.
    const isStarting = (): boolean => power()?.isStarting?.() === true && natsPower?.isPaused?.() !== true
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
  /** NATS is back when its clients are, including those that have died meanwhile. */
  const checkClients = async (): Promise<E.Either<LocalError, unknown>> => {
    const wanted = links
      .members()
      .filter(({ service, isElsewhere }) => !isElsewhere && powerOf(service)?.isPaused?.() !== true)
    return E.sequenceArray(await Promise.all(wanted.map((member) => checkOf(remoteOf(member)))))
  }
  const current = (): RemoteServices => {
    const all = links.members().map((member) => ({ service: member.service, remote: remoteOf(member) }))
    return {
      apis: allApis(all.map(({ service, remote }) => service.remoteApis(remote))),
      services: all
        .flatMap(({ service: { place }, remote }): ReadonlyArray<ServiceHandle> =>
          place === undefined
            ? []
            : [
                {
                  name: place,
                  setFaults: remote.api(COMMON_METHODS).setFaults,
                  ...(remote.power && { power: remote.power, check: () => checkOf(remote) }),
                },
              ],
        )
        .concat(natsPower === undefined ? [] : { name: 'nats', power: natsPower, check: checkClients }),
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
