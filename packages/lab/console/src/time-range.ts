import { computed, effect, signal } from '@preact/signals'
import { reading } from './history/past.ts'
import { status } from './live.ts'
import { moment, now } from './time.ts'

const ZOOM_STEP = 4
const SPAN_MICROS_MIN = 1000

export const beginMicros = computed(() => reading.value.firstMicros ?? status.value?.startedAtMicros ?? now.value)

/** The duration that the bar shows. `undefined` means the whole history. */
export const spanMicros = signal<number | undefined>(undefined)
/** The end of the bar while the past is shown. It stays fixed while the slider is dragged. */
const endMicros = signal(0)

/** The time range of the bar. */
export const range = computed<Readonly<{ from: number; to: number }>>(() => {
  const span = spanMicros.value
  const present = Math.max(now.value, moment.value ?? 0)
  if (span === undefined) return { from: Math.min(beginMicros.value, present - 1e6), to: present }
  const to = moment.value === undefined ? present : Math.min(present, endMicros.value)
  return { from: to - span, to }
})

/** Centres the bar on the selected time. */
export const centre = (): void => {
  const span = spanMicros.peek() ?? 0
  const at = moment.peek() ?? now.peek()
  endMicros.value = Math.min(Math.max(at + span / 2, beginMicros.peek() + span), Math.max(at, now.peek()))
}

export const isZoomed = computed(() => spanMicros.value !== undefined)

export const zoom = (direction: 'in' | 'out'): void => {
  const { from, to } = range.peek()
  const span = Math.max(SPAN_MICROS_MIN, (to - from) * (direction === 'in' ? 1 / ZOOM_STEP : ZOOM_STEP))
  // A span that covers nearly the whole history becomes the whole history, which has grown since the last zoom step.
  const isAll = direction === 'out' && 2 * span > now.peek() - beginMicros.peek()
  spanMicros.value = isAll ? undefined : span
  centre()
}

/** Sets the bar to this many microseconds around the selected time. `undefined` means the whole history. */
export const showSpan = (micros: number | undefined): void => {
  spanMicros.value = micros
  centre()
}

let wasLive = true

// The bar scrolls when the selected time leaves its range. It stays fixed when the slider moves from the present into the past.
effect(() => {
  const at = moment.value
  if (wasLive) endMicros.value = now.peek()
  wasLive = at === undefined
  const { from, to } = range.peek()
  if (at !== undefined && (at < from || at > to)) centre()
})
