import type * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { ReadFailure } from '@hsmlab/event-store'
import type { AuditRange, AuditStream } from '@hsmlab/operator-api'
import {
  dropCounter,
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  inTime,
  type Unsubscribe,
} from '@hsmlab/ports'
import type { AuditGap, AuditRepair, SignedAuditHead } from '@hsmlab/protocol'
import { type FollowedHsm, type FollowerDeps, HsmFollower } from './hsm-follower.ts'
import { missingRanges, readRecords } from './read-records.ts'
import { type RecordsListener, sinkLog, type SinkLogOptions } from './sink-log.ts'
import type { AuditSinkState } from './state.ts'
import { watchMembers } from './watch-members.ts'

/** The owner of the audit sink's log. */
export const AUDIT_LOG_IDENTITY = 'audit-sink'

type SinkEnv = HasBus & HasClock & HasCryptoEngine & HasLogger & HasRandom

type SinkOptions = SinkLogOptions &
  Readonly<{
    /** The raw Ed25519 public key that verifies memberships. */
    controllerKey: Uint8Array
    /** The interval between polls for gaps and signed heads. */
    periodMillis: number
    /** True if the log has just been rebuilt from a damaged one. The missing records are refetched from the HSMs. */
    wasRepaired: boolean
  }>

export interface AuditSink {
  readonly state: AuditSinkState
  /** Reads the records of a range, in order of arrival. */
  readonly read: (range: AuditRange, visit: RecordsListener) => Promise<E.Either<ReadFailure, void>>
  /** One stream for each HSM that has records. */
  readonly streams: () => ReadonlyArray<AuditStream>
  readonly onRecords: (listener: RecordsListener) => Unsubscribe
  /** The newest signed head of each HSM. A head is stored after the records that it covers, so a later `read` returns them all. */
  readonly signedHeads: () => ReadonlyArray<SignedAuditHead>
  /** Stores the current records and signed head of each HSM. Skips HSMs that do not reply. Takes 5 seconds at most. */
  readonly refresh: () => Promise<void>
  /** Like `refresh`, but for every read: it hardly waits for an HSM or a controller that did not reply to its last request. */
  readonly flush: () => Promise<void>
  /** The past repairs of the sink's log. */
  readonly repairs: () => ReadonlyArray<AuditRepair>
  /** Missing records that cannot be refetched, because their HSM has left the cluster. */
  readonly lost: () => ReadonlyArray<AuditGap>
  /** After a repair, resolves when the records have been refetched, or after 5 seconds. Otherwise resolves at once. */
  readonly whenWhole: () => Promise<void>
  /** The number of times that the feed skipped records, which the sink then requested from the HSM. */
  readonly gaps: () => number
  /** The number of runs and heads that were dropped because their signature was invalid. */
  readonly dropped: () => number
  readonly close: () => Promise<void>
}

/** After a repair, the maximum wait for HSMs that do not reply. */
const RECOVERY_MILLIS_MAX = 5000
/** A reader waits no longer than this for the newest records. */
const REFRESH_MILLIS_MAX = 5000
/** A flush waits this long for a service that was silent, because that service may be back. */
const SILENT_MILLIS_MAX = 100

/** The phase after a repair, in which the sink refetches records. It ends with `finish`, or after a timeout. */
const startRecovery = ({ clock }: HasClock, wasRepaired: boolean) => {
  let isActive = wasRepaired
  let resolveDone = (): void => undefined
  const done = isActive ? new Promise<void>((resolve) => (resolveDone = resolve)) : Promise.resolve()
  const finish = (): void => {
    isActive = false
    resolveDone()
  }
  const cancelTimeout = isActive ? clock.after(RECOVERY_MILLIS_MAX, finish) : () => undefined
  return { isActive: () => isActive, done, finish, cancelTimeout }
}

/**
 * Follows the published logs of all HSMs, and stores their audit records in its own log, with one hash chain for each HSM.
 * It detects a gap by position and requests the missing records. If an HSM contradicts a history that it has signed, it records the fork.
 */
export const startAuditSink = (env: SinkEnv, options: SinkOptions): AuditSink => {
  const { clock, logger } = env
  const { state, catalogue } = options.folded
  const log = sinkLog(logger, options)
  const drops = dropCounter(logger, 'a log run or head was dropped: no HSM signed it', {})
  const recovery = startRecovery(env, options.wasRepaired)
  const followers = new Map<HsmId, HsmFollower>()
  const standings = new Map<HsmId, FollowedHsm['standing']>()
  const answering = (): ReadonlyArray<HsmFollower> =>
    [...followers].flatMap(([hsmId, follower]) => (standings.get(hsmId) === 'decommissioned' ? [] : follower))
  let gaps = 0
  let readersWaiting = 0
  let closed = false
  const deps: FollowerDeps = {
    env,
    log,
    drops,
    isClosed: () => closed,
    isRecovering: recovery.isActive,
    isReaderWaiting: () => readersWaiting > 0,
    onGap: () => void (gaps += 1),
  }

  const members = watchMembers(env, {
    ...options,
    onMember: (hsm) => {
      standings.set(hsm.hsmId, hsm.standing)
      followers.set(hsm.hsmId, new HsmFollower(deps, hsm))
    },
  })

  const poll = async (): Promise<void> => {
    let behind = 0
    const polls = answering().map((follower) => follower.poll(() => void (behind += 1)))
    await Promise.all(polls)
    if (polls.length > 0 && behind === 0) recovery.finish()
    if (!closed) cancelPoll = clock.after(options.periodMillis, () => void poll())
  }
  let cancelPoll = clock.after(0, () => void members.refresh().then(poll))

  const refreshAll = async (silentMillisMax: number): Promise<void> => {
    const reply = (work: Promise<void>, isSilent: boolean): Promise<void> =>
      isSilent ? inTime(clock, silentMillisMax, work) : work
    await reply(members.refresh(), members.isSilent())
    if (!closed) await Promise.all(answering().map((each) => reply(each.refresh(), each.isSilent())))
  }
  const forReader = async (silentMillisMax: number): Promise<void> => {
    await recovery.done
    readersWaiting += 1
    await inTime(clock, REFRESH_MILLIS_MAX, refreshAll(silentMillisMax))
    readersWaiting -= 1
  }

  return {
    state,
    read: (range, visit) => readRecords(options, range, visit),
    streams: catalogue.streams,
    onRecords: log.onRecords,
    signedHeads: () => [...state.logs.values()].flatMap(({ signed }) => signed ?? []),
    refresh: () => forReader(REFRESH_MILLIS_MAX),
    flush: () => forReader(SILENT_MILLIS_MAX),
    repairs: () => state.repairs,
    lost: () => {
      // Until the controller has sent the memberships, the sink cannot know which HSMs have left.
      if (followers.size === 0 || state.repairs.length === 0) return []
      return missingRanges(options.folded).filter(({ hsmId }) => standings.get(hsmId) !== 'member')
    },
    whenWhole: () => recovery.done,
    gaps: () => gaps,
    dropped: drops.count,
    close: async () => {
      closed = true
      cancelPoll()
      members.close()
      recovery.cancelTimeout()
      recovery.finish()
      await log.snapshots.finish()
      log.snapshots.close()
      for (const follower of followers.values()) follower.unsubscribe()
      await Promise.all([...followers.values()].map((follower) => follower.idle()))
      // Every record is already durable, so a failed close loses nothing.
      void (await options.store.close())
    },
  }
}
