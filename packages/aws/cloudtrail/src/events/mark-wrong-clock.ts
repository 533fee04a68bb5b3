import * as E from 'fp-ts/lib/Either.js'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import type { EventWriter } from './event-writer.ts'

/** One mark covers the calls of this long a period. */
const PERIOD_MICROS = 60_000_000

/** Wraps a writer, so that the log of trails says when a fault gave calls a wrong time. */
export const markingWrongClock = ({ env: { clock }, log, now }: CloudTrail, writer: EventWriter): EventWriter => {
  let marked = { fromMicros: 0, toMicros: 0 }
  const mark = async (errorMicros: number): Promise<void> => {
    const times = [now(), now() - errorMicros]
    if (times.every((micros) => micros >= marked.fromMicros && micros < marked.toMicros)) return
    const period = { fromMicros: Math.min(...times), toMicros: Math.max(...times) + PERIOD_MICROS }
    marked = period
    const written = await change({ log }, () => decided([{ type: 'ClockWasWrong', ...period }], undefined))
    if (E.isLeft(written)) marked = { fromMicros: 0, toMicros: 0 }
  }
  return {
    ...writer,
    add: (...args) => {
      const correctMicros = clock.correctMicros?.()
      if (correctMicros !== undefined) void mark(clock.wallMicros() - correctMicros)
      return writer.add(...args)
    },
  }
}
