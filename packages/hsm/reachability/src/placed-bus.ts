import * as E from 'fp-ts/lib/Either.js'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import { type Bus, sleep, type Subject } from '@hsmlab/ports'
import { PROXY_ID_SIZE, subjects } from '@hsmlab/protocol'
import { type FollowEnv, followReachability } from './follow-reachability.ts'
import type { ReachableHsm } from './reach-messages.ts'
import { reachableSubjects } from './reachable-subjects.ts'

export type PlacedBusOptions = Readonly<{
  /** The client's network interfaces. The client reaches every HSM that any of them reaches, or all HSMs if the list is empty. */
  places: ReadonlyArray<ClientPlace>
  /** Ed25519 public key of the controller, raw. */
  controllerKey: Uint8Array
}>

export type PlacedBus = Readonly<{
  bus: Bus
  /** Whether the rules let the client send to this subject. */
  isReachable: (at: Subject) => boolean
  /** Stops polling the controller. The bus keeps using the last response. */
  close: () => void
}>

/** The subject to which an HSM sends its frames after this handshake, or `undefined` if the request is not a handshake. */
const framesAfter = (to: Subject, request: Uint8Array): string | undefined => {
  const [kind, zone = '', , what] = to.split('.')
  if (kind !== 'hsm' || what !== 'handshake') return undefined
  return subjects.proxyFrames(request.subarray(0, PROXY_ID_SIZE).toHex(), zone)
}

/**
 * Wraps the bus for a client at these network locations. Messages to and from unreachable HSMs are dropped, as a security group drops
 * packets, so requests time out. Each client of a process has its own wrapper.
 */
export const placedBus = (env: FollowEnv, { places, controllerKey }: PlacedBusOptions): PlacedBus => {
  const { bus, clock } = env
  if (places.length === 0) return { bus, isReachable: () => true, close: () => undefined }
  const { isReachable, set } = reachableSubjects()
  /** Maps the subject on which the client receives a channel's frames to the HSM's subject. */
  const peers = new Map<string, Subject>()
  const reached = new Map<ClientPlace, ReadonlyArray<ReachableHsm>>()
  const ends = places.map((place) =>
    followReachability(env, { place, controllerKey }, (hsms) => {
      reached.set(place, hsms)
      set([...reached.values()].flat())
    }),
  )
  return {
    isReachable,
    close: () => {
      for (const end of ends) end()
    },
    bus: {
      ...bus,
      request: (to, message, timeoutMillis) => {
        if (!isReachable(to)) return sleep(clock, timeoutMillis).then(() => E.left({ _tag: 'RequestTimedOut' }))
        const frames = framesAfter(to, message)
        if (frames !== undefined) peers.set(frames, to)
        return bus.request(to, message, timeoutMillis)
      },
      send: (to, message, isHandedOver) => {
        if (isReachable(to)) bus.send(to, message, isHandedOver)
      },
      listen: (at, receive) => {
        const end = bus.listen(at, (message) => {
          const peer = peers.get(at)
          if (peer === undefined || isReachable(peer)) receive(message)
        })
        return () => {
          peers.delete(at)
          end()
        }
      },
    },
  }
}
