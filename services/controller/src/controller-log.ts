import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import {
  type ClusterCommand,
  clusterDecider,
  type ClusterRejection,
  type ControlEvent,
  type ControlFact,
  type ControlPlane,
  decideNetwork,
  evolveControl,
  type NetworkCommand,
  type NetworkRejection,
} from '@hsmlab/domain/cluster'
import type { Cause, CauseOf } from '@hsmlab/event-sourcing'
import type { StoreFailure, Unsubscribe } from '@hsmlab/ports'
import {
  type EventStore,
  type LogTrouble,
  type OpenFailure,
  openStateLog,
  type RecordUnreadable,
  type StateLog,
} from '@hsmlab/event-store'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import { CONTROLLER_LOG, controllerFold } from './controller-fold.ts'
import type { ControllerUnavailable } from './refusal.ts'

export type ControllerOpenFailure = OpenFailure | RecordUnreadable | Tagged<'VaultUnavailable', { cause: StoreFailure }>

/** The controller's log and its state. Commands are decided on the newest state, and return once their events are durable. */
export interface ControllerLog {
  /** Returns the state after the command, once it is durable. A command may change nothing. */
  readonly submit: (
    command: ClusterCommand,
    cause?: CauseOf,
  ) => Promise<E.Either<ClusterRejection | ControllerUnavailable, ControlPlane>>
  /** Like `submit`, for network commands. */
  readonly submitNetwork: (
    command: NetworkCommand,
    cause?: CauseOf,
  ) => Promise<E.Either<NetworkRejection | ControllerUnavailable, ControlPlane>>
  /**
   * The Region's time in microseconds since 1970: the machine's clock plus the offset from `clock forward`. It is never earlier than the
   * newest record: if the machine's clock is set back, the Region's time stands still until the clock catches up.
   */
  readonly now: () => number
  /** Raises the offset of the Region's time from the machine's clock. A lower offset changes nothing. False: the log cannot be written. */
  readonly moveTimeAhead: (aheadMicros: number) => Promise<boolean>
  /** Decides a command without recording anything. */
  readonly probe: (command: ClusterCommand) => E.Either<ClusterRejection, void>
  /** The durable causes whose API calls may still lack a CloudTrail record. */
  readonly causes: () => ReadonlyArray<Cause>
  readonly speculative: () => ControlPlane
  readonly durable: () => Readonly<{ plane: ControlPlane; position: number }>
  /** The log, read-only. */
  readonly store: Pick<EventStore, 'durableHead' | 'read'>
  readonly trouble: () => LogTrouble | undefined
  readonly onDurable: (listener: () => void) => Unsubscribe
  /** Called once, when the log is found damaged. It stays stopped. */
  readonly onStopped: (listener: () => void) => Unsubscribe
  readonly close: () => Promise<void>
}

const unavailable = E.left<ControllerUnavailable>({ _tag: 'ControllerUnavailable' })

type LogEnv = Pick<ControllerEnv, 'disk' | 'replacement' | 'engine' | 'clock' | 'logger'>
type LogOptions = Pick<ControllerIdentity, 'create' | 'logMacKey' | 'settings'>

const logOver = (
  { clock }: LogEnv,
  { settings }: LogOptions,
  log: StateLog<ControlPlane, ControlEvent>,
): ControllerLog => {
  const decider = clusterDecider(settings.limits)
  let durable = { plane: log.state(), position: log.store.durableHead().revision }
  log.onDurable(({ state, length }) => void (durable = { plane: state, position: length }))
  const now = (): number => Math.max(log.lastAt(), clock.wallMicros() + (log.state().aheadMicros ?? 0))
  /** A command whose time is earlier than the newest record gets that record's time. */
  const inOrder = <Command extends Readonly<{ at: number }>>(command: Command): Command =>
    command.at < log.lastAt() ? { ...command, at: log.lastAt() } : command

  /** All facts of one decision have the same time. */
  const commit = async <Rejection extends Tagged<string>>(
    decide: (plane: ControlPlane) => E.Either<Rejection, ReadonlyArray<ControlFact>>,
    cause?: CauseOf,
  ): Promise<E.Either<Rejection | ControllerUnavailable, ControlPlane>> => {
    const done = await log.submit(
      (plane) => {
        const facts = decide(plane)
        if (E.isLeft(facts)) return facts
        const reply = facts.right.reduce(evolveControl, plane)
        return E.right({ events: facts.right.map(({ event }) => event), at: facts.right[0]?.at, reply })
      },
      cause && (() => cause()),
    )
    if (E.isRight(done)) return done
    return done.left._tag === 'LogUnavailable' ? unavailable : E.left(done.left as Rejection)
  }

  return {
    submit: (command, cause) => commit((plane) => decider.decide(inOrder(command), plane), cause),
    submitNetwork: (command, cause) => commit((plane) => decideNetwork(inOrder(command), plane), cause),
    causes: log.causes,
    now,
    moveTimeAhead: async (aheadMicros) => {
      const moved = await commit((plane): E.Either<never, ReadonlyArray<ControlFact>> => {
        if (aheadMicros <= (plane.aheadMicros ?? 0)) return E.right([])
        const at = Math.max(log.lastAt(), clock.wallMicros() + aheadMicros)
        return E.right([{ at, event: { type: 'TimeMoved', aheadMicros } }])
      })
      return E.isRight(moved)
    },
    probe: (command) => {
      const decision = decider.decide(command, log.state())
      return E.isLeft(decision) ? decision : E.right(undefined)
    },
    speculative: log.state,
    durable: () => durable,
    store: log.store,
    trouble: log.trouble,
    onDurable: log.onDurable,
    onStopped: log.onDamaged,
    close: log.close,
  }
}

export const openControllerLog = async (
  env: LogEnv,
  options: LogOptions,
): Promise<E.Either<ControllerOpenFailure, ControllerLog>> => {
  const { create, logMacKey: macKey, settings } = options
  const opened = await openStateLog(
    { ...env, primitives: env.engine, create },
    {
      identity: CONTROLLER_LOG.name,
      macKey,
      fold: controllerFold,
      now: env.clock.wallMicros,
      retryMillis: settings.retryMillis,
    },
  )
  return E.isLeft(opened) ? opened : E.right(logOver(env, options, opened.right))
}
