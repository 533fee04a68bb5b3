import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { decodeHsmFact, type HsmFact } from '@hsmlab/domain/hsm'
import type { DecodeError } from '@hsmlab/event-sourcing'
import { type EventStore, type ReadFailure, payloadOf } from '@hsmlab/event-store'

/** The log has an event that this version cannot read. The HSM then serves nothing. */
export type FactUnreadable = Tagged<'FactUnreadable', { position: number; cause: DecodeError }>

/** The minimum number of events kept in memory. Up to twice as many are kept. */
const RECENT_FACTS = 500

export interface RecentFacts {
  /** Appends new events. */
  readonly add: (facts: ReadonlyArray<HsmFact>) => void
  /** Passes the durable events from a position on to `visit`. */
  readonly follow: (
    from: number,
    visit: (fact: HsmFact) => void,
  ) => Promise<E.Either<ReadFailure | FactUnreadable, void>>
}

/** The newest events of a log in memory. Readers close to its end need no disk access. */
export const recentFacts = (store: EventStore): RecentFacts => {
  let first = store.speculativeHead().revision
  let recent: HsmFact[] = []

  const read = async (
    from: number,
    to: number,
    visit: (fact: HsmFact) => void,
  ): Promise<E.Either<ReadFailure | FactUnreadable, void>> => {
    let unreadable: FactUnreadable | undefined
    const done = await store.read(from, to, (position, record) => {
      const fact = decodeHsmFact(payloadOf(record))
      if (E.isLeft(fact)) unreadable = { _tag: 'FactUnreadable', position, cause: fact.left }
      else visit(fact.right)
      return unreadable === undefined
    })
    if (E.isLeft(done)) return done
    return unreadable === undefined ? done : E.left(unreadable)
  }

  return {
    add: (facts) => {
      // A restore has an event for each deleted key, which can be more than a call takes as arguments.
      for (const fact of facts) recent.push(fact)
      if (recent.length <= 2 * RECENT_FACTS) return
      first += recent.length - RECENT_FACTS
      recent = recent.slice(-RECENT_FACTS)
    },
    follow: async (from, visit) => {
      const to = store.durableHead().revision
      if (from < first) return await read(from, to, visit)
      for (const fact of recent.slice(from - first, to - first)) visit(fact)
      return E.right(undefined)
    },
  }
}
