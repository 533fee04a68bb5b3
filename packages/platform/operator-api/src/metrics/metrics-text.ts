import { mergedMetrics } from './merged-metrics.ts'
import type { Metric, MetricSample } from '../methods/metric-methods.ts'

/** "Text-based format" of Prometheus, version 0.0.4. */
export const METRICS_CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8'

const escaped = (text: string): string => text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('"', '\\"')

const numberText = (value: number): string => (value === Infinity ? '+Inf' : String(value))

const line = (name: string, { labels, value, part }: MetricSample): string => {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text)}"`)
  const suffix = part === undefined ? '' : `_${part}`
  return `${name}${suffix}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${numberText(value)}`
}

/** Metrics in the text format of Prometheus. Samples of the same metric from several sources are grouped. */
export const metricsText = (metrics: ReadonlyArray<Metric>): string =>
  mergedMetrics(metrics)
    .flatMap(({ name, help, type, samples }) => [
      `# HELP ${name} ${help}`,
      `# TYPE ${name} ${type}`,
      ...samples.map((sample) => line(name, sample)),
    ])
    .map((each) => `${each}\n`)
    .join('')
