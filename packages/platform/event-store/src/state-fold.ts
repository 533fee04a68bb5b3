import * as E from 'fp-ts/lib/Either.js'
import { parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import { type Cause, type Fact, type FactCodec, type OpenCauses, openCauses } from '@hsmlab/event-sourcing'
import type { Replay } from './event-store.ts'
import type { RecordUnreadable } from './failure.ts'
import { payloadOf } from './record.ts'

/** The encoding of a state in a snapshot. */
export type SnapshotCodec<State> = Readonly<{
  /** Raise the version when the same records fold to a different state. Snapshots of other versions are ignored. */
  version: number
  /** The state as JSON text. */
  stringify: (state: State) => string
  /** Rebuilds the state from the parsed text. It may mutate `json`. */
  revive: (json: unknown) => State
}>

/** How a log folds to its state. */
export type StateFold<State, Event> = Readonly<{
  empty: () => State
  /** Returns the state after `fact`. It may mutate and return `state`. */
  evolve: (state: State, fact: Fact<Event>) => State
  facts: FactCodec<Event>
  /** If omitted, the log is always folded from its first record. */
  snapshots?: SnapshotCodec<State> | undefined
}>

/** The in-memory representation of a log. */
export type FoldState<State> = {
  state: State
  /** The time of the newest record, in microseconds. */
  at: number
  readonly causes: OpenCauses
  /** The records that the newest snapshot covers, and its size. */
  snapshot: Readonly<{ revision: number; bytes: number }>
}

const nothingFolded = <State, Event>({ empty }: StateFold<State, Event>): FoldState<State> => ({
  state: empty(),
  at: 0,
  causes: openCauses(),
  snapshot: { revision: 0, bytes: 0 },
})

export const foldFact = <State, Event>(
  { evolve }: StateFold<State, Event>,
  folded: FoldState<State>,
  fact: Fact<Event>,
): void => {
  folded.state = evolve(folded.state, fact)
  folded.at = Math.max(folded.at, fact.at)
  folded.causes.add(fact.cause)
}

/** A snapshot is authenticated by the log's key, so its content needs no validation. */
type StoredSnapshot = Readonly<{ version: number; at: number; causes: ReadonlyArray<Cause>; state: unknown }>

export const snapshotOf = <State>(
  { version, stringify }: SnapshotCodec<State>,
  { state, at, causes }: FoldState<State>,
): Uint8Array =>
  utf8Bytes(`{"version":${version},"at":${at},"causes":${JSON.stringify(causes.all())},"state":${stringify(state)}}`)

/** Folds the snapshot and the records that a store hands to `replay`. */
export const startFold = <State, Event>(
  fold: StateFold<State, Event>,
): Readonly<{ replay: Replay; result: () => E.Either<RecordUnreadable, FoldState<State>> }> => {
  const folded = nothingFolded(fold)
  let unreadable: RecordUnreadable | undefined
  const replay: Replay = {
    fromSnapshot: (revision, bytes) => {
      if (fold.snapshots === undefined) return false
      const stored = parseJsonBytes(bytes) as StoredSnapshot | undefined
      if (stored?.version !== fold.snapshots.version) return false
      folded.state = fold.snapshots.revive(stored.state)
      folded.at = stored.at
      folded.snapshot = { revision, bytes: bytes.length }
      stored.causes.forEach(folded.causes.add)
      return true
    },
    record: (position, record) => {
      if (unreadable !== undefined) return
      const fact = fold.facts.decode(payloadOf(record))
      if (E.isLeft(fact)) unreadable = { _tag: 'RecordUnreadable', position, cause: fact.left }
      else foldFact(fold, folded, fact.right)
    },
  }
  return { replay, result: () => (unreadable === undefined ? E.right(folded) : E.left(unreadable)) }
}

/** Where a replay ends: after `length` records, or at a moment in microseconds. */
export type FoldEnd = Readonly<{ length?: number; atMicros?: number }>

type DecodedFact<Event> = ReturnType<FactCodec<Event>['decode']>

/** Folds a log from its first record. `apply` takes the next payload, and returns false when the replay has ended. */
export const startReplay = <State, Event>(
  { empty, evolve, facts }: StateFold<State, Event>,
  { length: last = Infinity, atMicros = Infinity }: FoldEnd = {},
): Readonly<{
  apply: (payload: Uint8Array) => boolean
  applyDecoded: (fact: DecodedFact<Event>) => boolean
  result: () => E.Either<RecordUnreadable, Readonly<{ state: State; length: number }>>
}> => {
  let [state, length, hasEnded] = [empty(), 0, false]
  let unreadable: RecordUnreadable | undefined
  const applyDecoded = (fact: DecodedFact<Event>): boolean => {
    if (hasEnded || length >= last) return false
    if (E.isLeft(fact)) unreadable = { _tag: 'RecordUnreadable', position: length, cause: fact.left }
    hasEnded = E.isLeft(fact) || fact.right.at > atMicros
    if (E.isRight(fact) && !hasEnded) [state, length] = [evolve(state, fact.right), length + 1]
    return !hasEnded
  }
  return {
    applyDecoded,
    apply: (payload) => !hasEnded && length < last && applyDecoded(facts.decode(payload)),
    result: () => (unreadable === undefined ? E.right({ state, length }) : E.left(unreadable)),
  }
}
