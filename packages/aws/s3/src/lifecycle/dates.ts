import { DAY_MICROS } from '@hsmlab/base'

/** Rounds a time up to midnight (UTC), which is when S3 expires objects ("Expiring objects"). */
export const midnightFrom = (at: number): number => Math.ceil(at / DAY_MICROS) * DAY_MICROS

export const midnightAfterDays = (at: number, days: number): number => midnightFrom(at + days * DAY_MICROS)
