import * as E from 'fp-ts/lib/Either.js'
import { type HsmId, HsmIdCodec, type KeyHandle } from '@hsmlab/domain'
import type { HsmFact } from '@hsmlab/domain/hsm'
import type { HasSha256 } from '@hsmlab/event-store'
import type { ControlMethods, LocalClient, LogName } from '@hsmlab/operator-api'
import { keyEventOf } from '../key-life/key-event.ts'
import type { KeyStep } from '../key-life/key-life.ts'
import { type KmsKeyHistory, kmsKeysIn } from '../keys/kms-keys.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { keptLogs } from '../logs/kept-logs.ts'
import type { Logs } from '../logs/log-source.ts'
import { type History, historyIn } from '../replay/history.ts'
import { momentAtMachineTime, momentAtRegionTime, type TimeMove, timeMovesIn } from '../replay/moment.ts'
import { type NotableChange, type NotableEvent, notableEventIn, hsmNotableEvent } from '../replay/notable-events.ts'
import { type RemovedClones, removedClonesIn } from '../replay/restore-clones.ts'
import { eventLine, type LineEvent } from './event-line.ts'
import { type HsmLogReader, hsmLogReader, type ReadingSizes } from './hsm-log-reader.ts'
import type { FoldedHsm } from './hsm-timeline.ts'
import { withKmsEvents } from './kms-events.ts'
import { shareRecords } from './shared-records.ts'

/** The result of an update. `changed` lists the logs whose earlier records have changed. */
export type HistoryUpdate = Readonly<{ changed: ReadonlySet<LogName>; isNew: boolean }>

/** The Region at a moment. */
export type KeptMoment = Readonly<{
  /** `timeMoves` lists all jumps of the Region's clock, including later jumps. */
  region: Pick<History, 'clusters' | 'kms'> & Readonly<{ timeMoves: ReadonlyArray<TimeMove> }>
  hsms: ReadonlyArray<Readonly<{ hsmId: HsmId }> & FoldedHsm>
  /** False if the records of that time are not loaded yet. */
  isRead: boolean
}>

/** The cached history of a running instance. */
export interface KeptHistory {
  /** Reads the new records. */
  readonly update: () => Promise<HistoryUpdate>
  /** Reads a batch of older records. Returns false once all records are loaded. */
  readonly readPast: () => Promise<boolean>
  /** The number of HSM records read from the start of the logs, and the total. */
  readonly progress: () => Readonly<{ read: number; total: number }>
  /**
   * Passes the state at a moment to `read`. `atMicros` is in microseconds of Unix time on the machine's clock, by default now. The HSM
   * states are mutated afterwards, so `read` must copy any data that it retains.
   */
  readonly at: <A>(atMicros: number | undefined, read: (moment: KeptMoment) => A) => Promise<A>
  /** All events use the machine's time, including the controller's events. */
  readonly events: () => ReadonlyArray<LineEvent>
  /** All events of one key on all HSMs, ordered by the HSMs' clocks. */
  readonly keyLife: (handle: KeyHandle) => ReadonlyArray<KeyStep>
  /** The logs of the controller and of the Region's services. */
  readonly regionLogs: () => Logs
}

export type KeptHistoryOptions = Readonly<{
  env: HasSha256
  call: LocalClient<ControlMethods>['call']
  /** Receives each fact of an HSM once. */
  see?: (log: HsmId, fact: HsmFact) => void
  sizes?: ReadingSizes
}>

const isOfRegion = (log: LogName): boolean => !HsmIdCodec.is(log) && foldsToState(log)

/** The logs that a moment is built from, in addition to the HSM logs. */
const REGION_VIEW_LOGS: ReadonlySet<LogName> = new Set<LogName>(['controller', 'kms'])

/** Whether the event only tells that a removed clone came or went. */
const isOfRemovedClone = (clones: RemovedClones, what: NotableChange): boolean =>
  'hsmId' in what
    ? clones.has(what.hsmId) && ['HsmCreated', 'HsmZeroized', 'HsmDeleted'].includes(what._tag)
    : 'clusterId' in what && what._tag !== 'KmsKeyChanged' && clones.has(what.clusterId)

export const keptHistory = ({ env, call, see, sizes }: KeptHistoryOptions): KeptHistory => {
  const region = keptLogs(env, call, isOfRegion)
  const readers = new Map<HsmId, HsmLogReader>()
  /** The HSMs that have a log. A moment is complete only when each of them has a reader. */
  let hsmIds: ReadonlyArray<HsmId> | undefined
  const share = shareRecords()
  const line = eventLine()
  /** Logs whose records turned out to have changed while their older records were read. */
  const lost = new Set<LogName>()
  let kmsKeys: ReadonlyArray<KmsKeyHistory> = []
  let clones: RemovedClones = new Map()
  let moves: ReadonlyArray<TimeMove> = []
  /** The result of `events`, and the events of `line` that it was built from. */
  let merged: Readonly<Record<'base' | 'all', ReadonlyArray<LineEvent>>> | undefined

  const seeFact = (log: HsmId, fact: HsmFact): void => {
    const notable = hsmNotableEvent(log, fact)
    if (notable !== undefined) line.add(notable)
    see?.(log, fact)
  }

  const newReader = (log: HsmId): HsmLogReader => {
    const reader = hsmLogReader({ env, call, share, see: seeFact, sizes }, log)
    readers.set(log, reader)
    return reader
  }

  return {
    update: async () => {
      let isNew = false
      const offered = await call('logs', {})
      // After a failed call, the cached history stays unchanged until the next update.
      const logs = E.isRight(offered) ? offered.right.logs : []
      const grown = new Set<LogName>()
      const ofRegion: NotableEvent[] = []
      const changed = new Set<LogName>([
        ...lost,
        ...(await region.update((log, payload) => {
          isNew = true
          grown.add(log)
          const notable = notableEventIn(log, payload)
          if (notable !== undefined) ofRegion.push(notable)
        }, logs)),
      ])
      for (const log of new Set([...grown, ...changed])) {
        if (log === 'controller') moves = await timeMovesIn(region.logs())
        if (log === 'controller') clones = await removedClonesIn(region.logs())
        if (log === 'kms') kmsKeys = (await kmsKeysIn(region.logs())).keys
        if (REGION_VIEW_LOGS.has(log)) merged = undefined
      }
      for (const each of ofRegion) {
        line.add({ ...each, atMicros: momentAtRegionTime(moves, each.atMicros).machineMicros })
      }
      lost.clear()
      if (E.isRight(offered)) hsmIds = logs.flatMap(({ log }) => (HsmIdCodec.is(log) ? [log] : []))
      for (const { log, length } of logs) {
        if (!HsmIdCodec.is(log)) continue
        const reader = readers.get(log) ?? newReader(log)
        isNew ||= reader.progress().total !== length
        if (await reader.readNew(length)) continue
        readers.delete(log)
        changed.add(log)
      }
      // The rest of a log that is no longer offered cannot be read. If its HSM returns, a new reader starts again.
      for (const [log, reader] of readers) {
        if (hsmIds?.includes(log) !== false || reader.progress().read >= reader.progress().total) continue
        readers.delete(log)
        changed.add(log)
      }
      for (const log of changed) line.forget(log)
      return { changed, isNew: isNew || changed.size > 0 }
    },
    readPast: async () => {
      const behind = [...readers].filter(([, reader]) => reader.progress().read < reader.progress().total)
      let isAny = false
      for (const [log, reader] of behind) {
        const { read } = reader.progress()
        if (!(await reader.readPast())) {
          readers.delete(log)
          lost.add(log)
        }
        isAny ||= reader.progress().read > read
      }
      return isAny
    },
    progress: () => {
      const all = [...readers.values()].map((reader) => reader.progress())
      return {
        read: all.reduce((sum, { read }) => sum + read, 0),
        total: all.reduce((sum, { total }) => sum + total, 0),
      }
    },
    at: async (machineMicros, read) => {
      const logs = region.logs()
      const regionLogs = { ...logs, sources: logs.sources.filter(({ log }) => REGION_VIEW_LOGS.has(log)) }
      const timeMoves = await timeMovesIn(regionLogs)
      const atMicros =
        machineMicros === undefined ? undefined : momentAtMachineTime(timeMoves, machineMicros).regionMicros
      const history = await historyIn(regionLogs, atMicros === undefined ? undefined : { _tag: 'time', atMicros })
      const { clusters, kms } = E.isRight(history) ? history.right : { clusters: [], kms: undefined }
      let isRead = hsmIds?.every((hsmId) => readers.has(hsmId)) ?? false
      const hsms = [...readers].flatMap(([hsmId, reader]) => {
        const folded = reader.at(machineMicros)
        isRead &&= folded !== undefined
        // An HSM without a record did not exist yet.
        return folded === undefined || folded.records === 0 ? [] : [{ hsmId, ...folded }]
      })
      return read({ region: { clusters, timeMoves, ...(kms && { kms }) }, hsms, isRead })
    },
    events: () => {
      const base = line.all()
      if (merged?.base !== base)
        merged = {
          base,
          all: withKmsEvents(
            base.filter(({ what }) => !isOfRemovedClone(clones, what)),
            kmsKeys,
            moves,
          ),
        }
      return merged.all
    },
    keyLife: (handle) =>
      [...readers]
        .flatMap(([hsmId, reader]) => {
          let isKnown = false
          return reader.keyFacts().flatMap(({ position, fact }): ReadonlyArray<KeyStep> => {
            const event = keyEventOf(fact, handle)
            // Zeroizing an HSM affects only the keys that it held.
            if (event === undefined || (event._tag === 'HsmZeroized' && !isKnown)) return []
            isKnown = true
            return [{ atMicros: fact.at, hsmId, position, event }]
          })
        })
        .sort((a, b) => a.atMicros - b.atMicros),
    regionLogs: region.logs,
  }
}
