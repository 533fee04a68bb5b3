import type { Clock, Metric, MetricSource } from '@hsmlab/ports'
import { FIGURE_SECONDS } from '@hsmlab/protocol/local'
import type { CloudWatchReader } from '../parts.ts'
import { figureReader } from './figures.ts'

const STEP_MICROS = FIGURE_SECONDS * 1e6
/** A service that answers later is missing from the sample. */
const PATIENCE_MILLIS = 1000

/** Samples the metrics for the console's charts. What fails leaves a gap. The result ends the sampling at once. */
export const sampleFigures = (
  clock: Clock,
  sources: ReadonlyArray<MetricSource>,
  keep: CloudWatchReader['keepFigures'],
): (() => void) => {
  const figuresOf = figureReader()
  /** Who has not answered yet is not asked again. */
  const busy = new Set<object>()
  let isStopped = false
  let cancel = (): void => undefined

  const unlessBusy = async (who: object, work: () => Promise<unknown>): Promise<void> => {
    if (busy.has(who)) return
    busy.add(who)
    await work().catch(() => undefined)
    busy.delete(who)
  }
  const read = (): Promise<ReadonlyArray<Metric>> =>
    new Promise((resolve) => {
      const found: Metric[] = []
      cancel = clock.after(PATIENCE_MILLIS, () => resolve(found))
      const asked = sources.map((source) => unlessBusy(source, async () => found.push(...(await source()))))
      void Promise.all(asked).then(() => resolve(found))
    })
  /** `endMicros`: the end of the step that the sample stands for. The first reading only notes the counters. */
  const sample = async (endMicros?: number): Promise<void> => {
    const metrics = await read()
    cancel()
    if (isStopped) return
    const figures = figuresOf(metrics, clock.monotonicMillis() / 1000)
    if (endMicros !== undefined) void unlessBusy(keep, () => keep({ atMicros: endMicros - STEP_MICROS, figures }))
    // A timer may come a little early.
    const next = (Math.floor(clock.wallMicros() / STEP_MICROS + 0.1) + 1) * STEP_MICROS
    cancel = clock.after((next - clock.wallMicros()) / 1000, () => void sample(next))
  }
  void sample()
  return () => {
    isStopped = true
    cancel()
  }
}
