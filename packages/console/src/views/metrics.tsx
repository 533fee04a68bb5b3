import type { JSX } from 'preact'
import { METRICS } from '../commands.ts'
import { type Chart, CHARTS, type Lines, lines, measuredSince, type Point } from '../metrics.ts'
import { Curve } from '../parts/curve.tsx'
import { Head } from '../parts/head.tsx'
import { clock, span } from '../time-text.ts'
import { shownMicros } from '../time.ts'
import { holders } from '../holding-hsms.ts'

/** Lines of one chart. The others are in `hsmlab metrics`. */
const LINES_MAX = 8
/** A line without a newer point has ended. */
const FRESH_MICROS = 10_000_000
const SPAN_SECONDS = { least: 60, most: 600 } as const

const figureText = (value: number): string =>
  value.toLocaleString('en', { maximumFractionDigits: value >= 100 ? 0 : value >= 1 ? 1 : 3 })

/** `highest`: over the time that is shown. */
type Line = Readonly<{ name: string; points: ReadonlyArray<Point>; value: number; highest: number }>

/** The lines that go on at the moment that is shown: HSMs in the order of their ids, others with the highest first. */
const linesAt = ({ shows, isByHsm = false }: Chart, all: Lines, atMicros: number): ReadonlyArray<Line> =>
  [...all]
    .flatMap(([name, known]) => {
      const points = known.filter((point) => point.atMicros <= atMicros)
      const last = points.at(-1)
      const highest = Math.max(...points.map(({ value }) => value))
      const isIdle = shows === 'rate' && !isByHsm && highest === 0
      if (last === undefined || isIdle || (shows !== 'mean' && last.atMicros < atMicros - FRESH_MICROS)) return []
      return [{ name, points, value: last.value, highest }]
    })
    .sort((a, b) => (isByHsm ? 0 : b.highest - a.highest) || (a.name < b.name ? -1 : 1))

/** The HSM's zone says more to people than its id, and faults may hit either. */
const zoneOf = (hsmId: string): string => holders.value.find((each) => each.hsmId === hsmId)?.availabilityZone ?? ''

const Row = ({
  chart: { unit, isByHsm = false },
  line: { name, points, value, highest },
  top,
  seconds,
}: Readonly<{ chart: Chart; line: Line; top: number; seconds: number }>): JSX.Element => (
  <li>
    <span class={isByHsm ? 'm' : ''}>{name}</span>
    <Curve
      seconds={points.map(({ atMicros, value: calls }) => ({ atMicros, calls, failed: 0 }))}
      top={top}
      endMicros={shownMicros.value}
      where={isByHsm ? [name, zoneOf(name)] : []}
      label={`${name}: highest ${figureText(highest)}${unit}`}
      span={seconds}
    />
    <b class="figure">{`${figureText(value)}${unit}`}</b>
  </li>
)

const OneChart = ({ chart, all, seconds }: Readonly<{ chart: Chart; all: Lines; seconds: number }>): JSX.Element => {
  const found = linesAt(chart, all, shownMicros.value)
  const shown = found.slice(0, LINES_MAX)
  const top = Math.max(...shown.map(({ highest }) => highest))
  return (
    <section class="card chart" aria-label={chart.title}>
      <h2>{chart.title}</h2>
      <small class="m f">{chart.metric}</small>
      <ul>
        {shown.map((line) => (
          <Row key={line.name} chart={chart} line={line} top={top} seconds={seconds} />
        ))}
      </ul>
      {found.length === 0 && <p class="f">None.</p>}
      {found.length > shown.length && (
        <small class="f">{`${found.length - shown.length} more, with lower figures`}</small>
      )}
    </section>
  )
}

/** The metrics of the product, over the time that this page has seen. */
export const Metrics = (): JSX.Element => {
  const since = measuredSince.value
  const seen = since === undefined ? -1 : shownMicros.value - since
  const seconds = Math.min(SPAN_SECONDS.most, Math.max(SPAN_SECONDS.least, seen / 1e6))
  return (
    <>
      <Head title="Metrics" command={METRICS}>
        {since === undefined && 'Measuring …'}
        {since !== undefined &&
          (seen < 0
            ? `hsmlab keeps no figures of the past. This page has measured since ${clock(since)}.`
            : `The last ${span(seconds * 1e6)}, measured by this page since ${clock(since)}.`)}
      </Head>
      {seen >= 0 && (
        <div class="charts">
          {CHARTS.map((chart, i) => (
            <OneChart key={chart.title} chart={chart} all={lines.value[i] ?? new Map()} seconds={seconds} />
          ))}
        </div>
      )}
    </>
  )
}
