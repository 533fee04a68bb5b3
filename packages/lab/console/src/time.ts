import { computed, signal } from '@preact/signals'

/** The selected time that all views show, in microseconds of Unix time. `undefined` means now. */
export const moment = signal<number | undefined>(undefined)
export const isLive = computed(() => moment.value === undefined)

let clockMicros = (): number => Date.now() * 1000
/** The cluster's time, in microseconds of Unix time. */
export const readClock = (): number => clockMicros()

/** The cluster's time, updated once a second, for ages and other values that change without an event. */
export const now = signal(readClock())
const tick = (): void => {
  now.value = readClock()
}
setInterval(tick, 1000)

/** Replaces the clock, for a cluster that does not use this machine's time. */
export const setClock = (micros: () => number): void => {
  clockMicros = micros
  tick()
}

export const viewedMicros = computed(() => moment.value ?? now.value)
