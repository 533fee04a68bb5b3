import { computed, effect, signal } from '@preact/signals'
import { inTurns } from '../in-turns.ts'
import { status } from '../live.ts'
import { moment, now, readClock } from '../time.ts'
import type { Ask } from './ask.ts'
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
    if (result.isNew) news.value += 1
    // The past does not change, but its records may have only just arrived.
    const isRecent = (moment.peek() ?? Infinity) > readUntilMicros - LATE_MICROS
    if (historyView.peek() === undefined || (isRecent && result.isNew)) replay()
    readUntilMicros = askedMicros
  })
  effect(() => {
    // Poll every second, because the status does not report when the KMS and S3 logs grow.
    void now.value
    if (records.value > 0) update()
  })
  moment.subscribe(() => {
    if (records.peek() > 0 || historyView.peek() !== undefined) replay()
  })
}
