import * as E from 'fp-ts/lib/Either.js'
import { isoTime } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import { momentAtMachineTime, momentAtRegionTime, type TimeMove } from './moment.ts'

/** The Region's clock of a data folder. `isSkipped` tells whether `hsmlab clock forward` jumped over a time. */
export type RegionClock = Readonly<{
  nowMicros: number
  fromMachine: (machineMicros: number) => number
  isSkipped: (regionMicros: number) => boolean
}>

/** A time in microseconds since 1970 on the Region's clock, or a function of that clock for inputs like `2h` or `yesterday`. */
export type TimeExpression = number | ((clock: RegionClock) => number)

/** `to` is exclusive. */
export type Period = Readonly<{ from?: TimeExpression | undefined; to?: TimeExpression | undefined }>

export const regionNow = (moves: ReadonlyArray<TimeMove>): number =>
  momentAtMachineTime(moves, Date.now() * 1000).regionMicros

export const regionClock = (moves: ReadonlyArray<TimeMove>): RegionClock => {
  const fromMachine = (micros: number): number => momentAtMachineTime(moves, micros).regionMicros
  return {
    nowMicros: regionNow(moves),
    fromMachine,
    isSkipped: (micros) => fromMachine(momentAtRegionTime(moves, micros).machineMicros) !== micros,
  }
}

export const microsOf = (when: TimeExpression, moves: ReadonlyArray<TimeMove>): number =>
  typeof when === 'number' ? when : when(regionClock(moves))

/** A period on the Region's clock. Its end is excluded. */
export type Span = Readonly<{ fromMicros?: number; toMicros?: number }>

/** Fails if the period is empty. */
export const spanOf = ({ from, to }: Period, moves: ReadonlyArray<TimeMove>): E.Either<Problem, Span> => {
  const [fromMicros, toMicros] = [from, to].map((when) => (when === undefined ? undefined : microsOf(when, moves)))
  const end = toMicros ?? regionNow(moves)
  if (fromMicros !== undefined && fromMicros >= end) {
    const message = `--from ${isoTime(fromMicros)} is not before ${toMicros === undefined ? 'now,' : '--to'} ${isoTime(end)}`
    return E.left({ code: 'InvalidArgument', message })
  }
  return E.right({ ...(fromMicros !== undefined && { fromMicros }), ...(toMicros !== undefined && { toMicros }) })
}

/** Whether the interval that starts at `atMicros` and lasts `forMicros` overlaps the span. */
export const isWithin = ({ fromMicros = 0, toMicros = Infinity }: Span, atMicros: number, forMicros = 1): boolean =>
  atMicros + forMicros > fromMicros && atMicros < toMicros
