import { html, type Markup, NOTHING } from '@hsmlab/inspect/html'
import { seconds } from '../evaluate/format.ts'
import type { FaultSpan } from '../run/events.ts'

/** The time axis that all charts of a page share. */
export type Frame = Readonly<{ toMillis: number; faults: ReadonlyArray<Pick<FaultSpan, 'text' | 'from' | 'to'>> }>

const WIDTH = 960
const LEFT = 78
const RIGHT = 20
const TOP = 10
const BOTTOM = 22
const TICKS = 8

const x = ({ toMillis }: Frame, at: number): number =>
  LEFT + (Math.min(Math.max(at, 0), toMillis) / Math.max(1, toMillis)) * (WIDTH - LEFT - RIGHT)

const STEPS = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600]

/** The labelled seconds of the time axis. */
const timeTicks = ({ toMillis }: Frame): ReadonlyArray<number> => {
  const step = STEPS.find((each) => toMillis / 1000 / each <= TICKS) ?? 600 * Math.ceil(toMillis / 600_000 / TICKS)
  return Array.from({ length: Math.floor(toMillis / 1000 / step) + 1 }, (_, i) => Math.round(i * step * 100) / 100)
}

const timeAxis = (frame: Frame, bottom: number): ReadonlyArray<Markup> =>
  timeTicks(frame).map(
    (tick) =>
      html`<line
          class="grid"
          x1="${x(frame, tick * 1000)}"
          x2="${x(frame, tick * 1000)}"
          y1="${TOP}"
          y2="${bottom}"
        /><text class="tick" x="${x(frame, tick * 1000)}" y="${bottom + 15}" text-anchor="middle">${tick} s</text>`,
  )

const shade = (frame: Frame, bottom: number): ReadonlyArray<Markup> =>
  frame.faults.map(({ text, from, to = frame.toMillis }) => {
    const width = Math.max(2, x(frame, to) - x(frame, from))
    return html`<rect class="shade" x="${x(frame, from)}" y="${TOP}" width="${width}" height="${bottom - TOP}"
      ><title>${text}</title></rect
    >`
  })

/** A label of the vertical axis. */
export type Tick = Readonly<{ at: number; text: string }>

/** A vertical axis: the position of a value, and the labels. */
export type Scale = Readonly<{ y: (value: number) => number; ticks: ReadonlyArray<Tick> }>

const nice = (value: number): number => {
  const unit = 10 ** Math.floor(Math.log10(Math.max(value, 1e-9)))
  return ([1, 2, 5, 10].find((each) => each * unit >= value) ?? 10) * unit
}

/** From 0 to a round number above `max`. The labels are whole numbers. */
export const linear = (max: number, height: number, text: (value: number) => string): Scale => {
  const top = nice(Math.max(max, 1e-9))
  const y = (value: number): number => TOP + (1 - value / top) * (height - TOP - BOTTOM)
  const values = Number.isInteger(top / 2) ? [0, top / 2, top] : [0, top]
  return { y, ticks: values.map((value) => ({ at: y(value), text: text(value) })) }
}

/** A logarithmic axis, which shows both a pause of a second and a call of a millisecond. */
export const logarithmic = (min: number, max: number, height: number, text: (value: number) => string): Scale => {
  const from = Math.floor(Math.log10(Math.max(min, 0.1)))
  const to = Math.max(from + 1, Math.ceil(Math.log10(Math.max(max, 0.1))))
  const y = (value: number): number =>
    TOP + (1 - (Math.log10(Math.max(value, 10 ** from)) - from) / (to - from)) * (height - TOP - BOTTOM)
  const ticks = Array.from({ length: to - from + 1 }, (_, i) => 10 ** (from + i))
  return { y, ticks: ticks.map((value) => ({ at: y(value), text: text(value) })) }
}

const valueAxis = ({ ticks }: Scale): ReadonlyArray<Markup> =>
  ticks.map(
    ({ at, text }) =>
      html`<line class="grid" x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${at}" y2="${at}" /><text
          class="tick"
          x="${LEFT - 6}"
          y="${at + 4}"
          text-anchor="end"
          >${text}</text
        >`,
  )

/** A chart over time. Faults are shaded. */
export const chart = (
  label: string,
  frame: Frame,
  height: number,
  scale: Scale | undefined,
  content: ReadonlyArray<Markup>,
): Markup => {
  const bottom = height - BOTTOM
  return html`<svg viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${label}">
    ${shade(frame, bottom)}${timeAxis(frame, bottom)}${scale === undefined ? NOTHING : valueAxis(scale)}${content}
  </svg>`
}

export const legend = (entries: ReadonlyArray<readonly [style: string, text: string]>): Markup =>
  html`<p class="legend">${entries.map(([style, text]) => html`<span><i class="${style}"></i>${text}</span>`)}</p>`

export type Point = Readonly<{ at: number; value: number | undefined }>

/** Draws a line through the points, with a gap where a value is missing. */
export const line = (frame: Frame, { y }: Scale, name: string, style: string, points: ReadonlyArray<Point>): Markup => {
  let isOpen = false
  const steps = points.map(({ at, value }) => {
    if (value === undefined) {
      isOpen = false
      return ''
    }
    // An isolated point is drawn as a dot.
    const step = `${isOpen ? 'L' : 'M'}${x(frame, at).toFixed(1)} ${y(value).toFixed(1)}${isOpen ? '' : 'h.1'}`
    isOpen = true
    return step
  })
  return html`<path class="line ${style}" d="${steps.join('')}"><title>${name}</title></path>`
}

/** Draws stacked bars, with one stack for each time bucket. */
export const stacks = (
  frame: Frame,
  { y }: Scale,
  bucketMillis: number,
  buckets: ReadonlyArray<
    Readonly<{ at: number; parts: ReadonlyArray<Readonly<{ style: string; value: number; title: string }>> }>
  >,
): ReadonlyArray<Markup> =>
  buckets.flatMap(({ at, parts }) => {
    let below = 0
    const width = Math.max(0.6, x(frame, at + bucketMillis) - x(frame, at) - 0.4)
    return parts.flatMap(({ style, value, title }) => {
      if (value === 0) return []
      const [from, to] = [y(below), y(below + value)]
      below += value
      return [
        html`<rect class="${style}" x="${x(frame, at)}" y="${to}" width="${width}" height="${from - to}"
          ><title>${title} at ${seconds(at)}</title></rect
        >`,
      ]
    })
  })

const ROW = 20

/** Draws one row for each item, with a bar for each of its periods. */
export const rows = (
  label: string,
  frame: Frame,
  all: ReadonlyArray<
    Readonly<{
      name: string
      bars: ReadonlyArray<Readonly<{ from: number; to: number; style: string; title: string; text?: string }>>
    }>
  >,
): Markup => {
  const height = TOP + all.length * ROW + BOTTOM
  const content = all.flatMap(({ name, bars }, row) => [
    html`<text class="tick" x="${LEFT - 6}" y="${TOP + row * ROW + 14}" text-anchor="end">${name}</text>`,
    ...bars.map(({ from, to, style, title, text = '' }) => {
      const [left, right] = [x(frame, from), x(frame, to)]
      const isNarrow = right - left < text.length * 7
      // The label is placed beside the bars of its row if there is room.
      const end = x(frame, bars.at(-1)?.to ?? to)
      const isFarRight = end > WIDTH * 0.6 && left - text.length * 7 > LEFT
      const place =
        isNarrow && !isFarRight ? (end + text.length * 7 < WIDTH ? end : right) + 4 : isNarrow ? left - 4 : left + 4
      const anchor = isNarrow && isFarRight ? 'end' : 'start'
      return html`<rect
          class="${style}"
          x="${left}"
          y="${TOP + row * ROW + 3}"
          width="${Math.max(3, right - left)}"
          height="${ROW - 6}"
          rx="3"
          ><title>${title}</title></rect
        ><text class="${isNarrow ? 'tick' : 'onbar'}" x="${place}" y="${TOP + row * ROW + 14}" text-anchor="${anchor}"
          >${text}</text
        >`
    }),
  ])
  return chart(label, { ...frame, faults: [] }, height, undefined, content)
}
