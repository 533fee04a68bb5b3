import { eventsUpTo, type LineEvent } from '@hsmlab/audit/replay'
import { type Mark, markOf } from '../texts.ts'

/** The positions of each kind of marker on the bar, from 0 to 1. */
export type Marks = Readonly<Partial<Record<Mark, ReadonlyArray<number>>>>

/** The bar has this many slots. Markers in the same slot are merged. */
const PLACES = 400

/** The markers for the events of `line` between two times, merged to fit on the bar. */
export const marksBetween = (line: ReadonlyArray<LineEvent>, fromMicros: number, toMicros: number): Marks => {
  const marks: Partial<Record<Mark, number[]>> = {}
  const last = new Map<Mark, number>()
  const end = eventsUpTo(line, toMicros)
  const micros = Math.max(toMicros - fromMicros, 1)
  for (let i = eventsUpTo(line, fromMicros - 1); i < end; i += 1) {
    const event = line[i]
    if (event === undefined) break
    const mark = markOf(event.what)
    const place = Math.round(((event.atMicros - fromMicros) / micros) * PLACES)
    if (last.get(mark) === place) continue
    last.set(mark, place)
    const places = (marks[mark] ??= [])
    places.push(place / PLACES)
  }
  return marks
}
