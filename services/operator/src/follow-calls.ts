import * as E from 'fp-ts/lib/Either.js'
import type { HarmedCall } from '@hsmlab/faults'
import {
  type CallCursor,
  type ControlMethods,
  endMicrosOf,
  type FeedApi,
  type FollowedCall,
  pageRoom,
  type ServiceApi,
} from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import { type FaultHistory, withFaults } from './refusals.ts'

/** How long to wait for a service, which may be paused. */
const TIMEOUT_MILLIS = 2000

const harmOf = ({ api, name, result, component, hsms }: FollowedCall): HarmedCall => ({
  isAws: api === 'aws',
  name,
  code: result,
  usesHsm: hsms !== undefined,
  component,
})

/** Merges the feeds of all services. A page ends where the first full page of a service does, so that the next one continues the order. */
export const followCalls =
  (
    clock: Clock,
    services: () => ReadonlyArray<FeedApi & Readonly<{ title: string }>>,
    chaos: FaultHistory,
  ): ServiceApi<ControlMethods>['followCalls'] =>
  async ({ from, filter }) => {
    const [untilMicros, missing] = [clock.wallMicros(), [] as string[]]
    const reads = services().map(async ({ title, feedPage }) => {
      const cursor = from[title]
      const page = await inTime(
        clock,
        TIMEOUT_MILLIS,
        feedPage({ filter, untilMicros, ...(cursor && { from: cursor }) }),
      )
      if (page === undefined || E.isLeft(page)) {
        missing.push(`The service ${title} does not answer, so its calls are missing.`)
        return []
      }
      if (cursor !== undefined && cursor.feed !== page.right.next.feed)
        missing.push(
          `Calls to the service ${title} may be missing, because it has restarted, or because this list was not read for a while.`,
        )
      return [{ title, ...page.right }]
    })
    const pages = (await Promise.all(reads)).flat()
    const cut = Math.min(
      ...pages.flatMap(({ hasMore, entries }) =>
        hasMore ? entries.slice(-1).map(({ call }) => endMicrosOf(call)) : [],
      ),
    )
    const merged = pages
      .flatMap(({ title, entries }) => entries.map((entry) => ({ title, ...entry })))
      .sort((a, b) => endMicrosOf(a.call) - endMicrosOf(b.call))
    const [calls, hasRoom] = [[] as FollowedCall[], pageRoom()]
    for (const { call } of merged) {
      const isHarmed = call.failed || call.struck === true || call.failedOver === true
      const explained = isHarmed ? withFaults(chaos, call, harmOf(call), endMicrosOf(call)) : call
      if (endMicrosOf(call) > cut || !hasRoom(explained)) break
      calls.push(explained)
    }
    const left = merged.slice(calls.length)
    const cursors = pages.map(({ title, next }): [string, CallCursor] => [
      title,
      { ...next, index: (left.find((each) => each.title === title) ?? next).index },
    ])
    return E.right({
      calls,
      next: { ...from, ...Object.fromEntries(cursors) },
      hasMore: left.length > 0 || cut < Infinity,
      dropped: pages.reduce((sum, { dropped }) => sum + dropped, 0),
      missing,
    })
  }
