import { computed, effect, signal } from '@preact/signals'
import { inTurns } from '../in-turns.ts'
import { status } from '../live.ts'
import { moment, now, readClock } from '../time.ts'
import type { Ask } from './ask.ts'
import type { Update } from './questions.ts'
import type { HistoryView } from './history-view.ts'

/** Clusters, HSMs and users at the moment that is shown. `undefined`: not known yet. */
export const historyView = signal<HistoryView | undefined>(undefined)

/** The moment of `historyView`. */
const replayedMoment = signal<number | undefined>(undefined)
/** The views still have the state of another moment than their heading names. */
export const isBehind = computed(() => historyView.value !== undefined && replayedMoment.value !== moment.value)

/** How much of the logs was read. */
export const reading = signal<Update>({ isNew: false, read: 0, total: 0 })
export const isReading = computed(() => reading.value.read < reading.value.total)

/** Grows whenever the logs tell more than before: lists ask again. */
export const news = signal(0)

/** A record can be read when it is on the disk: at most this long after its time. */
const LATE_MICROS = 5_000_000

/** Number of records in all logs that the status tells of. */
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
    // The past does not change, but its records may have come only now.
    const isRecent = (moment.peek() ?? Infinity) > readUntilMicros - LATE_MICROS
    if (historyView.peek() === undefined || (isRecent && result.isNew)) replay()
    readUntilMicros = askedMicros
  })
  effect(() => {
    // The status does not tell when the logs of KMS and S3 grow.
    void now.value
    if (records.value > 0) update()
  })
  moment.subscribe(() => {
    if (records.peek() > 0 || historyView.peek() !== undefined) replay()
  })
}
