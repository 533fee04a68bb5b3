import { isoTime } from '@hsmlab/base'
import type { Micros } from '../service-model.ts'

/** `unixTimestamp`: seconds; `iso8601`: `2026-11-24T06:00:00Z`; `rfc822`: `Tue, 24 Nov 2026 06:00:00 GMT`. */
export type TimestampFormat = 'unixTimestamp' | 'iso8601' | 'rfc822'

const secondsOf = (micros: Micros): number => Math.round(micros / 1000) / 1000

/* oxlint-disable no-restricted-globals -- Only the calendar is used, never the clock. */

export const writeTimestamp = (micros: Micros, format: TimestampFormat): string | number => {
  switch (format) {
    case 'unixTimestamp':
      return secondsOf(micros)
    case 'iso8601':
      return isoTime(micros).replace('.000Z', 'Z')
    case 'rfc822':
      return new Date(Math.floor(micros / 1000)).toUTCString()
  }
}

/** All formats can represent the years 1 to 9999. */
const [FIRST_MICROS, END_MICROS] = [-62_135_596_800e6, 253_402_300_800e6]

const microsIn = (value: string | number): Micros => {
  if (typeof value === 'number' || /^-?\d+(\.\d+)?$/.test(value)) return Math.round(Number(value) * 1_000_000)
  return /^(\d{4}-|[A-Z][a-z]{2}, )/.test(value) ? Date.parse(value) * 1000 : Number.NaN
}

/** Accepts any of the formats, regardless of the model. Returns `undefined` for an invalid timestamp. */
export const readTimestamp = (value: string | number): Micros | undefined => {
  const micros = microsIn(value)
  return micros >= FIRST_MICROS && micros < END_MICROS ? micros : undefined
}
