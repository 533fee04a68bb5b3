import * as E from 'fp-ts/lib/Either.js'
import { type Decider, replay } from '../../src/decider.ts'

/** The assertion that a specification needs from a test runner. ava's execution context provides it. */
export type SpecContext = Readonly<{ deepEqual: (actual: unknown, expected: unknown) => unknown }>
export type Spec = (t: SpecContext) => void

type Outcome<Event, Rejection> = Readonly<{
  thenEvents: (...expected: ReadonlyArray<Event>) => Spec
  thenRejected: (expected: Rejection) => Spec
}>

/** Builds given-when-then tests for an aggregate: given past events, a command produces these events or this rejection. */
export const specify = <Command, State, Event, Rejection>(decider: Decider<Command, State, Event, Rejection>) => ({
  given: (...history: ReadonlyArray<Event>) => ({
    when: (command: Command): Outcome<Event, Rejection> => {
      const decision = () => decider.decide(command, replay(decider, history))
      return {
        thenEvents: (...expected) => {
          return (t) => void t.deepEqual(decision(), E.right(expected))
        },
        thenRejected: (expected) => {
          return (t) => void t.deepEqual(decision(), E.left(expected))
        },
      }
    },
  }),
})
