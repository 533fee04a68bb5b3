import { computed, effect, signal } from '@preact/signals'
import type { TimeMove } from '@hsmlab/audit/replay'
import { inTurns } from '../in-turns.ts'
import { connection, status } from '../live.ts'
import { type Loadable, loadable } from '../loadable.ts'
import { moment, now, readClock } from '../time.ts'
import { type Ask, workerProblem } from './ask.ts'
import type { Update } from './questions.ts'
import type { HistoryView } from './history-view.ts'

/** Clusters, HSMs and users at the selected time. `undefined` until they are loaded. */
export const historyView = signal<HistoryView | undefined>(undefined)

/** The moment of `historyView`. */
const replayedMoment = signal<number | undefined>(undefined)
/** Whether the views still show the state of a different time than their heading. */
export const isBehind = computed(() => historyView.value !== undefined && replayedMoment.value !== moment.value)

/** The progress of reading the logs. */
export const reading = signal<Update>({ isNew: false, read: 0, total: 0 })
export const isReading = computed(() => reading.value.read < reading.value.total)

/** The cause of the last failure to read the logs. */
export const historyProblem = computed(() => workerProblem.value ?? reading.value.problem)

/** The state of a response that the worker derives from the logs. The page reports the failure of a refresh once, above the view. */
export const fromHistory = <A>(value: A | undefined): Loadable<A> =>
  loadable(value, value === undefined ? historyProblem.value : undefined)

export const history = computed(() => fromHistory(historyView.value))

/** All jumps of the Region's clock, also those after the selected time. */
export const timeMoves = signal<ReadonlyArray<TimeMove>>([])
/** The cluster of each HSM that ever existed, by HSM id. */
export const clusterOfHsm = signal<ReadonlyMap<string, string>>(new Map())

/** Incremented whenever new records are loaded, so that lists refresh. */
export const news = signal(0)

/** The maximum delay between a record's timestamp and the time when it can be read from disk. */
const LATE_MICROS = 5_000_000

/** The total number of records in the logs that the status reports. */
const records = computed(() => {
  const hsms = status.value?.clusters.flatMap((cluster) => cluster.hsms) ?? []
  return hsms.reduce((sum, { position = 0 }) => sum + position, status.value?.controllerPosition ?? 0)
})

/** Keeps `historyView` up to date. */
export const followHistory = (ask: Ask): void => {
  const replay = inTurns(async () => {
    const atMicros = moment.peek()
    historyView.value = await ask({ kind: 'history', ...(atMicros !== undefined && { atMicros }) })
    replayedMoment.value = atMicros
  })
  let readUntilMicros = 0
  const update = inTurns(async () => {
    const askedMicros = readClock()
    const result = await ask({ kind: 'update' })
    reading.value = result
    if (result.controller !== undefined) {
      // Unchanged values must not render every row again.
      const { timeMoves: moves, clusterOfHsm: clusters } = result.controller
      if (JSON.stringify(moves) !== JSON.stringify(timeMoves.peek())) timeMoves.value = moves
      if ([...clusters].join() !== [...clusterOfHsm.peek()].join()) clusterOfHsm.value = clusters
    }
    if (result.isNew) news.value += 1
    // The past does not change, but its records may have only just arrived.
    const isRecent = (moment.peek() ?? Infinity) > readUntilMicros - LATE_MICROS
    if (historyView.peek() === undefined || (isRecent && result.isNew)) replay()
    readUntilMicros = askedMicros
  })
  effect(() => {
    // Poll every second, because the status does not report when the KMS and S3 logs grow.
    void [now.value, records.value]
    if (connection.value === 'live') update()
  })
  moment.subscribe(replay)
}
