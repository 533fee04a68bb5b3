import type { Clock, Subject } from '@hsmlab/ports'
import type { Rng } from './rng.ts'
import type { End } from './directory.ts'
import { type Link, faultyLink } from './link.ts'
import { concerns, type LinkFault } from './link-faults.ts'

/** Both directions of the connection to an end. */
export type Links = Readonly<{ there: Link; back: Link }>

/** The links from one end that have faults. `undefined`: the link has none. */
export interface LinksFrom {
  readonly to: (at: Subject) => Links | undefined
  /** The links to and from the feed. */
  readonly feed: () => Links | undefined
}

const FEED: End = []

export const linksFrom = (
  own: End,
  faults: ReadonlyArray<LinkFault>,
  endOf: (at: Subject) => End,
  clock: Clock,
  rng: Rng,
): LinksFrom | undefined => {
  if (faults.length === 0) return undefined
  const known = new Map<string, Links | undefined>()

  const between = (other: End): Links | undefined => {
    const there = faults.filter((fault) => concerns(fault, own, other))
    const back = faults.filter((fault) => concerns(fault, other, own))
    if (there.length === 0 && back.length === 0) return undefined
    return { there: faultyLink(there, clock, rng), back: faultyLink(back, clock, rng) }
  }

  const kept = (name: string, other: End): Links | undefined => {
    if (!known.has(name)) known.set(name, between(other))
    return known.get(name)
  }

  return {
    // All subjects of one end share a link, so that they share its bandwidth and order.
    to: (at) => {
      const other = endOf(at)
      return kept(other.join(), other)
    },
    feed: () => kept('feed', FEED),
  }
}
