import { isRetryStorm, type RetryAttempt, type RetrySeries } from '@hsmlab/operator-api'
import type { ProgramIdentity } from '@hsmlab/ports'

/** Beyond this number, the series whose last failure is oldest ends. */
const SERIES_MAX = 1_000
/** A series is evaluated when it ends, by this many of its first attempts. */
const ATTEMPTS_KEPT_MAX = 1_000

/** A failed call. `callers` is how many threads may have made such calls at the start of the series. */
export type Failure = Required<RetryAttempt> &
  Readonly<{ name: string; code: string; program: ProgramIdentity | undefined; callers: () => number }>

type Series = {
  readonly first: Failure
  readonly callers: number
  readonly kept: RetryAttempt[]
  count: number
  endMicros: number
}

/** Finds calls that fail again and again without a pause. Calls with the same `key` are attempts of the same request. */
export interface RetryTracker {
  /** False if no series is open, so that successes need not be reported. */
  readonly isAny: () => boolean
  readonly failed: (key: string, failure: Failure) => void
  readonly succeeded: (key: string) => void
  readonly endAll: () => void
  readonly finish: () => ReadonlyArray<RetrySeries>
}

export const retryTracker = (): RetryTracker => {
  const open = new Map<string, Series>()
  const longest = new Map<string, RetrySeries>()

  const evaluate = ({ first, callers, kept, count, endMicros }: Series): void => {
    const { name, code, program, atMicros } = first
    if (count <= (longest.get(name)?.attempts ?? 0)) return
    const attempts = kept.toSorted((one, other) => one.atMicros - other.atMicros)
    // The callers share the attempts that were not kept too.
    if (!isRetryStorm(attempts, Math.max(1, (callers * kept.length) / count))) return
    const facts = { name, code, attempts: count, atMicros, micros: endMicros - atMicros }
    longest.set(name, { ...facts, ...program })
  }
  const end = (key: string): void => {
    const series = open.get(key)
    if (series !== undefined) evaluate(series)
    open.delete(key)
  }
  const endAll = (): void => {
    for (const key of open.keys()) end(key)
  }
  return {
    isAny: () => open.size > 0,
    failed: (key, failure) => {
      const series = open.get(key) ?? { first: failure, callers: failure.callers(), kept: [], count: 0, endMicros: 0 }
      open.delete(key)
      open.set(key, series)
      series.count += 1
      series.endMicros = failure.atMicros + failure.micros
      if (series.kept.length < ATTEMPTS_KEPT_MAX)
        series.kept.push({ atMicros: failure.atMicros, micros: failure.micros })
      const [oldest = ''] = open.keys()
      if (open.size > SERIES_MAX) end(oldest)
    },
    succeeded: end,
    endAll,
    finish: () => {
      endAll()
      return [...longest.values()]
    },
  }
}
