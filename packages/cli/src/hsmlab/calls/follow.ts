import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { groupedCountText } from '@hsmlab/base'
import { type AsyncResult, type CallFilter, type FollowedPage, LOCAL_ERROR, type Problem } from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { type MovedClock, movedClock, onClock } from '../moved-clock.ts'
import type { Observer } from '../run-command.ts'
import { callLine } from './call-line.ts'

export type FollowOptions = Readonly<{
  filter: CallFilter
  json: boolean
  colour: Colour
  print: (text: string) => void
}>

const POLL_MILLIS = 50
/** The wait for the last calls of an instance that is suspended, or whose programs go on calling. */
const END_MILLIS_MAX = 10_000

/** Reading the Region's clock means reading the controller's log. */
const CLOCK_MILLIS = 2000

const inRegionTime = (
  instance: InstanceAddress,
): ((calls: FollowedPage['calls']) => Promise<FollowedPage['calls']>) => {
  let last: Readonly<{ clock: MovedClock; atMillis: number }> | undefined
  return async (calls) => {
    if (calls.length === 0) return calls
    if (last === undefined || performance.now() - last.atMillis > CLOCK_MILLIS)
      last = { clock: await movedClock(instance), atMillis: performance.now() }
    return calls.map(onClock(last.clock))
  }
}

const gapText = (gap: Readonly<{ dropped: number } | { missing: string }>, json: boolean): string => {
  if (json) return JSON.stringify(gap)
  return 'missing' in gap
    ? gap.missing
    : `Dropped: ${groupedCountText(gap.dropped, 'call')}, which came faster than this list was read.`
}

/** Prints the calls from `onStart` until `signal` is aborted or the instance stops. Left: the instance cannot be reached. */
export const followCalls = (
  instance: InstanceAddress,
  { filter, json, colour, print }: FollowOptions,
  signal: AbortSignal,
  onStart: () => void,
): AsyncResult<void> =>
  withControl(instance, async (control): AsyncResult<void> => {
    const timed = inRegionTime(instance)
    let before: FollowedPage | undefined
    let deadline: NodeJS.Timeout | undefined
    const limit = (): void => void (deadline = setTimeout(control.close, END_MILLIS_MAX))
    signal.addEventListener('abort', limit)
    try {
      for (;;) {
        const isLast = signal.aborted
        const page = await control.call('followCalls', { from: before?.next ?? {}, filter })
        if (E.isLeft(page)) {
          if (page.left.code !== LOCAL_ERROR.connectionClosed) return page
          return E.right(
            print(
              `${gapText({ missing: 'The connection to the instance has ended, so its last calls may be missing.' }, json)}\n`,
            ),
          )
        }
        const { calls, dropped, missing, hasMore } = page.right
        const known = before?.missing ?? []
        const lines = [
          ...missing.filter((text) => !known.includes(text)).map((text) => gapText({ missing: text }, json)),
          ...(dropped > 0 ? [gapText({ dropped }, json)] : []),
          ...(await timed(calls)).map((call) => (json ? JSON.stringify(call) : callLine(call, colour))),
        ]
        if (before === undefined) onStart()
        if (lines.length > 0) print(`${lines.join('\n')}\n`)
        before = page.right
        if (hasMore) continue
        if (isLast) return E.right(undefined)
        await sleep(POLL_MILLIS, undefined, { signal }).catch(() => undefined)
      }
    } finally {
      signal.removeEventListener('abort', limit)
      clearTimeout(deadline)
    }
  })

/** Adds `--calls` to the observer of `hsmlab run`. */
export const withCalls = (inner: Observer, options: FollowOptions): Observer => ({
  end: inner.end,
  watch: async (dataDirectory) => {
    const stop = new AbortController()
    const started = Promise.withResolvers<E.Either<Problem, void>>()
    const following = followCalls(dataDirectory, options, stop.signal, () => started.resolve(E.right(undefined)))
    const begun = await Promise.race([started.promise, following])
    const collect = E.isLeft(begun) ? begun : await inner.watch(dataDirectory)
    if (E.isLeft(collect)) return collect
    return E.right(async (exit) => {
      stop.abort()
      const ended = await following
      if (E.isLeft(ended))
        options.print(`${gapText({ missing: `Later calls are missing: ${ended.left.message}` }, options.json)}\n`)
      await collect.right(exit)
    })
  },
})
