export const DAY_MICROS = 86_400_000_000

/** Formats microseconds since 1970 in UTC, to the millisecond: `2027-01-01T12:00:00.000Z`. */
export const isoTime = (micros: number): string =>
  // oxlint-disable-next-line no-restricted-globals -- Only the calendar is used, never the clock.
  new Date(Math.floor(micros / 1000)).toISOString()
