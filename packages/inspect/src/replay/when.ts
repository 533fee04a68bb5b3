import { momentAtMachineTime, type TimeMove } from './moment.ts'

/** Microseconds since 1970 on the Region's clock, or how to find them from its present time, as for `2h` or `yesterday`. */
export type When = number | ((nowMicros: number) => number)

/** `to` is excluded. */
export type Period = Readonly<{ from?: When | undefined; to?: When | undefined }>

export const regionNow = (moves: ReadonlyArray<TimeMove>): number =>
  momentAtMachineTime(moves, Date.now() * 1000).regionMicros

export const microsOf = (when: When, moves: ReadonlyArray<TimeMove>): number =>
  typeof when === 'number' ? when : when(regionNow(moves))
