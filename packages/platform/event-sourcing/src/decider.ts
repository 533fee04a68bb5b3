import type { Either } from 'fp-ts/lib/Either.js'

/** An aggregate: decisions are pure, and the state is a fold over the events. */
export interface Decider<Command, State, Event, Rejection> {
  readonly initial: State
  readonly decide: (command: Command, state: State) => Either<Rejection, ReadonlyArray<Event>>
  /** A total function: every event in the log is applied without validation. */
  readonly evolve: (state: State, event: Event) => State
}

/** Folds `events` into a state. */
export const replay = <C, S, E, R>(decider: Decider<C, S, E, R>, events: Iterable<E>): S => {
  let state = decider.initial
  for (const event of events) state = decider.evolve(state, event)
  return state
}
