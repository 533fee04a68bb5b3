import { setTimeout as after } from 'node:timers/promises'
import { FIGURE_SECONDS } from '@hsmlab/operator-api'
import type { IdleCost } from './figures.ts'
import { processorMicros } from './processor-time.ts'
import type { BenchInstance } from './targets.ts'

const PERIOD_MILLIS = FIGURE_SECONDS * 1000
/** Metrics are collected within this window, which opens shortly before each multiple of the period. */
const WINDOW_MILLIS = 1000
const EARLY_MILLIS = 100

/**
 * Measures the processor time of an idle instance. CloudWatch and the console's charts collect metrics at each multiple of the period, so
 * their share is the extra cost of those windows over the time between them. They write once a minute, which a run of fewer `seconds` may
 * miss.
 */
export const measureIdle = async ({ pid }: Pick<BenchInstance, 'pid'>, seconds: number): Promise<IdleCost> => {
  const microsAt = async (millis: number): Promise<number> => {
    await after(Math.max(0, millis - Date.now()))
    return processorMicros([pid])
  }
  // Skip one period, so that startup work is not counted.
  const begin = (Math.ceil(Date.now() / PERIOD_MILLIS) + 1) * PERIOD_MILLIS - EARLY_MILLIS
  const end = begin + Math.ceil(seconds / FIGURE_SECONDS) * PERIOD_MILLIS
  const before = await microsAt(begin)
  let inWindows = 0
  for (let opens = begin; opens < end; opens += PERIOD_MILLIS) {
    const opened = await microsAt(opens)
    inWindows += (await microsAt(opens + WINDOW_MILLIS)) - opened
  }
  const all = (await microsAt(end)) - before
  const usual = ((all - inWindows) * WINDOW_MILLIS) / (PERIOD_MILLIS - WINDOW_MILLIS)
  const micros = (end - begin) * 1000
  return { seconds: micros / 1e6, whole: all / micros, metrics: Math.max(0, inWindows - usual) / micros }
}
