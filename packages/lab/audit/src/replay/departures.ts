import * as E from 'fp-ts/lib/Either.js'
import { decodeControlFact } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import { SINK_LOG } from '../logs/log-identity.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'

/** When an HSM left its cluster, in microseconds of Unix time. `replacedBy` is missing when it was deleted. */
export type Departure = Readonly<{ atMicros: number; replacedBy?: string }>

/** A log that cannot be replayed, and why. `departure` is set when its HSM has left the cluster. */
export type BrokenLog = Problem & Readonly<{ log: LogSource['log']; departure?: Departure }>

/** Reads from the controller's log which HSMs have left. A damaged log is read up to the damage. `length`: see `LogSource`. */
export const departuresIn = async ({ sources }: Logs, length?: number): Promise<ReadonlyMap<string, Departure>> => {
  const departures = new Map<string, Departure>()
  const controller = sources.find(({ log }) => log === 'controller')
  if (controller === undefined) return departures
  // After a failure, later departures are unknown, so damaged logs of those HSMs still count as errors.
  void (await readDecoded(
    controller,
    decodeControlFact,
    (_position, fact) => {
      if (E.isLeft(fact)) return false
      const { at: atMicros, event } = fact.right
      if (event.type === 'HsmReplacementStarted') {
        departures.set(event.hsmId, { atMicros, replacedBy: event.replacementId })
      }
      if (event.type === 'HsmDeleted') departures.set(event.hsmId, { atMicros })
      return true
    },
    length,
  ))
  return departures
}

/** Adds the departures. Call it after all logs were read: it reads beyond the cut, because an HSM may be replaced in the meantime. */
export const withDepartures = async (
  logs: Logs,
  broken: ReadonlyArray<BrokenLog>,
): Promise<ReadonlyArray<BrokenLog>> => {
  if (broken.length === 0) return broken
  const departures = await departuresIn(logs, Infinity)
  return broken.map((each) => {
    const departure = departures.get(each.log)
    return departure === undefined ? each : { ...each, departure }
  })
}

/** Whether the log is still in use, which means that it does not belong to an HSM that has left its cluster. */
export const isCurrent = ({ departure }: BrokenLog): boolean => departure === undefined

/** Adds the unreadable witnesses of the HSMs' logs, and lists each log once. Every view of those logs reports this list. */
export const withWitnesses = (
  { unreadWitnesses = [] }: Logs,
  broken: ReadonlyArray<BrokenLog>,
): ReadonlyArray<BrokenLog> =>
  [...broken, ...unreadWitnesses].filter(({ log }, index, all) => all.findIndex((each) => each.log === log) === index)

/** Whether a view fails without this log. An HSM that has left and an unreachable audit sink are only reported. */
export const failsView = (broken: BrokenLog): boolean =>
  isCurrent(broken) && !(broken.log === SINK_LOG && broken.code === 'ServiceAway')
