import type { MissingRecords, Watermark } from '@hsmlab/operator-api'

/** The maximum number of runs that a data folder records. */
export const RUNS_MAX = 50

/** The last watermark that another host has seen. `isStopped`: the run ended there, so no later change can exist. */
export type SeenWatermark = Watermark & Readonly<{ isStopped: boolean }>

/**
 * The records that a folder lacks. `base`: its last watermark before the histories diverge. `missing` is empty if the logs have the same
 * lengths: the other run may have ended before it reported its changes.
 */
export type Gap = Readonly<{ base: Watermark | undefined; missing: ReadonlyArray<MissingRecords> }>

/** Compares the runs of a folder with a watermark that was seen. `undefined`: the folder has everything up to that watermark. */
export const findGap = (runs: ReadonlyArray<Watermark>, seen: SeenWatermark): Gap | undefined => {
  const same = runs.find(({ run }) => run === seen.run)
  if (same !== undefined && same.step >= seen.step) return undefined
  const isBeyondMemory = runs.length >= RUNS_MAX && runs.every(({ step }) => step > seen.step)
  if (isBeyondMemory) return undefined
  const hasSameLogs = runs.some(({ digest }) => digest === seen.digest)
  if (hasSameLogs && (same !== undefined || seen.isStopped)) return undefined
  const base = same ?? runs.findLast(({ atMicros }) => atMicros <= seen.atMicros) ?? runs[0]
  const missing = Object.entries(seen.records)
    .map(([log, records]) => ({ log, records: records - (base?.records[log] ?? 0) }))
    .filter(({ records }) => records > 0)
  return { base, missing }
}
