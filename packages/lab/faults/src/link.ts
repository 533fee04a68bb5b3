import type { Clock } from '@hsmlab/ports'
import type { Rng } from './rng.ts'
import type { LinkFault } from './link-faults.ts'

/** One direction of the connection between two ends, with its faults. */
export interface Link {
  /** Calls `deliver` for each copy that arrives: none, one or two. Only reordered messages change their order. */
  readonly carry: (message: Uint8Array, deliver: (arrived: Uint8Array) => void) => void
  /** True while the link passes no messages. */
  readonly isCut: () => boolean
  /** Whether a message of this size would arrive intact and in time. */
  readonly passes: (bytes: number, millisMax: number) => boolean
}

const FLAP_MILLIS = 200
const REORDER_MILLIS = 20

const isDown = (fault: LinkFault, wallMillis: number): boolean => {
  if (fault.fault === 'cut') return true
  if (fault.fault !== 'flap') return false
  const { down = FLAP_MILLIS, up = FLAP_MILLIS } = fault
  // The wall clock makes all processes of one machine flap together.
  return wallMillis % (down + up) < down
}

type DelayedMessage = Readonly<{ at: number; deliver: () => void }>

export const faultyLink = (faults: ReadonlyArray<LinkFault>, clock: Clock, rng: Rng): Link => {
  const queue: DelayedMessage[] = []
  let lastArrival = 0
  /** With limited bandwidth: the time at which the link can take the next message. */
  let freeAt = 0

  const isCut = (): boolean => {
    const wallMillis = clock.wallMicros() / 1000
    return faults.some((fault) => isDown(fault, wallMillis))
  }

  const happens = (name: LinkFault['fault']): boolean =>
    faults.some((fault) => fault.fault === name && 'percent' in fault && rng.happens(fault.percent))

  /** The delay of a message in milliseconds, ignoring other messages on the link. */
  const travel = (bits: number, now: number): number => {
    let millis = 0
    for (const fault of faults) {
      if (fault.fault === 'latency') millis += fault.millis + rng.below((fault.jitter ?? 0) + 1)
      if (fault.fault === 'bandwidth') {
        freeAt = Math.max(freeAt, now) + bits / fault.kbit
        millis += freeAt - now
      }
    }
    return millis
  }

  const lateness = (): number => {
    for (const fault of faults) {
      if (fault.fault === 'reorder' && rng.happens(fault.percent)) return fault.millis ?? REORDER_MILLIS
    }
    return 0
  }

  const drain = (): void => {
    const now = clock.monotonicMillis()
    for (let next = queue[0]; next !== undefined && next.at <= now; next = queue[0]) {
      queue.shift()
      next.deliver()
    }
    const next = queue[0]
    if (next !== undefined) clock.after(next.at - now, drain)
  }

  const inOrder = (at: number, now: number, deliver: () => void): void => {
    lastArrival = Math.max(lastArrival, at)
    queue.push({ at: lastArrival, deliver })
    if (queue.length === 1) clock.after(lastArrival - now, drain)
  }

  const altered = (message: Uint8Array): Uint8Array => {
    const bytes = message.slice()
    if (bytes.length === 0 || !happens('alter')) return bytes
    const at = rng.below(bytes.length)
    bytes[at] = (bytes[at] ?? 0) ^ (1 << rng.below(8))
    return bytes
  }

  const sendOne = (message: Uint8Array, deliver: (arrived: Uint8Array) => void): void => {
    const now = clock.monotonicMillis()
    const arrived = altered(message)
    const late = lateness()
    const at = now + travel(message.length * 8, now)
    if (late > 0) clock.after(at - now + late, () => deliver(arrived))
    else if (at <= now && queue.length === 0) deliver(arrived)
    else inOrder(at, now, () => deliver(arrived))
  }

  return {
    isCut,
    passes: (bytes, millisMax) =>
      !(isCut() || happens('loss') || happens('alter')) &&
      travel(bytes * 8, clock.monotonicMillis()) + lateness() <= millisMax,
    carry: (message, deliver) => {
      if (isCut() || happens('loss')) return
      const copies = happens('duplicate') ? 2 : 1
      for (let copy = 0; copy < copies; copy += 1) sendOne(message, deliver)
    },
  }
}
