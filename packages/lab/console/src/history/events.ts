import { effect, signal } from '@preact/signals'
import type { LineEvent } from '@hsmlab/audit/replay'
import { inTurns } from '../in-turns.ts'
import { range } from '../time-range.ts'
import { moment } from '../time.ts'
import { selectedCluster } from '../selected-cluster.ts'
import type { Ask } from './ask.ts'
import type { Marks } from './marks.ts'
import { news, reading } from './past.ts'

/** The number of lines under "What happened". */
export const EVENTS_MAX = 14

/** The last events before the selected time, newest first. `undefined` until they are loaded. */
export const lastEvents = signal<ReadonlyArray<LineEvent> | undefined>(undefined)

/** The markers of the time bar, and the time range that they cover. */
export const marks = signal<Readonly<{ from: number; to: number; places: Marks }>>({ from: 0, to: 1, places: {} })

/** Keeps the marks and the last events up to date. */
export const followEvents = (ask: Ask): void => {
  const refresh = inTurns(async () => {
    const { from, to } = range.peek()
    const atMicros = moment.peek() ?? Infinity
    const [places, events] = await Promise.all([
      ask({ kind: 'marks', fromMicros: from, toMicros: to }),
      ask({ kind: 'events', atMicros, count: EVENTS_MAX, clusterId: selectedCluster.peek() }),
    ])
    marks.value = { from, to, places }
    lastEvents.value = events
  })
  effect(() => {
    void [range.value, moment.value, selectedCluster.value, news.value, reading.value.read]
    refresh()
  })
}
