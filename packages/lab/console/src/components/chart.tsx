import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import UPlot from 'uplot'
import { clock, date } from '../time-text.ts'
import { timeTicks } from '../time-ticks.ts'

export type Line = Readonly<{ name: string; values: ReadonlyArray<number | null> }>
/** A time range, or a point in time if `to` is missing. `colour` is a CSS variable. */
export type Mark = Readonly<{ from: number; to?: number; colour: string; text: string }>

/** All times are seconds of Unix time. */
type ChartContent = Readonly<{
  times: ReadonlyArray<number>
  lines: ReadonlyArray<Line>
  unit: string
  marks: ReadonlyArray<Mark>
  /** The legend shows the values at this time while the cursor is outside the chart. */
  at: number
  threshold?: number
  /** Called with the time that was clicked. */
  pick?: (at: number) => void
  /** Converts microseconds to the Region's clock for labels, if `times` are on another clock. */
  toRegionTime?: (micros: number) => number
}>

const DAY_SECONDS = 86_400
const FONT = '11px system-ui, sans-serif'

const colourOf = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`)
const figureText = (value: number): string =>
  value.toLocaleString('en', Math.abs(value) >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 3 })

const drawMarks = (plot: UPlot, { marks, threshold }: ChartContent): void => {
  const { ctx, bbox } = plot
  const x = (at: number): number => plot.valToPos(at, 'x', true)
  const thin = 1.5 * devicePixelRatio
  ctx.save()
  ctx.beginPath()
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height)
  ctx.clip()
  for (const { from, to, colour } of marks) {
    ctx.fillStyle = colourOf(colour)
    ctx.globalAlpha = to === undefined ? 0.9 : 0.16
    ctx.fillRect(x(from), bbox.top, Math.max(thin, x(to ?? from) - x(from)), bbox.height)
  }
  ctx.globalAlpha = 1
  ctx.fillStyle = colourOf('bad')
  for (let left = 0; threshold !== undefined && left < bbox.width; left += 6 * thin)
    ctx.fillRect(bbox.left + left, plot.valToPos(threshold, 'y', true) - thin / 2, 4 * thin, thin)
  ctx.restore()
}

/** Rounded to milliseconds, because a tick that is a rounding error early would get the label of the minute before. */
const labelMicros = ({ toRegionTime }: ChartContent, at: number): number =>
  Math.round((toRegionTime?.(at * 1e6) ?? at * 1e6) / 1000) * 1000

const optionsOf = (
  drawn: () => ChartContent,
  { clientWidth: width, clientHeight: height }: HTMLElement,
  point: (index: number | undefined) => void,
): UPlot.Options => {
  const rule = { stroke: () => colourOf('rule'), width: 1 }
  const axis = { stroke: () => colourOf('faint'), font: FONT, grid: rule, ticks: { show: false } }
  const timeText = (at: number, step: number): string =>
    step >= DAY_SECONDS ? date(labelMicros(drawn(), at)) : clock(labelMicros(drawn(), at)).slice(0, step < 60 ? 8 : 5)
  const range = (_plot: UPlot, least: number | null, most: number | null): [number, number] => {
    const all = [0, least ?? 0, most ?? 0, drawn().threshold ?? 0]
    return [1.1 * Math.min(...all), 1.1 * Math.max(...all) || 1.1]
  }
  return {
    width,
    height,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, sync: { key: 'time' }, drag: { x: false, y: false }, points: { show: false } },
    scales: { y: { range } },
    axes: [
      {
        ...axis,
        size: 24,
        space: 75,
        splits: (_plot, _axis, from, to, step) => [...timeTicks(from, to, step, drawn().toRegionTime ?? Number)],
        values: (_plot, all, _axis, _space, step) => all.map((at) => timeText(at, step)),
      },
      { ...axis, size: 60, space: 28, values: (_plot, all) => all.map((value) => figureText(value) + drawn().unit) },
    ],
    series: [
      {},
      ...drawn().lines.map((_, i): UPlot.Series => {
        const stroke = (): string => colourOf(`line-${i}`)
        return { stroke, width: 1.5, points: { show: true, size: 3, width: 0, fill: stroke } }
      }),
    ],
    hooks: {
      drawAxes: [(plot) => drawMarks(plot, drawn())],
      setCursor: [({ cursor }) => point(cursor.idx ?? undefined)],
    },
  }
}

const Plot = (drawn: ChartContent): JSX.Element => {
  const { times, lines, unit, marks, at, threshold } = drawn
  const box = useRef<HTMLDivElement>(null)
  const plot = useRef<UPlot | undefined>(undefined)
  const newest = useRef(drawn)
  newest.current = drawn
  const [pointed, point] = useState<number | undefined>(undefined)
  const data = [times, ...lines.map(({ values }) => values)] as unknown as UPlot.AlignedData
  useEffect(() => {
    const { current: element } = box
    if (element === null) return undefined
    const created = new UPlot(
      optionsOf(() => newest.current, element, point),
      data,
      element,
    )
    created.over.addEventListener('click', ({ offsetX }) => newest.current.pick?.(created.posToVal(offsetX, 'x')))
    const sizes = new ResizeObserver(() =>
      created.setSize({ width: element.clientWidth, height: element.clientHeight }),
    )
    sizes.observe(element)
    // A canvas must be redrawn when the colour scheme changes.
    const scheme = matchMedia('(prefers-color-scheme: dark)')
    const redraw = (): void => created.redraw(false)
    scheme.addEventListener('change', redraw)
    plot.current = created
    return () => {
      scheme.removeEventListener('change', redraw)
      sizes.disconnect()
      created.destroy()
    }
  }, [lines.length])
  useEffect(() => plot.current?.setData(data), [lines, marks])
  const place = times.findLastIndex((time) => time <= at)
  // The newest periods may not have a sample yet.
  const ready = [place, place - 1, place - 2].find((i) => lines.some(({ values }) => typeof values[i] === 'number'))
  const index = pointed ?? ready ?? place
  const time = times[index]
  const next = times[index + 1] ?? Infinity
  const there = marks.filter(({ from, to = from, text }) => text !== '' && from < next && to >= (time ?? Infinity))
  return (
    <>
      <div class="plot" ref={box} aria-hidden="true" />
      <ul class="lines-legend">
        {lines.map(({ name, values }, i) => {
          const value = values[index]
          return (
            <li key={name}>
              <i style={{ background: `var(--line-${i})` }} /> {name}{' '}
              <b>{typeof value === 'number' ? figureText(value) + unit : '–'}</b>
            </li>
          )
        })}
        {threshold !== undefined && (
          <li>
            <i class="threshold" /> Threshold <b>{figureText(threshold) + unit}</b>
          </li>
        )}
      </ul>
      <small class="f cut">
        {pointed !== undefined &&
          time !== undefined &&
          [clock(labelMicros(drawn, time)), ...there.map(({ text }) => text)].join(', ')}
      </small>
    </>
  )
}

/** A line chart with a legend that shows the values, and a button that enlarges it. All charts on a page share one cursor. */
export const Chart = ({ title = 'Chart', ...drawn }: ChartContent & Readonly<{ title?: string }>): JSX.Element => {
  const dialog = useRef<HTMLDialogElement>(null)
  const [isLarge, setLarge] = useState(false)
  // A modal dialog takes the focus, closes on Escape, and then returns the focus to the button.
  useEffect(() => {
    if (isLarge) dialog.current?.showModal()
  }, [isLarge])
  return (
    <>
      <Plot {...drawn} />
      <button type="button" class="enlarge" aria-label={`Enlarge: ${title}`} onClick={() => setLarge(true)}>
        Enlarge
      </button>
      {isLarge && (
        <dialog ref={dialog} class="card chart" aria-label={title} onClose={() => setLarge(false)}>
          <div class="row">
            <h2>{title}</h2>
            <button type="button" onClick={() => dialog.current?.close()}>
              Close
            </button>
          </div>
          <Plot {...drawn} />
        </dialog>
      )}
    </>
  )
}
