import * as E from 'fp-ts/lib/Either.js'
import type { LogSource, Pace, VisitPayload } from './log-source.ts'
import { problemOfLog, serviceAway } from './out-of-reach.ts'

/** A stream waits for a paused service. This source fails with `ServiceAway` instead, if a running log sends no record for `millis`. */
export const unlessStalled = (source: LogSource, millis: number): LogSource => {
  const read: LogSource['read'] = (length, visit, from, pace) =>
    new Promise((resolve, reject) => {
      let [hasStalled, isPaused] = [false, false]
      const timer = setTimeout(() => {
        hasStalled = !isPaused
        if (hasStalled) resolve(E.left(problemOfLog(source.log, serviceAway)))
      }, millis)
      const visitInTime: VisitPayload = (...record) => {
        if (!hasStalled) timer.refresh()
        return !hasStalled && visit(...record)
      }
      const pause: Pace = async () => {
        if (hasStalled) return false
        isPaused = true
        const goesOn = (await pace?.()) ?? true
        isPaused = false
        timer.refresh()
        return goesOn
      }
      void source
        .read(length, visitInTime, from, pause)
        .then(resolve, reject)
        .finally(() => clearTimeout(timer))
    })
  return source.length === undefined ? source : { ...source, read }
}
