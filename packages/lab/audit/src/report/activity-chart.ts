import { html, type Markup } from '@hsmlab/html-report'
import type { Action } from '../actions/action.ts'
import { spanText, timeText } from '../format.ts'
import { isChange } from './action-tables.ts'

const BARS_MAX = 60
const HEIGHT = 100
/** A single action stays visible beside thousands. */
const HEIGHT_MIN = 6
const [MINUTE, HOUR, DAY] = [60, 3600, 86_400]
const BAR_SECONDS = [
  1,
  2,
  5,
  15,
  30,
  MINUTE,
  2 * MINUTE,
  5 * MINUTE,
  15 * MINUTE,
  30 * MINUTE,
  HOUR,
  2 * HOUR,
  6 * HOUR,
  12 * HOUR,
  DAY,
]

const SERIES = [
  { name: 'Changes', colour: 'c0', has: isChange },
  { name: 'Uses', colour: 'c4', has: ({ kind }: Action) => kind === 'use' },
  { name: 'Refusals', colour: 'c3', has: ({ kind }: Action) => kind === 'refusal' },
]

/** Bar charts of changes, uses and refusals over a period. Each has its own scale, because uses outnumber the rest. */
export const activityChart = (actions: ReadonlyArray<Action>, fromMicros: number, toMicros: number): Markup => {
  const needed = (toMicros - fromMicros) / 1_000_000 / BARS_MAX
  const width = 1_000_000 * (BAR_SECONDS.find((seconds) => seconds >= needed) ?? Math.ceil(needed / DAY) * DAY)
  const start = Math.floor(fromMicros / width) * width
  const bars = Math.max(1, Math.ceil((toMicros - start) / width))
  const rows = SERIES.map(({ name, colour, has }) => {
    const sums = Array.from({ length: bars }, () => 0)
    for (const action of actions.filter(has)) {
      const bar = Math.max(0, Math.floor((action.atMicros - start) / width))
      sums[bar] = (sums[bar] ?? 0) + action.count
    }
    const peak = Math.max(...sums)
    const rects = sums.flatMap((sum, bar) => {
      const height = Math.max(HEIGHT_MIN, (HEIGHT * sum) / peak)
      const title = `${timeText(start + bar * width)}: ${sum}`
      return sum === 0
        ? []
        : html`<rect class="${colour}" x="${bar + 0.1}" y="${HEIGHT - height}" width="0.8" height="${height}"
            ><title>${title}</title></rect
          >`
    })
    return html`<div><b>${name}</b><br /><span class="faint">peak: ${peak.toLocaleString('en')}</span></div>
      <svg viewBox="0 0 ${bars} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${name} over time">
        ${rects}
      </svg>`
  })
  return html`<section class="card chart">
    ${rows}<span class="faint">per ${spanText(width).replace(/^1 /, '')}</span>
    <div class="axis"><span>${timeText(start)}</span><span>${timeText(start + bars * width)}</span></div>
  </section>`
}
