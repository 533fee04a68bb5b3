import { type MissedCalls, OK, type Sample } from '../load/samples.ts'

/** Milliseconds from the start of the load. `from` is included, `to` is not. */
export type Window = Readonly<{ from: number; to: number }>

export const inWindow = (samples: ReadonlyArray<Sample>, { from, to }: Window): ReadonlyArray<Sample> =>
  samples.filter(({ at }) => at >= from && at < to)

const isOk = ({ code }: Sample): boolean => code === OK

/** Scheduled calls that were never sent. Calls that were due while the client was failing count as failed. */
export type MissedCounts = Readonly<{ whileFailing: number; behind: number }>

export const missedIn = (missed: ReadonlyArray<MissedCalls>, { from, to }: Window): MissedCounts => {
  const counts = { whileFailing: 0, behind: 0 }
  for (const { first, every, count, whileFailing } of missed) {
    const before = (time: number): number => Math.min(count, Math.max(0, Math.ceil((time - first) / every)))
    counts[whileFailing ? 'whileFailing' : 'behind'] += before(to) - before(from)
  }
  return counts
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

type Edge = Readonly<{ time: number; kind: 'begin' | 'ok' | 'failed' }>

const edgesOf = (samples: ReadonlyArray<Sample>): ReadonlyArray<Edge> =>
  samples
    .flatMap((sample): Edge[] => [
      { time: sample.at, kind: 'begin' },
      { time: sample.at + sample.millis, kind: isOk(sample) ? 'ok' : 'failed' },
    ])
    .sort((a, b) => a.time - b.time)

/**
 * The longest time in which calls were waiting and none succeeded. After a failed call the pause goes on until a call
 * succeeds or `to` is reached. Time without open calls does not count.
 */
export const longestPause = (samples: ReadonlyArray<Sample>, to: number): number => {
  let open = 0
  let since: number | undefined
  let longest = 0
  const settle = (time: number): void => {
    if (since !== undefined) longest = Math.max(longest, time - since)
  }
  for (const { time, kind } of edgesOf(samples)) {
    open += kind === 'begin' ? 1 : -1
    if (kind === 'begin') since ??= time
    if (kind !== 'ok') continue
    settle(time)
    since = open > 0 ? time : undefined
  }
  settle(to)
  return longest
}

/** The number of failed calls by return code, the most frequent first. */
export const errorCounts = (samples: ReadonlyArray<Sample>): Readonly<Record<string, number>> => {
  const counts = new Map<string, number>()
  for (const { code } of samples) if (code !== OK) counts.set(code, (counts.get(code) ?? 0) + 1)
  return Object.fromEntries([...counts].sort(([, a], [, b]) => b - a))
}
