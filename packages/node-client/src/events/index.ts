import { follow } from './follow.ts'
import type { EventsOptions, EventType, FeedNotice, HsmlabEvent, KindOfLog } from './items.ts'

export type { EventData, KeyAttributes } from './event-data.ts'
export {
  EventsError,
  type EventsOptions,
  type EventType,
  type FeedNotice,
  type HsmlabEvent,
  type LogKind,
  type UnavailableLog,
} from './items.ts'

/**
 * Follows the events of a running hsmlab, with notices between them. It reconnects after outages, and ends only at `break`, at an abort,
 * or with an `EventsError`.
 */
export const events = <const Type extends EventType = EventType, const Log extends string = string>(
  options: EventsOptions<Type, Log> = {},
): AsyncIterableIterator<HsmlabEvent<Type, KindOfLog<Log>> | FeedNotice> =>
  follow(options) as AsyncIterableIterator<never>
