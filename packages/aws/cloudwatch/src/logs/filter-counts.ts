import * as E from 'fp-ts/lib/Either.js'
import { coalesced } from '@hsmlab/base'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import { parseArn } from '@hsmlab/policy'
import { type Clock, inTime } from '@hsmlab/ports'
import { readFilterPattern } from './filter-pattern.ts'
import type { LogEvent } from './log-event.ts'
import { CLUSTER_PREFIX, type ClusterGroups } from './log-group.ts'
import { eventsBetween, WINDOW } from './read-events.ts'
import type { GroupsState, MetricFilter } from './state.ts'

/** A metric filter has published `value` `count` times. */
export type FilterCount = AccountRegion &
  Readonly<{ namespace: string; name: string; unit: string; value: number; count: number }>

export interface FilterCounts {
  /** Applies the metric filters to the audit records that are new since the previous call. */
  readonly update: () => Promise<void>
  /** Updates the counts, and returns those that it has not returned before. */
  readonly take: () => Promise<ReadonlyArray<FilterCount>>
}

type Env = Readonly<{
  clock: Clock
  audit: AuditReader
  clusterGroups: ClusterGroups
  madeGroups: () => GroupsState | undefined
}>

/** The time limit for one call. Records that are not read by then are counted in a later call. */
const TIMEOUT_MILLIS = 1000

const countsOf = (
  owner: AccountRegion,
  { settings, from }: MetricFilter,
  all: ReadonlyArray<LogEvent>,
): ReadonlyArray<FilterCount> => {
  const isMatch = readFilterPattern(settings.filterPattern)
  const events = all.filter(({ hsmId, place }) => place >= (from[hsmId] ?? 0))
  // PutMetricFilter has validated the pattern.
  const matches = E.isLeft(isMatch) ? 0 : events.filter(({ message }) => isMatch.right(message)).length
  return settings.metricTransformations.flatMap(
    ({ metricNamespace, metricName, metricValue, defaultValue, unit = 'None' }) => {
      const metric = { ...owner, namespace: metricNamespace, name: metricName, unit }
      const others =
        defaultValue === undefined ? [] : [{ ...metric, value: defaultValue, count: events.length - matches }]
      return [{ ...metric, value: Number(metricValue), count: matches }, ...others].filter(({ count }) => count > 0)
    },
  )
}

/** Counts the matches of metric filters. Records from before startup are not counted. */
export const filterCounts = ({ clock, audit, clusterGroups, madeGroups }: Env): FilterCounts => {
  const startMillis = Math.floor(clock.wallMicros() / 1000)
  /** The number of records read so far, by HSM. */
  const places = new Map<string, number>()
  const counted: FilterCount[] = []

  const follow = async (
    owner: AccountRegion,
    filters: ReadonlyArray<MetricFilter>,
    { hsmId, records }: AuditStream,
  ): Promise<void> => {
    const known = places.get(hsmId)
    const first = Math.max(known ?? records - WINDOW, Math.min(...filters.map(({ from }) => from[hsmId] ?? 0)))
    for (let at = first; at < records; at += WINDOW) {
      const end = Math.min(at + WINDOW, records)
      const read = await eventsBetween(audit, hsmId, at, end)
      // The position is not advanced, so the next call reads these records again.
      if (E.isLeft(read)) return
      const events = read.right.filter(({ timestamp }) => known !== undefined || timestamp >= startMillis)
      counted.push(...filters.flatMap((filter) => countsOf(owner, filter, events)))
      places.set(hsmId, end)
    }
    places.set(hsmId, Math.max(first, records))
  }
  const readAll = async (): Promise<void> => {
    for (const { arn, name, filters = [] } of madeGroups()?.groups.valuesArray() ?? []) {
      if (filters.length === 0 || !name.startsWith(CLUSTER_PREFIX)) continue
      const { account = '', region = '' } = parseArn(arn) ?? {}
      const all = await clusterGroups({ account, region })
      // While the streams cannot be listed, nothing is counted. A later call catches up.
      const { streams = [] } = (E.isLeft(all) ? [] : all.right).find((group) => group.arn === arn) ?? {}
      for (const stream of streams) await follow({ account, region }, filters, stream)
    }
  }
  const readInTurn = coalesced(readAll)
  const update = (): Promise<void> => inTime(clock, TIMEOUT_MILLIS, readInTurn())
  return {
    update,
    take: async () => {
      await update()
      return counted.splice(0)
    },
  }
}
