import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone } from '@hsmlab/domain'
import { proxyNamed } from '../cluster/cluster.ts'
import { proxyOf } from '../cluster/programs.ts'
import { NOTHING_TO_DO, type Performance, type Performer, type Result } from './performance.ts'

/** The time for which the admission of a program waits for silent HSMs. */
const GREETING_MILLIS = 1000

/**
 * Starts a program that has only the address of the zone's first HSM, and lets it do `work`. That HSM may have left the cluster and still
 * run. Once the proxy knows that it has left, neither the admission nor the new client may use it.
 */
export const startProgram = async (
  performance: Performance,
  zone: AvailabilityZone,
  work: Performer,
): Promise<Result> => {
  const { cluster, step, journal } = performance
  const proxy = proxyNamed(cluster, proxyOf(step.program))
  const settings = proxy?.settingsOf(step.program)
  const first = cluster.firstHsms.find(({ place }) => place.availabilityZone === zone)
  if (proxy === undefined || settings === undefined || first === undefined) return NOTHING_TO_DO
  const { hsmId, place } = first
  const hasLeft = proxy.knownMembers()?.includes(hsmId) === false
  const note = (what: string): void => void journal.wrong.push({ step: step.id, what })

  const greeted = await proxy
    .client()
    ?.greetHsms((hsms) => hsms.some(({ isReachable }) => isReachable), GREETING_MILLIS)
  if (hasLeft && greeted?.some(({ address, isReachable }) => isReachable && address === place.eniIp) === true) {
    note(`a program is admitted through ${hsmId}, which has left the cluster`)
  }

  const client = proxy.connectThrough(place.eniIp)
  if (client === undefined) return NOTHING_TO_DO
  const application = client.openApplication(`start-${step.id}`, settings)
  const login = await application.login(settings.role, settings.username, utf8Bytes(settings.password))
  if (hasLeft && client.connections().some((connection) => connection.hsmId === hsmId)) {
    note(`a new program connects to ${hsmId}, which has left the cluster`)
  }
  const result = E.isLeft(login) ? login : await work({ ...performance, application })
  void client.close()
  return result
}
