import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import type { Cause, CauseOf } from '@hsmlab/event-sourcing'
import type { Unsubscribe } from '@hsmlab/ports'
import type { EventStore } from './event-store.ts'
import { describeOpenFailure, type OpenFailure, type RecordUnreadable } from './failure.ts'
import { emptyLog } from './record.ts'
import type { HasSha256 } from './seal.ts'
import type { StateFold } from './state-fold.ts'

/** A command was not confirmed. With `isDiskLow`, it was refused for lack of space and had no effect. Otherwise its outcome is unknown. */
export type LogUnavailable = Tagged<'LogUnavailable', { isDiskLow?: true }>

/**
 * - `damaged`: the log cannot be used until it is repaired.
 * - `not-writable`: commands are refused until the cause is gone. The state can be read.
 * - `history-damaged`: a record before the newest snapshot is damaged. The state is intact.
 */
export type LogTrouble = Readonly<{
  kind: 'damaged' | 'not-writable' | 'history-damaged'
  cause: OpenFailure | RecordUnreadable
}>

/** The events of a command, and its reply once they are durable. `at` is the time of the events, and defaults to now. */
export type Decision<Event, Reply> = Readonly<{
  events: ReadonlyArray<Event>
  reply: Reply
  at?: number | undefined
  /** The owner is stopping and would lose the events, so they are written even if space is low. */
  isLastChance?: boolean
}>

/** A log and its folded state. Commands are decided on the newest state, and return once their events are durable. */
export interface StateLog<State, Event> {
  /** The newest state. Its last records may not be durable yet, so await `readable` before replying. */
  readonly state: () => State
  /** The number of records that `state` is folded from. */
  readonly length: () => number
  /** The time of the newest record, in microseconds. */
  readonly lastAt: () => number
  /** Appends the events of a decision. Refusals wait for the disk too, because the newest records may be their reason. */
  readonly submit: <Refusal, Reply>(
    decide: (state: State) => E.Either<Refusal, Decision<Event, Reply>>,
    cause?: CauseOf,
  ) => Promise<E.Either<Refusal | LogUnavailable, Reply>>
  /** Whether everything in `state` is durable. Returns a promise while a write is in progress. */
  readonly readable: () => boolean | Promise<boolean>
  /**
   * Like `readable`, and also checks that the disk has no further records. Call it before removing a file, which a failed write may
   * reference.
   */
  readonly settled: () => boolean | Promise<boolean>
  /** The causes in the log whose API calls may still lack their records. */
  readonly causes: () => ReadonlyArray<Cause>
  readonly isDamaged: () => boolean
  readonly trouble: () => LogTrouble | undefined
  /** The log, read-only. */
  readonly store: Pick<EventStore, 'durableHead' | 'read'>
  /** Calls the listener when the first `length` records, which fold to `state`, are durable, and after the log is reopened. */
  readonly onDurable: (listener: (durable: Readonly<{ state: State; length: number }>) => void) => Unsubscribe
  /** Calls the listener once, if the log is found damaged after a failed write. */
  readonly onDamaged: (listener: () => void) => Unsubscribe
  readonly close: () => Promise<void>
}

export const UNAVAILABLE: E.Either<LogUnavailable, never> = E.left({ _tag: 'LogUnavailable' })

/** A view of the service whose log records `cause` with every submitted change. */
export const causedBy = <State, Event, Service extends Readonly<{ log: StateLog<State, Event> }>>(
  service: Service & Readonly<{ log: StateLog<State, Event> }>,
  cause: CauseOf | undefined,
): Service => {
  const { log } = service
  const submit: typeof log.submit = (decide) => log.submit(decide, cause)
  return cause === undefined ? service : { ...service, log: { ...log, submit } }
}

/** A placeholder for a log that could not be opened. Its state is empty, and it refuses every command. */
export const damagedLog = <State, Event>(
  env: HasSha256,
  { identity, fold }: Readonly<{ identity: string; fold: StateFold<State, Event> }>,
  cause: OpenFailure | RecordUnreadable,
): StateLog<State, Event> => {
  const state = fold.empty()
  const never = (): Unsubscribe => () => undefined
  return {
    state: () => state,
    length: () => 0,
    lastAt: () => 0,
    submit: async () => UNAVAILABLE,
    readable: () => false,
    settled: () => false,
    causes: () => [],
    isDamaged: () => true,
    trouble: () => ({ kind: 'damaged', cause }),
    store: { durableHead: () => emptyLog(env, identity), read: async () => E.left({ _tag: 'StoreDamaged' }) },
    onDurable: never,
    onDamaged: never,
    close: async () => undefined,
  }
}

/** Describes a log's trouble for users: the cause, its effect on the service `title`, and a hint. */
export const logProblem = (
  { kind, cause }: LogTrouble,
  log: string,
  title: string,
  why = describeOpenFailure(cause, log),
): Readonly<{ log: string; kind: LogTrouble['kind'] | 'disk-full'; message: string }> => {
  switch (kind) {
    case 'damaged': {
      const isOlderCopy = cause._tag === 'LogRolledBack' && cause.isOlderCopy === true
      const purpose = isOlderCopy
        ? 'Stop hsmlab and put the current folder back, or accept the loss'
        : 'To keep the intact records'
      return { log, kind, message: `${title} is stopped. ${why} ${purpose}: hsmlab repair ${log} --stop` }
    }
    case 'history-damaged':
      return { log, kind, message: `${title} runs, but its history is not whole. ${why} See: hsmlab repair --help` }
    case 'not-writable':
      return { log, kind: cause._tag === 'StoreFull' ? 'disk-full' : kind, message: `${title} cannot write. ${why}` }
  }
}
