import * as E from 'fp-ts/lib/Either.js'
import type { NetworkBus } from '@hsmlab/faults'
import { type Bus, type Clock, sleep } from '@hsmlab/ports'
import { type Break, componentsOf, NATS_SERVERS } from './oracle.ts'

const never = () => new Promise<never>(() => undefined)

/**
 * One service's connection to the NATS servers of docker-compose.yml, over a bus in memory. A cut takes a container off the network between
 * the zones, so an HSM node still reaches a cut-off server of its own zone, and keeps listening there. A cut service has no NATS at all.
 */
export const networkBus = (
  { bus, clock }: Readonly<{ bus: Bus; clock: Clock }>,
  { name, zone, isZoned }: Readonly<{ name: string; zone: string | undefined; isZoned: boolean }>,
  breaks: () => ReadonlyArray<Break>,
): NetworkBus => {
  const harmsOf = (component: string) =>
    breaks().flatMap((each) => (each.harm !== 'chaos cut' && componentsOf(each).includes(component) ? each.harm : []))
  const home = `nats-${zone}`
  const reaches = (server: string) =>
    harmsOf(name).length === 0 && harmsOf(server).every((harm) => harm === 'cut' && server === home)
  let [seen, isOnlineNow] = [undefined as unknown, true]
  const isOnline = () => {
    if (seen !== breaks()) isOnlineNow = NATS_SERVERS.some(reaches) && !(reaches(home) && harmsOf(home).length > 0)
    seen = breaks()
    return isOnlineNow
  }
  const unavailable = async () => E.left({ _tag: 'FeedUnavailable', cause: 'offline' } as const)
  return {
    ...bus,
    send: (...args) => void (isOnline() && bus.send(...args)),
    listen: (at, receive) => bus.listen(at, (message) => void (isOnline() && receive(message))),
    request: (...args) => (isOnline() ? bus.request(...args) : Promise.resolve(E.left({ _tag: 'NoResponder' }))),
    serve: (at, answer) =>
      bus.serve(at, async (message) => {
        const reply = await (isOnline() ? answer(message) : never())
        return isOnline() ? reply : never()
      }),
    publish: (...args) => (isOnline() ? bus.publish(...args) : unavailable()),
    follow: (stream, from, receive) =>
      bus.follow(stream, from, async (entry) => (isOnline() ? receive(entry) : undefined)),
    probeServers: async () => {
      const current = NATS_SERVERS.find(reaches)
      const tried = isZoned || current === undefined ? NATS_SERVERS : [current]
      if (!tried.every(reaches)) await sleep(clock, 1000)
      return tried.map((server) => ({ server, isConnected: reaches(server) }))
    },
  }
}
