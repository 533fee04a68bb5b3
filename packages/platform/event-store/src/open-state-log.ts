import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { type CauseOf, type Fact, withCause } from '@hsmlab/event-sourcing'
import type { DiskReplacement, DiskSpace, HasClock, HasLogger, StoreFailure } from '@hsmlab/ports'
import type { EventStore } from './event-store.ts'
import { describeOpenFailure, mayPass, type OpenFailure, type RecordUnreadable } from './failure.ts'
import { listenersOf } from './listeners.ts'
import { type LogOwner, openEventStore } from './open-event-store.ts'
import type { HasDisk } from './log-context.ts'
import type { HasSha256 } from './seal.ts'
import { type FoldState, foldFact, startFold, type StateFold } from './state-fold.ts'
import { type Decision, type LogTrouble, type LogUnavailable, type StateLog, UNAVAILABLE } from './state-log.ts'
import { startUpkeep, type Upkeep } from './upkeep.ts'

/** The storage of one log. */
export type LogStorage = HasDisk &
  Readonly<{
    /** True only when the log is created. */
    create: boolean
    /** If omitted, free space is not checked, and the log writes until a write fails. */
    space?: DiskSpace | undefined
    /** If omitted, the log is never repaired. */
    replacement?: DiskReplacement | undefined
  }>

export type StateLogEnv = HasSha256 & HasClock & HasLogger & LogStorage

export type StateLogOptions<State, Event> = LogOwner &
  Readonly<{
    fold: StateFold<State, Event>
    /** Time of new records in microseconds. A record is never older than the one before it. */
    now: () => number
    /** Whether an event frees disk space. Such an event may use the reserve when the disk is full. */
    makesRoom?: ((event: Event) => boolean) | undefined
    /** Pauses between attempts to open the log again. */
    retryMillis?: Readonly<{ first: number; most: number }>
  }>

const RETRY_MILLIS = { first: 20, most: 5000 }
const DISK_LOW: E.Either<LogUnavailable, never> = E.left({ _tag: 'LogUnavailable', isDiskLow: true })

type OpenLog<State> = Readonly<{ store: EventStore; folded: FoldState<State> }>

const openFolded = async <State, Event>(
  env: StateLogEnv,
  { fold, identity, macKey }: StateLogOptions<State, Event>,
  create: boolean,
): Promise<E.Either<OpenFailure | RecordUnreadable, OpenLog<State>>> => {
  const { replay, result } = startFold(fold)
  const store = await openEventStore(env, { identity, macKey, create, replay })
  if (E.isLeft(store)) return store
  const folded = result()
  if (E.isRight(folded)) return E.right({ store: store.right, folded: folded.right })
  // The caller gets the first failure, even if closing fails too.
  void (await store.right.close())
  return folded
}

const isSynced = async (store: EventStore, revision: number): Promise<boolean> =>
  E.isRight(await store.whenDurable(revision))

/**
 * Opens, verifies and folds a log. The first failed write stops the log, because the disk's content is then unknown. The state rolls back
 * to the confirmed records, so that reads continue. Commands are refused until the log has been reopened and verified.
 */
export const openStateLog = async <State, Event>(
  env: StateLogEnv,
  options: StateLogOptions<State, Event>,
): Promise<E.Either<OpenFailure | RecordUnreadable, StateLog<State, Event>>> => {
  const { clock, logger, space } = env
  const { fold, identity, now, makesRoom, retryMillis = RETRY_MILLIS } = options
  const recovered = await env.replacement?.recover()
  if (recovered !== undefined && E.isLeft(recovered)) return recovered
  const first = await openFolded(env, options, env.create)
  if (E.isLeft(first)) return first

  let { store, folded } = first.right
  let upkeep: Upkeep
  /** Why the store is not open. */
  let stopped: LogTrouble | undefined
  let [isRolledBack, isClosed] = [false, false]
  let reopening: Promise<void> = Promise.resolve()
  const durable = listenersOf<Readonly<{ state: State; length: number }>>()
  const damaged = listenersOf<void>()

  /** The reason why a log does not open again may differ from that of the failed write. */
  const noteCause = (cause: LogTrouble['cause']): void => {
    const why = describeOpenFailure(cause, identity)
    if (stopped === undefined || why === describeOpenFailure(stopped.cause, identity)) return
    stopped = { kind: 'not-writable', cause }
    logger.log('error', 'log: cannot be opened again yet', { log: identity, why })
  }
  const reopen = async (attempt: number): Promise<void> => {
    if (isClosed) return
    const opened = await openFolded(env, options, false)
    if (E.isRight(opened)) {
      adopt(opened.right)
      durable.emit({ state: folded.state, length: store.durableHead().revision })
    } else if (mayPass(opened.left)) {
      noteCause(opened.left)
      clock.after(Math.min(retryMillis.most, retryMillis.first * 2 ** Math.min(attempt, 30)), () => {
        reopening = reopen(attempt + 1)
      })
    } else {
      logger.log('error', 'log: damaged, not opened again', { log: identity, why: opened.left._tag })
      ;[stopped, isRolledBack] = [{ kind: 'damaged', cause: opened.left }, false]
      damaged.emit()
    }
  }
  const stop = async (cause: StoreFailure): Promise<void> => {
    ;[stopped, isRolledBack] = [{ kind: 'not-writable', cause }, false]
    logger.log('error', 'log: write failed, opening it again', {
      log: identity,
      why: describeOpenFailure(cause, identity),
    })
    upkeep.stop()
    const { replay, result } = startFold(fold)
    const read = await store.replay(replay)
    const confirmed = result()
    if (E.isRight(read) && E.isRight(confirmed)) [folded, isRolledBack] = [confirmed.right, true]
    // A failed close loses nothing: every acknowledged record is durable.
    void (await store.close())
    // LevelDB writes while it opens.
    if (cause._tag === 'StoreFull') space?.releaseReserve()
    await reopen(0)
  }
  const adopt = (opened: OpenLog<State>): void => {
    ;({ store, folded } = opened)
    upkeep = startUpkeep(env, store, fold.snapshots, folded, stopped !== undefined)
    stopped = undefined
    store.onStopped((cause) => void (reopening = stop(cause)))
  }
  adopt(first.right)

  const hasRoomFor = (events: ReadonlyArray<Event>): boolean => {
    if (space?.isLow() !== true) return true
    if (makesRoom === undefined || !events.some(makesRoom)) return false
    space.releaseReserve()
    return true
  }
  const settled = (): boolean | Promise<boolean> => {
    if (stopped !== undefined || isClosed) return false
    const { revision } = store.speculativeHead()
    return store.durableHead().revision >= revision || isSynced(store, revision)
  }

  const submit = async <Refusal, Reply>(
    decide: (newest: State) => E.Either<Refusal, Decision<Event, Reply>>,
    cause?: CauseOf,
  ): Promise<E.Either<Refusal | LogUnavailable, Reply>> => {
    if (stopped !== undefined || isClosed) return UNAVAILABLE
    const asked = store
    const { revision } = asked.speculativeHead()
    const decision = decide(folded.state)
    if (E.isLeft(decision)) return (await isSynced(asked, revision)) ? decision : UNAVAILABLE
    const { events, reply, isLastChance = false } = decision.right
    if (events.length === 0) return (await isSynced(asked, revision)) ? E.right(reply) : UNAVAILABLE
    if (!isLastChance && !hasRoomFor(events)) return DISK_LOW
    const at = Math.max(folded.at, decision.right.at ?? now())
    const facts = withCause(
      events.map((event): Fact<Event> => ({ at, event })),
      cause?.(reply),
    )
    const appended = asked.append(revision, facts.map(fold.facts.encode))
    if (E.isLeft(appended)) {
      invariant(appended.left._tag !== 'RevisionConflict', 'this process is the only writer of its log')
      return UNAVAILABLE
    }
    for (const fact of facts) foldFact(fold, folded, fact)
    const { state } = folded
    if (E.isLeft(await appended.right.durable())) return UNAVAILABLE
    if (makesRoom !== undefined) space?.keepReserve()
    if (asked === store) durable.emit({ state, length: revision + facts.length })
    return E.right(reply)
  }

  if (makesRoom !== undefined && store.durableHead().revision > 0) space?.keepReserve()
  return E.right({
    state: () => folded.state,
    length: () => (stopped === undefined ? store.speculativeHead() : store.durableHead()).revision,
    lastAt: () => folded.at,
    submit,
    readable: () => (stopped === undefined ? settled() : isRolledBack),
    settled,
    causes: () => folded.causes.all(),
    isDamaged: () => stopped?.kind === 'damaged',
    trouble: () =>
      stopped ?? (space?.isLow() === true ? { kind: 'not-writable', cause: { _tag: 'StoreFull' } } : upkeep.trouble()),
    store: { durableHead: () => store.durableHead(), read: (from, to, visit) => store.read(from, to, visit) },
    onDurable: durable.add,
    onDamaged: damaged.add,
    close: async () => {
      isClosed = true
      await reopening
      if (stopped === undefined) await upkeep.finish()
      // The last snapshot may have failed.
      await reopening
      // A failed close loses nothing: every acknowledged record is durable.
      void (await store.close())
    },
  })
}
