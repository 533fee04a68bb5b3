import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import type { AsyncResult, LogName } from '@hsmlab/operator-api'
import { serviceNamed } from '@hsmlab/region/services'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { kindOf, unreadableRecord } from './fold.ts'
import { type Moment, momentAtMachineTime, momentAtRegionTime, timeMovesIn } from './moment.ts'
import { microsOf, type TimeExpression } from './when.ts'

/** A point in history: a time, or the first `length` records of one log. */
export type HistoryPoint =
  Readonly<{ _tag: 'time'; atMicros: TimeExpression }> | Readonly<{ _tag: 'position'; log: LogName; length: number }>

/** `LOG:N` names event N of a log, counted from 1, and the state after that event. */
export const pointText = (log: string, length: number): string => `${log}:${length}`

/** These logs use the Region's time. HSM logs use the machine's time. */
export const hasRegionTime = (log: LogName): boolean => log === 'controller' || serviceNamed(log) !== undefined

const timeOf = ({ log }: LogSource, payload: Uint8Array): number | undefined => {
  const fact = kindOf(log).facts.decode(payload)
  return E.isRight(fact) ? fact.right.at : undefined
}

/** Converts a place to a moment. A position maps to the time of its last record. A given time is in the Region's time. */
export const momentOf = async (logs: Logs, place: HistoryPoint): AsyncResult<Moment> => {
  const moves = await timeMovesIn(logs)
  if (place._tag === 'time') return E.right(momentAtRegionTime(moves, microsOf(place.atMicros, moves)))
  const { log, length } = place
  const source = logs.sources.find((each) => each.log === log)
  if (source === undefined) {
    const absent = logs.sources.find((each) => each.absent !== undefined && isOfHsms(each.log))?.absent
    return E.left(absent ?? { code: 'LogUnknown', message: `There is no log of ${log} here.` })
  }
  let atMicros = 0 as number | undefined
  let seen = 0
  let last = 0
  const read = await source.read(undefined, (position, payload) => {
    if (seen >= length) return false
    seen += 1
    last = position
    atMicros = timeOf(source, payload)
    return true
  })
  if (E.isLeft(read)) return read
  if (seen < length) {
    return E.left({
      code: 'BeyondTheEnd',
      message: `The log of ${log} holds ${countText(seen, 'record')}, not ${length}.`,
    })
  }
  if (atMicros === undefined) return E.left(unreadableRecord(log, last))
  return E.right(hasRegionTime(log) ? momentAtRegionTime(moves, atMicros) : momentAtMachineTime(moves, atMicros))
}
