import { type MissedCalls, OK, type Sample } from '../load/samples.ts'

/** Milliseconds from the start of the load. `from` is included, `to` is not. */
export type Window = Readonly<{ from: number; to: number }>

/** The calls that were in progress at some time of the window. */
export const inWindow = (samples: ReadonlyArray<Sample>, { from, to }: Window): ReadonlyArray<Sample> =>
  samples.filter(({ at, millis }) => (at >= from || at + millis > from) && at < to)

const isOk = ({ code }: Sample): boolean => code === OK

/** The calls that succeeded, but not at the first attempt. */
export const retriedCalls = (samples: ReadonlyArray<Sample>): ReadonlyArray<Sample> =>
  samples.filter((sample) => isOk(sample) && sample.retried !== undefined)

/** Scheduled calls that were never sent. Calls that were due while the client was failing count as failed. */
export type MissedCounts = Readonly<{ whileFailing: number; behind: number }>

/** The number of these calls that were due before `time`. */
const dueBefore = ({ first, every, count }: MissedCalls, time: number): number =>
  Math.min(count, Math.max(0, Math.ceil((time - first) / every)))

export const missedIn = (missed: ReadonlyArray<MissedCalls>, { from, to }: Window): MissedCounts => {
  const counts = { whileFailing: 0, behind: 0 }
  for (const calls of missed)
    counts[calls.whileFailing ? 'whileFailing' : 'behind'] += Math.max(0, dueBefore(calls, to) - dueBefore(calls, from))
  return counts
}

/** The times in a window at which these calls were due. */
export const dueTimes = (calls: MissedCalls, { from, to }: Window): ReadonlyArray<number> => {
  const skipped = dueBefore(calls, from)
  return Array.from({ length: dueBefore(calls, to) - skipped }, (_, i) => calls.first + (skipped + i) * calls.every)
}

/** The share of successful calls, from 0 to 1. `failedUnmade` unsent calls also count as failed. `undefined`: there were no calls. */
export const successRate = (samples: ReadonlyArray<Sample>, failedUnmade = 0): number | undefined => {
  const all = samples.length + failedUnmade
  return all === 0 ? undefined : samples.filter(isOk).length / all
}

/** The percentile of sorted values, by nearest rank. `share` is from 0 to 1. */
export const percentile = (sorted: ReadonlyArray<number>, share: number): number | undefined =>
  sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)]

const ascending = (a: number, b: number): number => a - b

export type Latencies = Readonly<{ p50: number; p99: number; max: number }>

/** Latency percentiles in milliseconds. `undefined`: there were no calls. */
export const latencies = (samples: ReadonlyArray<Sample>): Latencies | undefined => {
  const sorted = samples.map(({ millis }) => millis).sort(ascending)
  const [p50, p99, max] = [percentile(sorted, 0.5), percentile(sorted, 0.99), sorted.at(-1)]
  return p50 === undefined || p99 === undefined || max === undefined ? undefined : { p50, p99, max }
}

type Edge = Readonly<{ time: number; kind: 'begin' | 'ok' | 'end' }>

const edgesOf = (samples: ReadonlyArray<Sample>, holds: ReadonlyArray<Window>): ReadonlyArray<Edge> =>
  [
    ...holds.flatMap(({ from, to }): Edge[] => [
      { time: from, kind: 'begin' },
      { time: to, kind: 'end' },
    ]),
    ...samples.flatMap((sample): Edge[] => [
      { time: sample.at, kind: 'begin' },
      { time: sample.at + sample.millis, kind: isOk(sample) ? 'ok' : 'end' },
    ]),
  ].sort((a, b) => a.time - b.time)

/**
 * The longest time within `window` in which one client waited, and none of its calls succeeded. The client waits during its calls, after a
 * failed one, and during `loadPauses`. It does not wait between two scheduled calls, or outside the time in which it is `active`.
 */
export const longestPause = (
  samples: ReadonlyArray<Sample>,
  active: Window,
  loadPauses: ReadonlyArray<Window> = [],
  window: Window = { from: 0, to: Infinity },
): number => {
  const holds = loadPauses
    .map(({ from, to }) => ({ from: Math.max(from, active.from), to: Math.min(to, active.to) }))
    .filter(({ from, to }) => from < to)
  const edges = edgesOf(samples, holds)
  let open = 0
  let since: number | undefined
  let longest = 0
  const settle = (time: number): void => {
    if (since !== undefined) longest = Math.max(longest, Math.min(time, window.to) - Math.max(since, window.from))
  }
  for (const { time, kind } of edges) {
    open += kind === 'begin' ? 1 : -1
    if (kind === 'begin') since ??= time
    if (kind !== 'ok') continue
    settle(time)
    since = open > 0 ? time : undefined
  }
  settle(Math.max(active.to, edges.at(-1)?.time ?? 0))
  return longest
}

/** The number of failed calls by return code, the most frequent first. */
export const errorCounts = (samples: ReadonlyArray<Sample>): Readonly<Record<string, number>> => {
  const counts = new Map<string, number>()
  for (const { code } of samples) if (code !== OK) counts.set(code, (counts.get(code) ?? 0) + 1)
  return Object.fromEntries([...counts].sort(([, a], [, b]) => b - a))
}
