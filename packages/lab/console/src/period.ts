import * as E from 'fp-ts/lib/Either.js'
import { computed } from '@preact/signals'
import { regionClock } from '@hsmlab/audit/replay'
import { type Edge, typedTime } from '@hsmlab/audit/typed-time'
import type { LocalError } from '@hsmlab/operator-api'
import type { TypedPeriod } from './commands.ts'
import { timeMoves } from './history/past.ts'
import { atRegionTime, pastRegionMicros } from './region-time.ts'
import { filter } from './route.ts'
import { exactly, timeZone } from './time-text.ts'
import { readClock } from './time.ts'

/** Reads a time as the commands do. `undefined`: the text is not a time. */
const microsOf = (text: string, edge: Edge): number | undefined => {
  const when = typedTime(text, edge)
  if (typeof when !== 'function') return when
  return Math.max(0, Math.round(when({ ...regionClock(timeMoves.value), nowMicros: atRegionTime(readClock()) })))
}

/** Commands read a time in UTC, and the page shows the browser's time zone. A time of day or a date therefore gets that zone's name. */
export const withTimeZone = (text: string): string => {
  const zoned = (micros: number): string => `${text} ${timeZone(micros)}`
  const micros = microsOf(zoned(readClock()), 'from')
  return micros === undefined || timeZone(micros) === 'UTC' ? text : zoned(micros)
}

/** The period of the URL, as the arguments of `--from` and `--to`. It ends at the selected time at the latest. */
export const period = computed<TypedPeriod>(() => {
  const [to, past] = [filter('to'), pastRegionMicros.value]
  const isCut = past !== undefined && (to === '' || past < (microsOf(to, 'to') ?? 0))
  return { from: filter('from'), to: isCut ? exactly(past) : to }
})

/** The bounds of a period in the Region's time. Relative times such as `2h` count from this call. */
export const spanOf = (
  typed: TypedPeriod,
): E.Either<LocalError, Readonly<{ fromMicros?: number; toMicros?: number }>> => {
  const span: { fromMicros?: number; toMicros?: number } = {}
  for (const edge of ['from', 'to'] as const) {
    if (typed[edge] === '') continue
    const micros = microsOf(typed[edge], edge)
    const message = `"${typed[edge]}" is not a time. Type 2026-05-17, 2026-05-17 09:00, 09:00, yesterday, or 2h for two hours ago.`
    if (micros === undefined) return E.left({ code: 'InvalidArgument', message })
    span[`${edge}Micros`] = micros
  }
  return E.right(span)
}
