import * as E from 'fp-ts/lib/Either.js'
import type { CallRecord, CallService, Service, ServiceEvent } from '@hsmlab/aws-front'
import type { Primitives } from '@hsmlab/crypto'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import {
  describeOpenFailure,
  type HasDisk,
  mayPass,
  type OpenFailure,
  openStateLog,
  type RecordUnreadable,
  type StateLog,
} from '@hsmlab/event-store'
import type { Disk, DiskReplacement } from '@hsmlab/ports'
import { change, type CloudTrail, type CloudTrailPorts, decided } from './cloudtrail.ts'
import { deliveries, FAST, REAL } from './delivery/deliveries.ts'
import { CLOUDTRAIL } from './delivery/put-file.ts'
import { type Batch, eventFold } from './events/event-fold.ts'
import { eventReader } from './events/event-reader.ts'
import { eventWriter } from './events/event-writer.ts'
import { newestCalls } from './events/newest-calls.ts'
import { repairEvents } from './events/repair-events.ts'
import { isRead, recordOfEvent, recordsOf } from './record/records-of.ts'
import { recordLine } from './record/trail-record.ts'
import { type UniqueId, userIdentities } from './record/user-identity.ts'
import { cloudTrailService } from './service.ts'
import { canonicalTrails, evolveTrails } from './trails/evolve.ts'
import { trailFacts } from './trails/events.ts'
import { emptyState, someWantsData } from './trails/state.ts'

export const CLOUDTRAIL_LOG_IDENTITY = 'cloudtrail'
export const EVENTS_LOG_IDENTITY = 'cloudtrail-events'

export type CloudTrailEnv = CloudTrailPorts &
  HasDisk &
  Readonly<{
    /** Where the records of calls are kept. */
    eventDisk: Disk
    /** Given: a damaged log of events is made anew from its sound records. */
    eventReplacement?: DiskReplacement | undefined
    /** The Region's time in microseconds. */
    now: () => number
    uniqueId: UniqueId
    callService: CallService
  }>

export type CloudTrailPart = Readonly<{
  /** 32 bytes. From it follow the keys that authenticate the logs and seal the signing keys. */
  rootKey: Uint8Array
  /** True once, when the log is made. */
  create: boolean
  /** The same for the log of events. */
  createEvents: boolean
  /** Files come every few minutes, as on AWS, not every few seconds. */
  isRealTime: boolean
}>

type HasHkdf = Pick<Primitives, 'hkdfSha256'>
const derived = ({ hkdfSha256 }: HasHkdf, rootKey: Uint8Array, name: string): Uint8Array =>
  hkdfSha256(rootKey, new Uint8Array(0), utf8Bytes(name), 32)

/** The key that authenticates the records of the trails' log. */
export const cloudTrailLogMacKey = (env: HasHkdf, rootKey: Uint8Array): Uint8Array =>
  derived(env, rootKey, 'hsmlab cloudtrail log')

/** The same for the log of events. */
export const eventsLogMacKey = (env: HasHkdf, rootKey: Uint8Array): Uint8Array =>
  derived(env, rootKey, 'hsmlab cloudtrail events log')

export interface RunningCloudTrail {
  /** The log of trails, read-only. */
  readonly store: CloudTrail['log']['store']
  /** The length of that log on the disk, and the state that it folds to, as text. */
  readonly live: () => Promise<Readonly<{ length: number; state: string }>>
  /** The log of events, read-only. It folds to nothing. */
  readonly events: Pick<RunningCloudTrail, 'store' | 'live'>
  readonly service: Service
  /** Keeps the record of a call. For a change, the promise resolves when the record is on the disk. */
  readonly record: (call: CallRecord) => Promise<void> | void
  /** Keeps the record of something that a service did by itself. */
  readonly recordEvent: (event: ServiceEvent) => void
  /** The newest records, or those before the `before` of an earlier page. */
  readonly calls: (before?: number) => ReturnType<typeof newestCalls>
  /** Takes up deliveries that a stop cut short. */
  readonly start: () => void
  readonly close: () => Promise<void>
}

/** How the log of trails folds: also for `hsmlab replay`. */
export const cloudTrailFold = { empty: emptyState, evolve: evolveTrails, facts: trailFacts }

type EventsLog = E.Either<OpenFailure | RecordUnreadable, StateLog<undefined, Batch>>

/** A damaged history is no reason not to start: its sound records are kept. */
const openEvents = async (
  { eventDisk: disk, eventReplacement: replacement, clock, logger, engine: primitives, now }: CloudTrailEnv,
  options: Readonly<{ macKey: Uint8Array; create: boolean }>,
): Promise<EventsLog> => {
  const owner = { identity: EVENTS_LOG_IDENTITY, macKey: options.macKey }
  const open = (create: boolean): Promise<EventsLog> =>
    openStateLog({ disk, clock, logger, primitives }, { ...owner, create, fold: eventFold, now })
  const recovered = await replacement?.recover()()
  if (recovered !== undefined && E.isLeft(recovered)) return recovered
  const opened = await open(options.create)
  if (E.isRight(opened) || replacement === undefined) return opened
  const { left: failure } = opened
  if (failure._tag === 'RecordUnreadable' || mayPass(failure)) return opened
  const repaired = await repairEvents({ disk, primitives }, owner, replacement)
  const why = describeOpenFailure(failure, EVENTS_LOG_IDENTITY)
  if (E.isLeft(repaired)) {
    logger.log('error', 'CloudTrail: the damaged log of events cannot be made anew', { why, cause: repaired.left._tag })
    return opened
  }
  logger.log('error', 'CloudTrail: the log of events was damaged, and is made anew', { why, ...repaired.right })
  return open(false)
}

/** A history that was made anew may be shorter than what trails have delivered of it. */
const findPlace = async (cloudtrail: CloudTrail): Promise<void> => {
  const end = cloudtrail.events.end()
  for (const { arn, next } of Array.from(cloudtrail.log.state().trails.values())) {
    if (next <= end) continue
    await change(cloudtrail, () => decided([{ type: 'LogFilesDelivered', arn, files: [], next: end }], undefined))
  }
}

export const openCloudTrail = async (
  env: CloudTrailEnv,
  { rootKey, create, createEvents, isRealTime }: CloudTrailPart,
): Promise<E.Either<OpenFailure | RecordUnreadable, RunningCloudTrail>> => {
  const { clock, random, logger, engine, compression, disk, now, uniqueId, callService } = env
  const ports = { clock, random, logger, engine, compression }
  const log = await openStateLog(
    { disk, clock, logger, primitives: engine },
    {
      identity: CLOUDTRAIL_LOG_IDENTITY,
      macKey: cloudTrailLogMacKey(engine, rootKey),
      create,
      fold: cloudTrailFold,
      now,
    },
  )
  if (E.isLeft(log)) return log
  const events = await openEvents(env, { macKey: eventsLogMacKey(engine, rootKey), create: createEvents })
  if (E.isLeft(events)) {
    await log.right.close()
    return events
  }
  const writer = eventWriter(ports, events.right)
  const delivering = deliveries(() => cloudtrail, isRealTime ? REAL : FAST)
  const cloudtrail: CloudTrail = {
    env: ports,
    log: log.right,
    events: eventReader(ports, events.right),
    now,
    callService,
    sealingKey: derived(engine, rootKey, 'hsmlab cloudtrail sealing'),
    wake: delivering.wake,
  }
  const recordsEnv = { random, identityOf: userIdentities(uniqueId) }

  return E.right({
    store: log.right.store,
    live: async () => {
      await log.right.settled()
      return { length: log.right.store.durableHead().revision, state: canonicalTrails(log.right.state()) }
    },
    events: {
      store: events.right.store,
      live: async () => ({ length: events.right.store.durableHead().revision, state: '' }),
    },
    service: cloudTrailService(cloudtrail),
    record: (call) => {
      const { service, operation, caller } = call
      if (operation === undefined || caller === undefined) return undefined
      // Only trails see data events, and nobody waits for them.
      const isData = service.trail?.data?.has(operation) === true
      if (isData && !someWantsData(log.right.state())) return undefined
      const at = now()
      // What delivery itself does waits for the next file.
      if (caller.identity.kind !== 'service' || caller.identity.name !== CLOUDTRAIL) delivering.wake()
      return writer.add(recordsOf(recordsEnv, call, at).map(recordLine), !isData && !isRead(service, operation))
    },
    recordEvent: (event) => {
      const at = now()
      delivering.wake()
      void writer.add([recordLine(recordOfEvent(recordsEnv, event, at))], false)
    },
    calls: (before) => newestCalls(cloudtrail.events, before),
    start: () => void findPlace(cloudtrail).then(delivering.wake),
    close: async () => {
      await delivering.close()
      await writer.close()
      await events.right.close()
      await log.right.close()
    },
  })
}
