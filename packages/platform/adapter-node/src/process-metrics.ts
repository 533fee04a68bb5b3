import { type ELDHistogram, monitorEventLoopDelay } from 'node:perf_hooks'
import type { Metric, MetricSource } from '@hsmlab/ports'

const RESOLUTION_MILLIS = 10
const NANOS_PER_SECOND = 1e9

const one = (name: string, type: Metric['type'], help: string, value: number): Metric => ({
  name,
  type,
  help,
  samples: [{ labels: {}, value }],
})

/**
 * The resource usage and event loop delay of this process, under the conventional Node metric names. The delay is measured from the first
 * scrape on, and is reset after each scrape.
 */
export const processMetrics = (): MetricSource => {
  let delay: ELDHistogram | undefined
  const measure = (): ELDHistogram => {
    const started = monitorEventLoopDelay({ resolution: RESOLUTION_MILLIS })
    started.enable()
    return started
  }
  return () => {
    delay ??= measure()
    // Each measurement includes the timer's own interval.
    const seconds = (nanos: number): number => Math.max(nanos / NANOS_PER_SECOND - RESOLUTION_MILLIS / 1000, 0) || 0
    const [mean, p99, max] = [seconds(delay.mean), seconds(delay.percentile(99)), seconds(delay.max)]
    delay.reset()
    const { user, system } = process.cpuUsage()
    const { rss, heapUsed } = process.memoryUsage()
    return [
      one('nodejs_eventloop_lag_mean_seconds', 'gauge', 'Mean event loop delay since the last scrape.', mean),
      one('nodejs_eventloop_lag_p99_seconds', 'gauge', '99th percentile of the event loop delay.', p99),
      one('nodejs_eventloop_lag_max_seconds', 'gauge', 'Longest event loop delay since the last scrape.', max),
      one('nodejs_heap_size_used_bytes', 'gauge', 'Heap that is in use.', heapUsed),
      one('process_resident_memory_bytes', 'gauge', 'Resident memory.', rss),
      one('process_cpu_seconds_total', 'counter', 'Processor time, user and system.', (user + system) / 1e6),
      one('process_start_time_seconds', 'gauge', 'Start of the process since 1970.', performance.timeOrigin / 1000),
    ]
  }
}
