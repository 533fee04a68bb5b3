import type { Clock } from '@hsmlab/ports'
import { messageCopier } from '@hsmlab/ports/memory'
import { type Rng, rngFrom } from '../random/rng.ts'

/** The location of a process: an Availability Zone, or a named location outside all zones. */
export type Zone = string

/** Faults of the links between zones. Probabilities are from 0 to 1, and delays are in milliseconds. */
export type LinkFaults = Readonly<{
  loss: number
  duplicate: number
  /** Chance that a message overtakes earlier ones. At 0 a link delivers in order. */
  reorder: number
  delayMin: number
  delayMax: number
  /** Chance that a message is delivered again, up to `REPLAY_MILLIS` later. */
  replay: number
  /** Chance that a bit of a message changes. */
  alter: number
  /** Bytes that a link sends per millisecond. Further messages are queued. */
  bandwidth: number
}>

/** Messages that would wait longer are dropped, so that a narrow link recovers soon after its fault ends. */
const LINE_MILLIS_MAX = 2000

const REPLAY_MILLIS = [20, 3000] as const

/** The settings of fault-free links inside one Region. */
const CALM: LinkFaults = {
  loss: 0,
  duplicate: 0,
  reorder: 0,
  delayMin: 0.1,
  delayMax: 0.8,
  replay: 0,
  alter: 0,
  bandwidth: Infinity,
}

/** Matches every zone. */
export const EVERYWHERE = '*'

/** The network between zones. Each direction of a link has its own random numbers. */
export interface Network {
  /** Changes the named faults on all links. */
  readonly setFaults: (faults: Partial<LinkFaults>) => void
  /** Cuts the link from `from` to `to`. Returns a function that restores it. */
  readonly cut: (from: Zone, to: Zone) => () => void
  readonly isCut: (from: Zone, to: Zone) => boolean
  /** Removes all faults except cuts. */
  readonly calm: () => void
  /** Removes all faults and cuts. */
  readonly heal: () => void
  /** The delay in milliseconds of each copy of a message. An empty list means that the message is lost. */
  readonly transit: (from: Zone, to: Zone, size: number) => ReadonlyArray<number>
  /** The receiver's copy of a message, with one bit flipped if the `alter` fault occurs. */
  readonly deliverable: (from: Zone, to: Zone, message: Uint8Array) => Uint8Array
  readonly counts: () => Readonly<
    Record<'sent' | 'lost' | 'doubled' | 'overtaken' | 'cutOff' | 'replayed' | 'altered', number>
  >
}

type Link = { readonly rng: Rng; lastArrival: number; freeAt: number }

export const seededNetwork = (clock: Clock, seed: string): Network => {
  const links = new Map<Zone, Map<Zone, Link>>()
  const cuts = new Set<Readonly<{ from: Zone; to: Zone }>>()
  const counts = { sent: 0, lost: 0, doubled: 0, overtaken: 0, cutOff: 0, replayed: 0, altered: 0 }
  const copy = messageCopier()
  let faults = CALM

  const linkOf = (from: Zone, to: Zone): Link => {
    const known = links.get(from)?.get(to)
    if (known !== undefined) return known
    const link = { rng: rngFrom(`${seed}/link/${from}>${to}`), lastArrival: 0, freeAt: 0 }
    links.set(from, (links.get(from) ?? new Map<Zone, Link>()).set(to, link))
    return link
  }

  const isCut = (from: Zone, to: Zone): boolean => {
    if (from === to) return false
    for (const cut of cuts) {
      if ((cut.from === EVERYWHERE || cut.from === from) && (cut.to === EVERYWHERE || cut.to === to)) return true
    }
    return false
  }

  /** The queueing and transmission time of a message, in milliseconds. */
  const queueing = (link: Link, now: number, size: number): number => {
    if (faults.bandwidth === Infinity) return 0
    link.freeAt = Math.max(link.freeAt, now) + size / faults.bandwidth
    return link.freeAt - now
  }

  const arrival = (link: Link, size: number): number => {
    const now = clock.monotonicMillis()
    const delay = link.rng.between(faults.delayMin, faults.delayMax) + queueing(link, now, size)
    if (link.rng.happens(faults.reorder)) {
      counts.overtaken += 1
      return delay
    }
    link.lastArrival = Math.max(link.lastArrival, now + delay)
    return link.lastArrival - now
  }

  return {
    setFaults: (changed) => {
      faults = { ...faults, ...changed }
    },
    cut: (from, to) => {
      const cut = { from, to }
      cuts.add(cut)
      return () => void cuts.delete(cut)
    },
    isCut,
    calm: () => {
      faults = CALM
    },
    heal: () => {
      cuts.clear()
      faults = CALM
    },
    transit: (from, to, size) => {
      counts.sent += 1
      if (isCut(from, to)) {
        counts.cutOff += 1
        return []
      }
      const link = linkOf(from, to)
      const isLineFull = faults.bandwidth !== Infinity && link.freeAt - clock.monotonicMillis() > LINE_MILLIS_MAX
      if (link.rng.happens(faults.loss) || isLineFull) {
        counts.lost += 1
        return []
      }
      const arrivals = [arrival(link, size)]
      if (link.rng.happens(faults.duplicate)) {
        counts.doubled += 1
        arrivals.push(arrival(link, size))
      }
      if (link.rng.happens(faults.replay)) {
        counts.replayed += 1
        arrivals.push(link.rng.between(REPLAY_MILLIS[0], REPLAY_MILLIS[1]))
      }
      return arrivals
    },
    deliverable: (from, to, message) => {
      const bytes = copy(message)
      const { rng } = linkOf(from, to)
      if (bytes.length === 0 || !rng.happens(faults.alter)) return bytes
      counts.altered += 1
      const at = rng.below(bytes.length)
      bytes[at] = (bytes[at] ?? 0) ^ (1 << rng.below(8))
      return bytes
    },
    counts: () => ({ ...counts }),
  }
}
