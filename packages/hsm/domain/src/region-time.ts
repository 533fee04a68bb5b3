import * as t from 'io-ts'
import type { EventOf } from '@hsmlab/event-sourcing'

export const TIME_EVENTS = {
  /** The Region's time was moved forward. It is ahead of the machine's clock by `aheadMicros` since then. */
  TimeMoved: t.strict({ aheadMicros: t.number }),
}

export type TimeEvent = EventOf<typeof TIME_EVENTS>
