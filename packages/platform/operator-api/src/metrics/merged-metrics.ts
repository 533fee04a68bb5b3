import type { Metric } from '../methods/metric-methods.ts'

/** One metric for each name, with the samples of all sources. Metrics without samples are left out. */
export const mergedMetrics = (metrics: ReadonlyArray<Metric>): ReadonlyArray<Metric> => {
  const families = new Map<string, Metric>()
  for (const metric of metrics) {
    const known = families.get(metric.name)
    families.set(
      metric.name,
      known === undefined ? metric : { ...known, samples: [...known.samples, ...metric.samples] },
    )
  }
  return [...families.values()].filter(({ samples }) => samples.length > 0)
}
