import { countText } from '@hsmlab/base'
import {
  chart,
  type Frame,
  html,
  legend,
  line,
  linear,
  logarithmic,
  type Markup,
  NOTHING,
  rows,
  seconds,
  stacks,
} from '@hsmlab/html-report'
import { printedName } from '@hsmlab/operator-api'
import type { ClientReport, HsmReport, Report } from './report.ts'
import { periodText } from './text.ts'

const CALLS_HEIGHT = 130
const LATENCY_HEIGHT = 170
const HSM_HEIGHT = 150
const COLOURS = 8

/** The CSS class for the colour of the n-th series. */
const colour = (n: number): string => `c${n % COLOURS}`

/** Red comes first, and green, which means success, is left out. */
const ERROR_COLOURS = [3, 1, 5, 6, 0, 7]
const errorColour = (n: number): string => colour(ERROR_COLOURS[n % ERROR_COLOURS.length] ?? 0)

/** The time axis, from the start of the load to the last event. It shades the run's faults, and the outages that they do not explain. */
export const frameOf = ({ loadMillis, events, hsms, faults, outages = [] }: Report): Frame => ({
  toMillis: Math.max(loadMillis, ...events.map(({ at }) => at), ...hsms.map(({ series }) => series.at(-1)?.at ?? 0)),
  faults: [...faults, ...outages.filter(({ isOutside }) => isOutside)],
})

/** With more periods than this, those of one kind share a row. */
const SINGLE_ROWS_MAX = 12

/** `kindOf` names the row of a period, if there are many. */
const periodRows = <Period extends Report['faults'][number]>(
  label: string,
  noun: string,
  periods: ReadonlyArray<Period>,
  kindOf: (period: Period) => string,
  frame: Frame,
): Markup => {
  const captionOf = (period: Period): string => `${period.text}, ${periodText(period)}`
  const groups = new Map<string, Period[]>()
  for (const period of periods) {
    const key = periods.length > SINGLE_ROWS_MAX ? kindOf(period) : captionOf(period)
    groups.set(key, [...(groups.get(key) ?? []), period])
  }
  const all = [...groups].map(([caption, own], i) => ({
    name: `${noun} ${i + 1}`,
    caption: own.length > 1 ? `${caption} (${own.length} times)` : caption,
    bars: own.map((each) => ({
      from: each.from,
      to: each.to ?? frame.toMillis,
      style: 'fault',
      title: captionOf(each),
    })),
  }))
  return rows(label, frame, all)
}

export const faultChart = ({ faults }: Report, frame: Frame): Markup =>
  periodRows('Faults over time', 'fault', faults, ({ text }) => text.split(' ')[0] ?? '', frame)

export const outageChart = ({ outages = [] }: Report, frame: Frame): Markup => {
  const named = outages.map((each) => ({ ...each, text: each.isOutside ? `from outside: ${each.text}` : each.text }))
  const placeOf = ({ zones, services, isOutside }: (typeof outages)[number]): string =>
    `${isOutside ? 'from outside: ' : ''}${printedName([...zones, ...services][0] ?? 'other faults')}`
  return periodRows('Outages over time', 'outage', named, placeOf, frame)
}

/** Draws a row for each alarm that fired, with a bar for each period in ALARM. */
export const alarmChart = ({ events }: Report, frame: Frame): Markup => {
  const changes = events.flatMap(({ at, alarm }) => (alarm === undefined ? [] : [{ at, ...alarm }]))
  const fired = [...new Set(changes.filter(({ state }) => state === 'ALARM').map(({ name }) => name))]
  const all = fired.map((text, i) => {
    const own = changes.filter(({ name }) => name === text)
    const bars = own.flatMap(({ at: from, state }, n) => {
      const to = own[n + 1]?.at ?? frame.toMillis
      return state === 'ALARM'
        ? [{ from, to, style: 'bad', title: `${text} in ALARM, ${seconds(from)} to ${seconds(to)}` }]
        : []
    })
    return { name: `alarm ${i + 1}`, caption: text, bars }
  })
  const explained = html`<p class="legend">
    A bar is a time in ALARM. The axis has real time, without the jumps of the Region's time.
  </p>`
  return all.length === 0 ? NOTHING : html`${rows('Alarms over time', frame, all)}${explained}`
}

/** On a phone, the margin of a chart has room for this many of the widest letters. */
const short = (hsmId: string): string => hsmId.slice(0, 7)

type Look = HsmReport['series'][number]

const styleOf = ({ answers, state }: Look): string => (!answers ? 'bad' : state === 'ACTIVE' ? 'good' : 'middling')

/** One bar for each period in which the HSM's state did not change. */
const barsOf = ({ hsmId, availabilityZone, series }: HsmReport) => {
  const turns = series.filter((look, i) => i === 0 || styleOf(look) !== styleOf(series[i - 1] ?? look))
  return turns.map((look, i) => ({
    from: look.at,
    to: turns[i + 1]?.at ?? series.at(-1)?.at ?? look.at,
    style: styleOf(look),
    title: `${hsmId} in ${availabilityZone} from ${seconds(look.at)}: ${look.answers ? look.state : 'does not answer'}`,
  }))
}

/** Shows when each HSM answered, and when it was ACTIVE. */
export const stateChart = (hsms: ReadonlyArray<HsmReport>, frame: Frame): Markup =>
  rows(
    'HSMs over time',
    frame,
    hsms.map((hsm) => ({ name: short(hsm.hsmId), bars: barsOf(hsm) })),
  )

export const servedChart = (hsms: ReadonlyArray<HsmReport>, frame: Frame): Markup => {
  const max = Math.max(1, ...hsms.flatMap(({ series }) => series.map(({ served = 0 }) => served)))
  const scale = linear(max, HSM_HEIGHT, (value) => `${Math.round(value)}/s`)
  const lines = hsms.map(({ hsmId, series }, i) =>
    line(
      frame,
      scale,
      hsmId,
      colour(i),
      series.map(({ at, served }) => ({ at, value: served })),
    ),
  )
  const names = hsms.map(({ hsmId, availabilityZone }, i) => [colour(i), `${hsmId} (${availabilityZone})`] as const)
  return html`${legend(names)}${chart('Requests answered per second by each HSM', frame, HSM_HEIGHT, scale, lines)}`
}

/** Calls over time, by a client or to an HSM. */
type Calls = Pick<ClientReport, 'name' | 'series'>

const failedIn = ({ errors }: Calls['series'][number]): number =>
  Object.values(errors).reduce((sum, count) => sum + count, 0)

/** The calls that ended per second, with the failed ones on top. */
export const callsChart = ({ name, series }: Calls, bucketMillis: number, frame: Frame): Markup => {
  const perSecond = (count: number): number => (count * 1000) / bucketMillis
  const max = Math.max(1, ...series.map(({ calls, answered = calls }) => perSecond(answered)))
  const scale = linear(max, CALLS_HEIGHT, (value) => `${Math.round(value)}/s`)
  const bars = series.map((bucket) => {
    const failed = failedIn(bucket)
    const succeeded = (bucket.answered ?? bucket.calls) - failed
    return {
      at: bucket.at,
      parts: [
        { style: 'good', value: perSecond(succeeded), title: `${countText(succeeded, 'call')} succeeded` },
        { style: 'bad', value: perSecond(failed), title: `${countText(failed, 'call')} failed` },
      ],
    }
  })
  return chart(`Calls per second: ${name}`, frame, CALLS_HEIGHT, scale, stacks(frame, scale, bucketMillis, bars))
}

const millisText = (value: number): string => (value >= 1000 ? `${value / 1000} s` : `${value} ms`)

export const latencyChart = ({ name, series }: Calls, frame: Frame): Markup => {
  // A slow command leaves most buckets empty, and would have only dots.
  const measured = series.filter(({ max }) => max !== undefined)
  if (measured.length === 0) return NOTHING
  const values = measured.flatMap(({ p50 = 1, max = 1 }) => [p50, max])
  const scale = logarithmic(
    Math.min(...values, Math.max(...values) / 2),
    Math.max(10, ...values),
    LATENCY_HEIGHT,
    millisText,
  )
  const over = (what: 'p50' | 'p99' | 'max') => measured.map((bucket) => ({ at: bucket.at, value: bucket[what] }))
  const lines = [
    line(frame, scale, 'longest', 'c2', over('max')),
    line(frame, scale, 'P99', 'c1', over('p99')),
    line(frame, scale, 'P50', 'c0', over('p50')),
  ]
  const names = [
    ['c0', 'P50'],
    ['c1', 'P99'],
    ['c2', 'longest'],
  ] as const
  return html`${legend(names)}${chart(`Latency of calls: ${name}`, frame, LATENCY_HEIGHT, scale, lines)}`
}

/** The failed calls of all clients, by return code. */
export const errorChart = ({ clients, bucketMillis }: Report, frame: Frame): Markup => {
  const codes = [...new Set(clients.flatMap(({ errors }) => Object.keys(errors)))]
  const length = Math.max(0, ...clients.map(({ series }) => series.length))
  const buckets = Array.from({ length }, (_, i) => ({
    at: i * bucketMillis,
    parts: codes.map((code, n) => {
      const value = clients.reduce((sum, { series }) => sum + (series[i]?.errors[code] ?? 0), 0)
      return { style: errorColour(n), value, title: `${value} ${code}` }
    }),
  }))
  const max = Math.max(1, ...buckets.map(({ parts }) => parts.reduce((sum, { value }) => sum + value, 0)))
  const scale = linear(max, CALLS_HEIGHT, (value) => String(Math.round(value)))
  const names = codes.map((code, n) => [errorColour(n), code] as const)
  return html`${legend(names)}${chart('Failed calls by return code', frame, CALLS_HEIGHT, scale, stacks(frame, scale, bucketMillis, buckets))}`
}
