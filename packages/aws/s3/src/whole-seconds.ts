const SECOND_MICROS = 1_000_000

/** Rounds a time in microseconds down to the second. S3's responses have no fractions, in XML as in headers. */
export const wholeSeconds = (micros: number): number => Math.floor(micros / SECOND_MICROS) * SECOND_MICROS
