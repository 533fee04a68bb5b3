import { computed, signal } from '@preact/signals'

/** The moment that all views show, in microseconds of Unix time. `undefined`: now. */
export const moment = signal<number | undefined>(undefined)
export const isLive = computed(() => moment.value === undefined)

let clockMicros = (): number => Date.now() * 1000
/** The cluster's time, in microseconds of Unix time. */
export const readClock = (): number => clockMicros()

/** The cluster's time, once a second: for what gets older while nothing happens. */
export const now = signal(readClock())
const tick = (): void => {
  now.value = readClock()
}
setInterval(tick, 1000)

/** For a cluster whose time is not that of this machine. */
export const setClock = (micros: () => number): void => {
  clockMicros = micros
  tick()
}

export const viewedMicros = computed(() => moment.value ?? now.value)
