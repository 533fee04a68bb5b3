export const DAY_MICROS = 86_400_000_000

/* oxlint-disable no-restricted-globals -- Only the calendar is used, never the clock. */

/** Formats microseconds since 1970 in UTC, to the millisecond: `2027-01-01T12:00:00.000Z`. */
export const isoTime = (micros: number): string => new Date(Math.floor(micros / 1000)).toISOString()

/** Days from 1970-01-01 to a date such as `2027-01-01`. Returns `undefined` for an invalid date, such as February 30. */
export const dayNumber = (date: string): number | undefined => {
  const micros = Date.parse(date) * 1000
  return !Number.isNaN(micros) && isoTime(micros).startsWith(`${date}T`) ? micros / DAY_MICROS : undefined
}
