import type { EventData } from './event-data.ts'

/** The logs of all HSMs are of the kind `hsm`, and those of all client proxies of the kind `key-uses`. */
export type LogKind = keyof EventData

export type EventType = { [Kind in LogKind]: keyof EventData[Kind] }[LogKind]

/** The members that all events have. */
export interface EventFields {
  /** Pass it as `after` to continue after this event. */
  cursor: string
  /** The time in UTC, on the Region's clock. */
  time: string
  /** The same time, in microseconds since 1970. */
  atMicros: number
  /** The position in its log, from 1. */
  position: number
  /** The log and the position, for `hsmlab replay --at`. */
  point: string
  /** The audit's record, if there is one. */
  reference?: string
  /** The description. Its wording may change between releases. */
  text: string
  clusterId?: string
  availabilityZone?: string
  /** The HSM user who was logged in. */
  by?: string
  /** The keys that take part. `id` is a key reference or an ARN, and `names` has the label or the aliases. */
  keys: Array<{ id: string; names: string[] }>
}

interface LogNames {
  hsm: `hsm-${string}`
  'key-uses': 'key-uses' | `key-uses-${number}`
}

/** The events of these types in these kinds of log. Some types, such as `KeyDeleted`, occur in several kinds, and `log` tells them apart. */
export type HsmlabEvent<Type extends EventType = EventType, Kind extends LogKind = LogKind> = {
  [K in Kind]: {
    [T in Type & keyof EventData[K]]: EventFields & {
      type: T
      log: K extends keyof LogNames ? LogNames[K] : K
      data: EventData[K][T]
    }
  }[Type & keyof EventData[K]]
}[Kind]

/** The kind of log that a name in `logs` selects. A name that is not a kind is a further proxy's log, an HSM or a zone. */
export type KindOfLog<Name extends string> = string extends Name
  ? LogKind
  : Name extends LogKind
    ? Name
    : Name extends LogNames['key-uses']
      ? 'key-uses'
      : 'hsm'

export interface UnavailableLog {
  log: string
  code: string
  message: string
}

export type FeedNotice =
  /** All events that exist in the selected logs have been delivered. */
  | { type: 'CaughtUp'; cursor: string }
  /** All events of the other logs have been delivered. The events of these logs follow when they can be read. */
  | { type: 'LogsUnavailable'; cursor: string; logs: UnavailableLog[] }
  /** A remark of the instance, for people. */
  | { type: 'Notice'; cursor: string; message: string }
  /** The instance does not answer, and the iterator keeps trying. */
  | { type: 'Disconnected'; message: string }

export interface EventsOptions<Type extends EventType = EventType, Log extends string = string> {
  /** The cursor of the last item that was processed. */
  after?: string | undefined
  /** Where to start if there is no cursor: a time, or `now`. The default is the first event. */
  from?: string | Date | undefined
  /** Names of logs, zones, or `hsm`. */
  logs?: ReadonlyArray<Log> | undefined
  types?: ReadonlyArray<Type> | undefined
  /** The label, alias, reference or ARN of a key. */
  key?: string | undefined
  /** Includes routine events, such as logins. */
  all?: boolean | undefined
  signal?: AbortSignal | undefined
  /** The default is `HSMLAB_API_URL`, or else `HSMLAB_URL`. */
  url?: string | URL | undefined
  /** The default is `HSMLAB_API_TOKEN`. */
  token?: string | undefined
}

/** A failure that a retry cannot fix. `code` is the instance's, such as `CursorOutdated`, or names a wrong option. */
export class EventsError extends Error {
  override readonly name = 'EventsError'
  readonly code: string

  constructor({ code, message }: Readonly<{ code: string; message: string }>) {
    super(message)
    this.code = code
  }
}
