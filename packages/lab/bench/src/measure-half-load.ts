import { type HalfLoad, median, type Rate, sumSetbacks } from './figures.ts'
import type { Load, LoadGenerator, Target } from './load.ts'

const WORKERS = 8

/** The highest rate of P-256 signatures by eight threads through our own module. */
export const fullLoad = (rates: ReadonlyArray<Rate>): number | undefined =>
  rates.find(({ operation, mode, workers }) => operation === 'ecdsa' && mode === 'threads' && workers === WORKERS)
    ?.ownModule?.perSecond

/** Measures the latency of signatures at half the rate of `full`. */
export const measureHalfLoad = async (
  load: LoadGenerator,
  target: Target,
  full: number,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<HalfLoad> => {
  const perSecond = Math.round(full / 2)
  const loads: Load[] = []
  for (let round = 0; round < rounds; round += 1) {
    loads.push(await load.run(target, 'ecdsa', 'threads', WORKERS, millis, perSecond))
  }
  return {
    perSecond,
    p50Micros: median(loads.map(({ p50Micros }) => p50Micros)),
    p99Micros: median(loads.map(({ p99Micros }) => p99Micros)),
    ...sumSetbacks(loads),
  }
}
