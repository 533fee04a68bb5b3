import { html, type Markup, NOTHING } from './markup.ts'
import { seconds } from './quantities.ts'

/** The time axis that all charts of a page share. `areWarnings`: the shaded periods are no faults. */
export type Frame = Readonly<{
  toMillis: number
  faults: ReadonlyArray<Readonly<{ text: string; from: number; to?: number | undefined }>>
  areWarnings?: true
}>

/** Heights are pixels. Horizontal positions are percentages, so that a chart fits any screen and its text keeps its size. */
const TOP = 10
const BOTTOM = 22
const TICKS = 8

const x = ({ toMillis }: Frame, at: number): number =>
  (100 * Math.min(Math.max(at, 0), toMillis)) / Math.max(1, toMillis)

const STEPS = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600]

/** The labelled seconds of the time axis. */
const timeTicks = ({ toMillis }: Frame): ReadonlyArray<number> => {
  const step = STEPS.find((each) => toMillis / 1000 / each <= TICKS) ?? 600 * Math.ceil(toMillis / 600_000 / TICKS)
  return Array.from({ length: Math.floor(toMillis / 1000 / step) + 1 }, (_, i) => Math.round(i * step * 100) / 100)
}

const timeGrid = (frame: Frame, top: number, bottom: number): ReadonlyArray<Markup> =>
  timeTicks(frame)
    .map((tick) => x(frame, tick * 1000))
    .map((at) => html`<line class="grid" x1="${at}%" x2="${at}%" y1="${top}" y2="${bottom}" />`)

/** A narrow screen hides the minor labels. */
const timeLabels = (frame: Frame, top: number): ReadonlyArray<Markup> =>
  timeTicks(frame).map((tick, i, all) => {
    const style = all.length > TICKS / 2 + 1 && i % 2 === 1 ? 'tick minor' : 'tick'
    return html`<text class="${style}" x="${x(frame, tick * 1000)}%" y="${top + 15}" text-anchor="middle"
      >${tick} s</text
    >`
  })

const shade = (frame: Frame, bottom: number): ReadonlyArray<Markup> =>
  frame.faults.map(({ text, from, to = frame.toMillis }) => {
    const width = Math.max(0.3, x(frame, to) - x(frame, from))
    return html`<rect
      class="shade ${frame.areWarnings === true ? 'warning' : ''}"
      x="${x(frame, from)}%"
      y="${TOP}"
      width="${width}%"
      height="${bottom - TOP}"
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
  const top = nice(Math.max(max, 1))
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
      html`<line class="grid" x1="0" x2="100%" y1="${at}" y2="${at}" /><text
          class="tick"
          x="-6"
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
  return html`<div class="plot">
    <svg height="${height}" role="img" aria-label="${label}">
      ${shade(frame, bottom)}${timeGrid(frame, TOP, bottom)}${timeLabels(frame, bottom)}${scale === undefined ? NOTHING : valueAxis(scale)}${content}
    </svg>
  </div>`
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
    const step = `${isOpen ? 'L' : 'M'}${x(frame, at).toFixed(2)} ${y(value).toFixed(1)}${isOpen ? '' : 'h.01'}`
    isOpen = true
    return step
  })
  return html`<svg viewBox="0 0 100 100" height="100" preserveAspectRatio="none">
    <path class="line ${style}" d="${steps.join('')}"><title>${name}</title></path>
  </svg>`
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
    const width = Math.max(0.2, 0.94 * (x(frame, at + bucketMillis) - x(frame, at)))
    return parts.flatMap(({ style, value, title }) => {
      if (value === 0) return []
      const [from, to] = [y(below), y(below + value)]
      below += value
      return [
        html`<rect class="${style}" x="${x(frame, at)}%" y="${to}" width="${width}%" height="${from - to}"
          ><title>${title} at ${seconds(at)}</title></rect
        >`,
      ]
    })
  })

const ROW = 20

type Row = Readonly<{
  name: string
  /** A text above the row, which can wrap. */
  caption?: string
  bars: ReadonlyArray<Readonly<{ from: number; to: number; style: string; title: string }>>
}>

const row = (frame: Frame, { name, caption, bars }: Row): Markup => {
  const rects = bars.map(({ from, to, style, title }) => {
    const width = Math.max(0.5, x(frame, to) - x(frame, from))
    return html`<rect class="${style}" x="${x(frame, from)}%" y="3" width="${width}%" height="${ROW - 6}" rx="3"
      ><title>${title}</title></rect
    >`
  })
  return html`${caption === undefined ? NOTHING : html`<p>${caption}</p>`}
    <svg height="${ROW}" role="img" aria-label="${name}">
      ${timeGrid(frame, 0, ROW)}
      <text class="tick" x="-6" y="14" text-anchor="end">${name}</text>
      ${rects}
    </svg>`
}

/** Draws one row for each item, with a bar for each of its periods. */
export const rows = (label: string, frame: Frame, all: ReadonlyArray<Row>): Markup =>
  html`<div class="plot" role="group" aria-label="${label}">
    ${all.map((each) => row(frame, each))}<svg height="${BOTTOM}" aria-hidden="true">${timeLabels(frame, 0)}</svg>
  </div>`
