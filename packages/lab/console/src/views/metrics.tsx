import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import type { AlarmView, ChartMethods, ResultOf } from '@hsmlab/operator-api'
import { periodsBetween } from '../chart-periods.ts'
import { METRICS } from '../commands.ts'
import { clusterOfHsm } from '../history/past.ts'
import { holders } from '../holding-hsms.ts'
import { faults } from '../live.ts'
import type { Call } from '../operator/http-calls.ts'
import { Chart, type Line, type Mark } from '../components/chart.tsx'
import { Choice } from '../components/choice.tsx'
import { Head } from '../components/head.tsx'
import { Loaded } from '../components/loaded.tsx'
import { atMachineTime, atRegionTime } from '../region-time.ts'
import { selectedCluster } from '../selected-cluster.ts'
import { range, showSpan, spanMicros } from '../time-range.ts'
import { span } from '../time-text.ts'
import { moment, now, viewedMicros } from '../time.ts'
import { useAnswer } from '../use-answer.ts'
import { ALARM_COLOURS } from './alarms.tsx'

/** `name` is the metric that the operator samples. Each of the `statistics` is drawn as one line. */
type ChartSpec = Readonly<{ name: string; title: string; unit: string; statistics: ReadonlyArray<string> }>

const rate = (name: string, title: string): ChartSpec => ({ name, title, unit: '/s', statistics: ['Average'] })
const gauge = (name: string, title: string): ChartSpec => ({ name, title, unit: '', statistics: ['Maximum'] })

const CHARTS: ReadonlyArray<ChartSpec> = [
  rate('load', 'Load of each HSM'),
  { name: 'latency', title: 'Time until an HSM answers', unit: ' ms', statistics: ['p50', 'p90', 'p99'] },
  gauge('unhealthy', 'HsmUnhealthy'),
  rate('requests', 'Requests by operation'),
  gauge('sessions', 'Client sessions'),
  rate('failed', 'Requests that an HSM failed'),
  gauge('keys', 'Token keys'),
  gauge('lag', 'Records not yet replicated'),
  rate('refused', 'Refused calls of programs'),
  rate('awsCalls', 'AWS calls'),
  rate('awsErrors', 'Refused AWS calls'),
]
/** These charts have a line for each HSM. The others are sums over all clusters. */
const OF_HSMS: ReadonlySet<string> = new Set(['load', 'unhealthy', 'sessions', 'failed', 'keys', 'lag'])
const QUERIES = CHARTS.flatMap(({ name, statistics }) => statistics.map((statistic) => ({ name, statistic })))

const SPANS = [
  { value: 300e6, text: '5 min' },
  { value: 3600e6, text: '1 h' },
  { value: 86_400e6, text: '1 day' },
  { value: 0, text: 'All' },
]
const LOOK_MICROS = 2_000_000

type Results = ResultOf<ChartMethods['charts']>['results']

/** People recognize an HSM more easily by its zone than by its id. */
const withZone = (name: string): string => {
  const zone = holders.value.find(({ hsmId }) => hsmId === name)?.availabilityZone
  return zone === undefined ? name : `${zone} ${name}`
}

const queriesFor = (clusterId: string | undefined) => {
  const lines = [...clusterOfHsm.value].flatMap(([hsmId, cluster]) => (cluster === clusterId ? hsmId : []))
  return QUERIES.map((query) => (clusterId !== undefined && OF_HSMS.has(query.name) ? { ...query, lines } : query))
}

const linesOf = ({ name, statistics }: ChartSpec, results: Results): ReadonlyArray<Line> => {
  const first = QUERIES.findIndex((query) => query.name === name)
  return statistics
    .flatMap((statistic, i) =>
      (results[first + i]?.lines ?? []).map((line) => ({ ...line, name: withZone(line.name) || statistic })),
    )
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

const marksOf = (alarms: ReadonlyArray<AlarmView>): ReadonlyArray<Mark> => [
  ...faults.value.map(({ sinceMicros, endedMicros = now.value, text }) => ({
    from: sinceMicros / 1e6,
    to: endedMicros / 1e6,
    colour: 'purpose',
    text,
  })),
  ...alarms.flatMap(({ name, changes }) =>
    changes.map(({ atMicros, to }) => ({
      from: atMachineTime(atMicros) / 1e6,
      colour: ALARM_COLOURS[to],
      text: `${name}: ${to}`,
    })),
  ),
  ...(moment.value === undefined ? [] : [{ from: moment.value / 1e6, colour: 'ink', text: '' }]),
]

const pick = (at: number): void => {
  moment.value = Math.min(Math.round(at * 1e6), now.peek())
}

/** The instance's stored metrics for the range of the time bar. */
export const Metrics = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const { from, to } = range.value
  const clusterId = selectedCluster.value
  const { times, ...periods } = periodsBetween(from, to, atRegionTime)
  const { answer, state } = useAnswer(
    `${spanMicros.value} ${clusterId}`,
    async (until) => {
      const result = await call('charts', { queries: queriesFor(clusterId), ...periods }, undefined, until)
      return E.isLeft(result) ? result : E.right({ times, periodSeconds: periods.periodSeconds, ...result.right })
    },
    `${times[0]} ${Math.floor(now.value / Math.max(LOOK_MICROS, periods.periodSeconds * 1e5))}`,
  )
  const alarms = useAnswer('', () => call('alarms', {}), Math.floor(now.value / LOOK_MICROS))
  const marks = marksOf(alarms.answer?.alarms ?? [])
  return (
    <>
      <Head title="Metrics" command={METRICS}>
        {answer && `One point for ${span(answer.periodSeconds * 1e6)}. In a gap, nothing was measured.`}
      </Head>
      <div class="bar">
        <Choice
          options={SPANS}
          chosen={spanMicros.value ?? 0}
          choose={(micros) => showSpan(micros || undefined)}
          label="Time shown"
        />
        <small class="f marks-legend">
          <span class="purpose">Violet</span> is a fault. An alarm fires at a <span class="bad">red</span> line, and is
          OK again at a green one. A click goes to that moment.
        </small>
      </div>
      <Loaded state={state} name="the charts">
        {() => undefined}
      </Loaded>
      <div class="charts">
        {answer &&
          CHARTS.map((chart) => {
            const lines = linesOf(chart, answer.results)
            const omitted = answer.results[QUERIES.findIndex(({ name }) => name === chart.name)]?.omitted ?? 0
            return (
              <section key={chart.name} class="card chart" aria-label={chart.title}>
                <h2>
                  {chart.title}{' '}
                  {clusterId !== undefined && !OF_HSMS.has(chart.name) && <small class="f">all clusters</small>}
                </h2>
                {lines.length === 0 ? (
                  <p class="f">None in this time.</p>
                ) : (
                  <Chart
                    title={chart.title}
                    times={answer.times}
                    lines={lines}
                    unit={chart.unit}
                    marks={marks}
                    at={viewedMicros.value / 1e6}
                    pick={pick}
                    toRegionTime={atRegionTime}
                  />
                )}
                {omitted > 0 && <small class="f">{`${omitted} more, with lower figures`}</small>}
              </section>
            )
          })}
      </div>
    </>
  )
}
