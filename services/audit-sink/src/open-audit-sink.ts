import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type {
  DiskReplacement,
  HasBus,
  HasClock,
  HasCryptoEngine,
  HasLogger,
  HasRandom,
  StoreFailure,
} from '@hsmlab/ports'
import { describeOpenFailure, mayPass, type OpenFailure, openEventStore, type HasDisk } from '@hsmlab/event-store'
import { auditDamageText } from '@hsmlab/protocol'
import { AUDIT_LOG_IDENTITY, type AuditSink, startAuditSink } from './audit-sink.ts'
import { repairAuditLog } from './repair-log.ts'
import { auditSinkFold } from './sink-fold.ts'

export type AuditSinkOpenFailure =
  | Tagged<'AuditLogFailed', { cause: OpenFailure }>
  /** The log contains an event that this version cannot decode. */
  | Tagged<'AuditLogUnreadable'>

/** One sentence for the operator. */
export const describeAuditSinkFailure = (failure: AuditSinkOpenFailure): string =>
  failure._tag === 'AuditLogFailed'
    ? describeOpenFailure(failure.cause, 'the audit sink')
    : 'The audit log holds what this version of hsmlab cannot read: a newer one wrote it.'

export type AuditSinkOptions = Readonly<{
  /** 32 bytes, for the sink's log only. */
  logMacKey: Uint8Array
  /** The raw Ed25519 public key that verifies memberships. */
  controllerKey: Uint8Array
  /** True only when the instance is created. */
  create: boolean
  /** The interval between polls for new HSMs, gaps and signed heads. */
  periodMillis: number
  /** Used to replace a damaged log with a log of its intact records. Without it, a damaged log fails to open. */
  replacement?: DiskReplacement
}>

type OnStopped = (cause: StoreFailure) => void
type Env = HasBus & HasClock & HasCryptoEngine & HasDisk & HasLogger & HasRandom
type Listener = (records: ReadonlyArray<ChainedAuditRecord>) => void

/** The first and the longest delay between attempts to reopen a log after a failed write. */
const RETRY_MILLIS = 1000
const RETRY_MILLIS_MAX = 30_000

type StartResult = Promise<E.Either<AuditSinkOpenFailure, AuditSink>>

const startOn = async (
  env: Env,
  options: AuditSinkOptions,
  create: boolean,
  wasRepaired: boolean,
  onStopped: OnStopped,
): StartResult => {
  const { logMacKey: macKey, controllerKey, periodMillis } = options
  const log = { disk: env.disk, primitives: env.engine }
  const fold = auditSinkFold()
  const store = await openEventStore(log, { create, macKey, identity: AUDIT_LOG_IDENTITY, replay: fold.replay })
  if (E.isLeft(store)) return E.left<AuditSinkOpenFailure>({ _tag: 'AuditLogFailed', cause: store.left })
  const folded = fold.result()
  if (folded === undefined) {
    // The caller gets the first failure, even if closing fails too.
    void (await store.right.close())
    return E.left<AuditSinkOpenFailure>({ _tag: 'AuditLogUnreadable' })
  }
  store.right.onStopped(onStopped)
  const sinkOptions = {
    store: store.right,
    folded,
    covered: fold.covered(),
    replayedBytes: fold.replayedBytes(),
    controllerKey,
    periodMillis,
    wasRepaired,
  }
  return E.right(startAuditSink(env, sinkOptions))
}

/** Rebuilds the log from its intact records. Returns false if that failed, in which case nothing has changed. */
const repair = async (env: Env, options: AuditSinkOptions, replacement: DiskReplacement, why: string) => {
  const { logger } = env
  const owner = { macKey: options.logMacKey, identity: AUDIT_LOG_IDENTITY }
  const repaired = await repairAuditLog({ ...env, primitives: env.engine }, owner, replacement, why)
  if (E.isLeft(repaired)) {
    logger.log('error', 'the damaged audit log could not be rebuilt', { why, cause: repaired.left._tag })
    return false
  }
  const { keptIn, records } = repaired.right
  logger.log('error', 'the audit log was damaged, and is rebuilt: asking the HSMs for the missing records', {
    why,
    records,
    damaged: auditDamageText(repaired.right),
    keptIn,
  })
  return true
}

/** Starts the sink on its log. A damaged log is repaired first. */
const start = async (env: Env, options: AuditSinkOptions, create: boolean, onStopped: OnStopped): StartResult => {
  const { replacement } = options
  if (replacement === undefined) return startOn(env, options, create, false, onStopped)
  const recovered = await replacement.recover()
  if (E.isLeft(recovered)) return E.left({ _tag: 'AuditLogFailed', cause: recovered.left })
  const started = await startOn(env, options, create, false, onStopped)
  const isDamaged = E.isLeft(started) && started.left._tag === 'AuditLogFailed' && !mayPass(started.left.cause)
  if (!isDamaged) return started
  const isRepaired = await repair(env, options, replacement, describeAuditSinkFailure(started.left))
  return isRepaired ? startOn(env, options, false, true, onStopped) : started
}

/**
 * Opens the audit sink. A failed write stops its log, and the sink then restarts from the disk, retrying while the failure is transient. A
 * full disk loses no records, because the HSMs still have them. If the log is found damaged, at start or during a read, it is rebuilt from
 * its intact records.
 */
export const openAuditSink = async (
  env: Env,
  options: AuditSinkOptions,
): Promise<
  E.Either<AuditSinkOpenFailure, AuditSink & Readonly<{ isStopped: () => boolean; isDiskFull: () => boolean }>>
> => {
  const { clock, logger } = env
  const listeners = new Set<Listener>()
  let [isClosed, isStopped, isDiskFull] = [false, false, false]
  /** The next attempt to reopen the log, while its delay runs. */
  let pending: Readonly<{ attempt: number; cancel: () => void }> | undefined
  let reopening: Promise<void> = Promise.resolve()
  let stopped: OnStopped = () => undefined

  const first = await start(env, options, options.create, (cause) => stopped(cause))
  if (E.isLeft(first)) return first
  let sink = first.right

  const adopt = (opened: AuditSink): void => {
    sink = opened
    isStopped = false
    sink.onRecords((records) => {
      for (const listener of listeners) listener(records)
    })
  }

  const retryNow = (): void => {
    if (pending === undefined) return
    pending.cancel()
    reopening = reopen(pending.attempt + 1)
    pending = undefined
  }

  const retry = (attempt: number): void => {
    pending = { attempt, cancel: clock.after(Math.min(RETRY_MILLIS * 2 ** attempt, RETRY_MILLIS_MAX), retryNow) }
  }

  const reopen = async (attempt: number): Promise<void> => {
    if (isClosed) return
    const opened = await start(env, options, false, (cause) => stopped(cause))
    if (E.isRight(opened)) adopt(opened.right)
    else if (opened.left._tag === 'AuditLogFailed' && mayPass(opened.left.cause)) retry(Math.min(attempt, 30))
    else logger.log('error', 'the audit sink stays stopped', { why: describeAuditSinkFailure(opened.left) })
  }

  stopped = (cause) => {
    isStopped = true
    isDiskFull = cause._tag === 'StoreFull'
    logger.log('error', "the audit sink's log could not be written and is reopened")
    reopening = sink.close().then(() => retry(0))
  }
  adopt(sink)

  /** A start reads only from the newest snapshot on, so older damage is first found by a read. */
  let repairing: Promise<boolean> | undefined
  const repairNow = async (why: string): Promise<boolean> => {
    const { replacement } = options
    if (replacement === undefined || isClosed) return false
    await sink.close()
    const isRepaired = await repair(env, options, replacement, why)
    const opened = await startOn(env, options, false, isRepaired, (cause) => stopped(cause))
    if (E.isRight(opened)) adopt(opened.right)
    else retry(0)
    return isRepaired && E.isRight(opened)
  }
  const repairOnce = (why: string): Promise<boolean> => {
    repairing ??= repairNow(why).finally(() => {
      repairing = undefined
    })
    return repairing
  }

  const readWhole: AuditSink['read'] = async (range, visit) => {
    await sink.whenWhole()
    const runs: ReadonlyArray<ChainedAuditRecord>[] = []
    const read = await sink.read(range, (records) => void runs.push(records))
    if (E.isRight(read)) runs.forEach(visit)
    if (E.isRight(read) || (read.left._tag !== 'LogDamaged' && read.left._tag !== 'StoreDamaged')) return read
    const why = describeOpenFailure(read.left, 'the audit sink')
    if (!(await repairOnce(why))) return read
    await sink.whenWhole()
    return sink.read(range, visit)
  }

  return E.right({
    get state() {
      return sink.state
    },
    isStopped: () => isStopped,
    isDiskFull: () => isStopped && isDiskFull,
    read: readWhole,
    streams: () => sink.streams(),
    onRecords: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    signedHeads: () => sink.signedHeads(),
    // The disk may work again long before the delay ends, and the caller must not hear of a fault that is over.
    refresh: async () => {
      await reopening
      retryNow()
      await reopening
      await sink.refresh()
    },
    flush: () => sink.flush(),
    repairs: () => sink.repairs(),
    lost: () => sink.lost(),
    whenWhole: () => sink.whenWhole(),
    gaps: () => sink.gaps(),
    dropped: () => sink.dropped(),
    close: async () => {
      isClosed = true
      pending?.cancel()
      await repairing
      await reopening
      await sink.close()
    },
  })
}
