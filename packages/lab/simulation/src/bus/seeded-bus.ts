import type { Bus, Clock } from '@hsmlab/ports'
import { rngFrom } from '../random/rng.ts'
import { type Network, seededNetwork, type Zone } from './network.ts'
import { seededDatagrams } from './seeded-datagrams.ts'
import { type FeedFaults, seededFeed } from './seeded-feed.ts'
import { seededRequests } from './seeded-requests.ts'
import { type Delivery, happenIn, type Participant, pause } from './wire.ts'

/** The bus of one process. */
export type Endpoint = Bus &
  Readonly<{
    /** Kills the process: it no longer sends or receives, and gets no replies. */
    die: () => void
    /** Pauses the process. Returns a function that resumes it. */
    pause: () => () => void
    /** Runs a task in the process, after its pause if it is paused. */
    happen: (run: () => void) => void
  }>

export interface SeededBus {
  readonly join: (name: string, zone: Zone) => Endpoint
  readonly network: Network
  readonly feed: FeedFaults
}

export type SeededBusOptions = Readonly<{
  clock: Clock
  seed: string
  /** Called for every delivered message, in the order of arrival. */
  delivered?: (delivery: Delivery) => void
}>

const unseen = (): void => undefined

/**
 * The simulation's bus. Messages take time on the virtual clock, and may be lost, duplicated, reordered or cut off. The same seed gives the
 * same faults. Without faults, the bus satisfies the contract of `Bus`.
 */
export const seededBus = ({ clock, seed, delivered = unseen }: SeededBusOptions): SeededBus => {
  const network = seededNetwork(clock, seed)
  const wire = { clock, network, rng: rngFrom(`${seed}/bus`), delivered }
  const datagrams = seededDatagrams(wire)
  const requests = seededRequests(wire)
  const feed = seededFeed(wire)
  return {
    network,
    feed,
    join: (name, zone) => {
      const participant: Participant = { name, zone, alive: true, isPaused: false, waiting: [] }
      return {
        ...datagrams(participant),
        ...requests(participant),
        ...feed.join(participant),
        die: () => {
          participant.alive = false
        },
        pause: () => pause(participant),
        happen: (run) => happenIn(participant, run),
      }
    },
  }
}
