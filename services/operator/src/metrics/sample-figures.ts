import * as E from 'fp-ts/lib/Either.js'
import { type CloudWatchReader, FIGURE_SECONDS } from '@hsmlab/operator-api'
import type { HasClock, HasLogger, Metric, MetricSource } from '@hsmlab/ports'
import { figureReader } from './figures.ts'

const STEP_MICROS = FIGURE_SECONDS * 1e6
/** A service that answers later is missing from the sample. */
const SOURCE_TIMEOUT_MILLIS = 1000

/** Samples the metrics for the console's charts. A failure is logged and leaves a gap. Returns a function that stops the sampling. */
export const sampleFigures = (
  { clock, logger }: HasClock & HasLogger,
  sources: ReadonlyArray<MetricSource>,
  keep: CloudWatchReader['keepFigures'],
): (() => void) => {
  const figuresOf = figureReader()
  /** Sources with a pending request are skipped. */
  const busy = new Set<object>()
  /** The last failure of each source. A repeated failure is logged once. */
  const failures = new Map<object, string>()
  let isStopped = false
  let cancel = (): void => undefined

  /** `work` reports a failure by throwing, or by returning the cause. */
  const unlessBusy = async (who: object, work: () => Promise<string | undefined>): Promise<void> => {
    if (busy.has(who)) return
    busy.add(who)
    const cause = await work().catch((thrown: unknown) => (thrown instanceof Error ? thrown.message : String(thrown)))
    busy.delete(who)
    if (cause === undefined) return void failures.delete(who)
    if (!isStopped && cause !== failures.get(who))
      logger.log('warn', 'the charts miss a sample of the metrics', { cause })
    failures.set(who, cause)
  }
  const read = (): Promise<ReadonlyArray<Metric>> =>
    new Promise((resolve) => {
      const found: Metric[] = []
      cancel = clock.after(SOURCE_TIMEOUT_MILLIS, () => resolve(found))
      const asked = sources.map((source) => unlessBusy(source, async () => void found.push(...(await source()))))
      void Promise.all(asked).then(() => resolve(found))
    })
  /** `endMicros`: the end of the sampled interval. The first reading only initializes the counters. */
  const sample = async (endMicros?: number): Promise<void> => {
    const metrics = await read()
    cancel()
    if (isStopped) return
    const figures = figuresOf(metrics, clock.monotonicMillis() / 1000)
    if (endMicros !== undefined) {
      void unlessBusy(keep, async () => {
        const kept = await keep({ atMicros: endMicros - STEP_MICROS, figures })
        return E.isLeft(kept) ? kept.left.message : undefined
      })
    }
    // A timer may fire slightly early.
    const next = (Math.floor(clock.wallMicros() / STEP_MICROS + 0.1) + 1) * STEP_MICROS
    cancel = clock.after((next - clock.wallMicros()) / 1000, () => void sample(next))
  }
  void sample()
  return () => {
    isStopped = true
    cancel()
  }
}
