/**
 * Prepares the listing of an HSM's events after a cursor, without the records before it.
 *
 * Such an event may need earlier facts: the user of its session, and the record that its key had. A running HSM remembers them. Without its
 * answer, only the events whose sessions and keys begin in the tail are exact.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import { decodeHsmFact, entriesIn } from '@hsmlab/domain/hsm'
import type { LogContext } from '@hsmlab/operator-api'
import type { LogSource } from '../logs/log-source.ts'
import type { Mark } from './cursor.ts'
import type { EarlierLabel } from './key-names.ts'
import { type Dependency, dependencyOf, isYoungerThan, type LogTail, opensSession } from './log-tail.ts'
import type { Overview } from './overview.ts'

export type ResumedTail = Omit<LogTail, 'atMicros' | 'sessionKeys'> & Readonly<{ labels: ReadonlyArray<EarlierLabel> }>

/** Scans the tail once. The result builds the tail from the HSM's answer, if there is one. */
export const resumedTail = async (
  source: LogSource,
  { length, counted }: Mark,
  { clusters, zones }: Overview,
): Promise<(context?: LogContext) => ResumedTail> => {
  const [hsmId, from] = [source.log as HsmId, length - 1]
  const [opened, dependencies] = [new Set<number>(), new Map<number, Dependency>()]
  /** The position at which the tail first changes each key. */
  const stored = new Map<number, number>()
  let [firstMicros, hasBooted] = [Infinity, false]
  // The listing reads the same records, and reports a failure.
  void (await source.read(
    undefined,
    (position, payload) => {
      if (position < from) return true
      const fact = decodeHsmFact(payload)
      if (E.isLeft(fact)) return false
      const { at, event } = fact.right
      if (position === from) firstMicros = at
      hasBooted ||= event.type === 'HsmBooted'
      if (opensSession(event)) opened.add(event.session)
      const dependency = dependencyOf(event, opened, stored)
      dependencies.set(position + 1, hasBooted ? { ...dependency, session: undefined } : dependency)
      for (const { handle } of entriesIn(event)) stored.getOrInsert(handle, position)
      return true
    },
    from,
  ))
  const clusterId = clusters.get(hsmId)
  const hasStart = from === 0 || (clusterId !== undefined && counted > 0)

  return (context) => {
    // The HSM may answer for a later position. That answer holds for the keys that have not changed in between.
    const isAnswered = (handle: number): boolean =>
      context !== undefined && (stored.get(handle) ?? Infinity) >= context.length
    const records = context?.records.filter(({ handle }) => isAnswered(handle)) ?? []
    const logins = context?.length === from ? context : undefined
    return {
      from,
      labels: records.map(({ handle, mutable }) => [clusterId, handle, mutable.CKA_LABEL]),
      start: {
        clusterId: clusterId ?? '',
        zone: zones.get(hsmId),
        ...(counted > 0 && { cursor: { hsmId, sequence: counted, rebootCounter: 0 } }),
        held: new Map(records.map((record) => [record.handle, record])),
        users: new Map(logins?.users),
        ownSessions: new Set(logins?.ownSessions),
      },
      isExact: ({ position, keys }) => {
        const { session, handle, isUnknown = true } = dependencies.get(position) ?? {}
        const isKeyKnown = handle === undefined || isAnswered(handle) || isYoungerThan(firstMicros, handle, keys)
        return hasStart && !isUnknown && isKeyKnown && (session === undefined || logins !== undefined)
      },
    }
  }
}
