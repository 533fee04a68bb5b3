import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Outcome, type Refusal, type Service, withCauses } from '@hsmlab/aws-front'
import { causedBy, type Decision, type StateLog } from '@hsmlab/event-store'

/** The log of a service, with the errors that its callers get. */
export type ServiceLog<State, Event> = StateLog<State, Event> &
  Readonly<{
    /** The error after a failed write. The change may have been applied. */
    unconfirmed: Refusal
    /** The error for a change that was refused for lack of space. */
    diskFull: Refusal
  }>

type HasLog<State, Event> = Readonly<{ log: ServiceLog<State, Event> }>

export type DecisionResult<Event, Reply> = E.Either<AwsError, Decision<Event, Reply>>

/** How the operations of a service use its log. */
export type Decisions<State, Event> = Readonly<{
  /** A decision: the events to write, and the reply to return afterwards. */
  decided: <Reply>(events: ReadonlyArray<Event>, reply: Reply) => DecisionResult<Event, Reply>
  /** Decides on the latest state, and resolves when the events are durable. */
  change: <Reply>(
    on: HasLog<State, Event>,
    decide: (state: State) => DecisionResult<Event, Reply>,
  ) => Promise<Outcome<Reply>>
  /** Resolves to the reply of a read once the state that it reflects is durable. */
  settled: <Reply>(on: HasLog<State, Event>, reply: Outcome<Reply>) => Promise<Outcome<Reply>>
}>

/** `decided`, `change` and `settled`, typed for one service. */
export const decisions = <State, Event>(): Decisions<State, Event> => ({
  decided: (events, reply) => E.right({ events, reply }),
  change: async ({ log }, decide) => {
    const done = await log.submit(decide)
    if (E.isRight(done)) return done
    if (!('_tag' in done.left)) return E.left(done.left)
    return done.left.isDiskLow === true ? log.diskFull : log.unconfirmed
  },
  settled: async ({ log }, reply) => ((await log.readable()) ? reply : log.unconfirmed),
})

/** Builds a service's API with `make`, so that each change records the call that caused it. `make` must be fast and stateless. */
export const serviceOn = <State, Event, Context extends HasLog<State, Event>>(
  context: Context & HasLog<State, Event>,
  make: (context: Context) => Service,
): Service => withCauses((cause) => make(causedBy<State, Event, Context>(context, cause)))
