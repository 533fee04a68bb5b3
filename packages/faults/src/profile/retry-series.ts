import { lacksPauses, RETRY_ATTEMPTS_MAX, type RetryAttempt, type RetrySeries } from '@hsmlab/protocol/local'

/** Beyond this number, the series whose last failure is oldest ends. */
const SERIES_MAX = 1_000
/** A series is evaluated when it ends, and whenever it holds this many attempts. It then forgets the earlier half. */
const ATTEMPTS_KEPT_MAX = 200

/** A failed call. `callers` is how many threads may have made such calls at the start of the series. */
export type Failure = Required<RetryAttempt> &
  Readonly<{ name: string; code: string; program: string | undefined; callers: () => number }>

type Series = {
  readonly first: Failure
  readonly callers: number
  kept: RetryAttempt[]
  count: number
  isStorm: boolean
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

  const evaluate = (series: Series): void => {
    const { first, callers, kept, count } = series
    series.isStorm ||= count > RETRY_ATTEMPTS_MAX * callers && lacksPauses(kept)
    const { name, code, program, atMicros } = first
    if (!series.isStorm || count <= (longest.get(name)?.attempts ?? 0)) return
    const { atMicros: lastAt = atMicros, micros = 0 } = kept.at(-1) ?? {}
    const facts = { name, code, attempts: count, atMicros, micros: lastAt + micros - atMicros }
    longest.set(name, program === undefined ? facts : { ...facts, program })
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
      const series = open.get(key) ?? { first: failure, callers: failure.callers(), kept: [], count: 0, isStorm: false }
      open.delete(key)
      open.set(key, series)
      series.count += 1
      series.kept.push({ atMicros: failure.atMicros, micros: failure.micros })
      if (series.kept.length === ATTEMPTS_KEPT_MAX) {
        evaluate(series)
        series.kept = series.kept.slice(ATTEMPTS_KEPT_MAX / 2)
      }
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
