export const DAY_MICROS = 86_400_000_000

/** Formats microseconds since 1970 in UTC, to the millisecond: `2027-01-01T12:00:00.000Z`. */
export const isoTime = (micros: number): string => new Date(Math.floor(micros / 1000)).toISOString()
