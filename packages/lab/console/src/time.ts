import { computed, signal } from '@preact/signals'

/** The selected time that all views show, in microseconds of Unix time. `undefined` means now. */
export const moment = signal<number | undefined>(undefined)
export const isLive = computed(() => moment.value === undefined)

let clockMicros = (): number => Date.now() * 1000
/** The cluster's time, in microseconds of Unix time. */
export const readClock = (): number => clockMicros()

const ticked = signal(readClock())
const tick = (): void => {
  ticked.value = readClock()
}
setInterval(tick, 1000)

/** Replaces the clock, for a cluster that does not use this machine's time. */
export const setClock = (micros: () => number): void => {
  clockMicros = micros
  tick()
}

/** The time of the instance's last response, while it does not answer. */
export const stoppedAt = signal<number | undefined>(undefined)

/** The cluster's time, updated once a second, for ages and other values that change without an event. It stops at `stoppedAt`. */
export const now = computed(() => stoppedAt.value ?? ticked.value)

export const viewedMicros = computed(() => moment.value ?? now.value)

/** The distance of a selected time in the future. Less than a second does not count, because the instance has its own clock. */
export const futureMicros = computed(() => {
  const ahead = (moment.value ?? -Infinity) - Math.max(ticked.value, readClock())
  return ahead >= 1e6 ? ahead : undefined
})
export const isFuture = computed(() => futureMicros.value !== undefined)
