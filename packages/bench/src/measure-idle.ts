import { setTimeout as after } from 'node:timers/promises'
import { FIGURE_SECONDS } from '@hsmlab/protocol/local'
import type { IdleCost } from './figures.ts'
import { processorMicros } from './processor-time.ts'
import type { Product } from './targets.ts'

const PERIOD_MILLIS = FIGURE_SECONDS * 1000
/** The collecting of metrics falls into this window, which opens a little before each multiple of the period. */
const WINDOW_MILLIS = 1000
const EARLY_MILLIS = 100

/**
 * Measures the processor time of a product that nobody uses. CloudWatch and the console's charts collect their metrics when the clock
 * shows a multiple of the period, so their share is what those windows cost more than the time between them. They write once a minute:
 * fewer `seconds` may miss that.
 */
export const measureIdle = async ({ pid }: Pick<Product, 'pid'>, seconds: number): Promise<IdleCost> => {
  const microsAt = async (millis: number): Promise<number> => {
    await after(Math.max(0, millis - Date.now()))
    return processorMicros([pid])
  }
  // One period passes first, for the work of the start.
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
