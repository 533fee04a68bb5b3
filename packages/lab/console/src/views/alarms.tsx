import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import type { AlarmView } from '@hsmlab/operator-api'
import { listAlarms } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { Chart } from '../components/chart.tsx'
import { Head } from '../components/head.tsx'
import { pastRegionMicros, viewedRegionMicros } from '../region-time.ts'
import { hrefOf } from '../route.ts'
import { now } from '../time.ts'
import { useAnswer } from '../use-answer.ts'
import { Loaded } from '../components/loaded.tsx'
import { dateAndClock } from '../time-text.ts'
import { SearchList } from './search-list.tsx'

export const ALARM_COLOURS = { OK: 'good', ALARM: 'bad', INSUFFICIENT_DATA: 'mid' } as const

const LOOK_MICROS = 2_000_000
const CHANGES_MAX = 10
const HEADS = [{ text: 'Name' }, { text: 'State' }, { text: 'Defects' }, { text: 'Rule', isOptional: true }]

/** The alarm with its state at a Region time. `undefined` means now. */
const alarmAt = (alarm: AlarmView, atMicros: number | undefined): AlarmView => {
  const next = alarm.changes.find((change) => change.atMicros > (atMicros ?? Infinity))
  if (next === undefined) return alarm
  const changes = alarm.changes.slice(0, alarm.changes.indexOf(next))
  return { ...alarm, changes, state: next.from, reason: changes.at(-1)?.reason ?? '' }
}

const State = ({ state }: Pick<AlarmView, 'state'>): JSX.Element => (
  <span class={`dot ${ALARM_COLOURS[state]}`}>{state}</span>
)

const Watched = ({
  alarm: { arn, threshold, changes },
  call,
}: Readonly<{ alarm: AlarmView; call: Call }>): JSX.Element => {
  const at = Math.floor(viewedRegionMicros.value / 1e6)
  const { answer, state } = useAnswer(
    `${arn} ${pastRegionMicros.value}`,
    (until) => call('alarmChart', { arn, at }, undefined, until),
    Math.floor(viewedRegionMicros.value / LOOK_MICROS),
  )
  if (answer === undefined)
    return (
      <Loaded state={state} name="the metric">
        {() => undefined}
      </Loaded>
    )
  const { from, periodSeconds, values } = answer
  if (values.every((value) => value === null)) return <p class="f">{`No data in the last ${values.length} periods.`}</p>
  return (
    <div class="chart">
      <Chart
        times={values.map((_, i) => from + i * periodSeconds)}
        lines={[{ name: 'Watched value', values }]}
        unit=""
        marks={changes.map(({ atMicros, to }) => ({ from: atMicros / 1e6, colour: ALARM_COLOURS[to], text: to }))}
        at={at}
        threshold={threshold}
      />
    </div>
  )
}

const Pane = ({ alarm, call }: Readonly<{ alarm: AlarmView; call: Call }>): JSX.Element => (
  <section class="card pane" aria-label="Alarm">
    <div class="row wraps">
      <h2>{alarm.name}</h2>
      <State state={alarm.state} />
    </div>
    {alarm.description !== '' && <p>{alarm.description}</p>}
    <p class="m">{alarm.rule}</p>
    {alarm.flaws.map(({ message, cure }) => (
      <p key={message}>
        <b class="bad">{message}</b> {cure}
      </p>
    ))}
    <Watched alarm={alarm} call={call} />
    <p class="f">{alarm.reason}</p>
    <ul class="entries">
      {alarm.changes
        .slice(-CHANGES_MAX)
        .toReversed()
        .map(({ atMicros, to }) => (
          <li key={`${atMicros} ${to}`} class="row">
            <span class="m">{dateAndClock(atMicros)}</span>
            <State state={to} />
          </li>
        ))}
    </ul>
    <small class="f">{alarm.arn}</small>
  </section>
)

/** The CloudWatch alarms with their states, rules and configuration problems. */
export const Alarms = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const { answer, state } = useAnswer('', () => call('alarms', {}), Math.floor(now.value / LOOK_MICROS))
  const past = pastRegionMicros.value
  const rows = (answer?.alarms ?? [])
    .map((alarm) => alarmAt(alarm, past))
    .map((alarm) => ({ ...alarm, id: alarm.arn, text: `${alarm.name} ${alarm.state} ${alarm.rule}`.toLowerCase() }))
  const firing = rows.filter(({ state }) => state === 'ALARM')
  const defective = rows.filter(({ flaws: defects }) => defects.length > 0)
  const summary = `${groupedCountText(rows.length, 'alarm')}: ${firing.length} in ALARM, ${defective.length} with a defect.`
  return (
    <>
      <Head title="Alarms" command={listAlarms()}>
        {answer && summary}
        {past !== undefined && ' The list, rules and defects are those of now.'}
      </Head>
      {answer?.alarms.length === 0 && (
        <p class="notice">
          There is no alarm yet. Create one with CloudWatch's PutMetricAlarm, for example on the metric HsmUnhealthy of
          AWS/CloudHSM. Then break an HSM in <a href={hrefOf('region')}>Region</a>, and watch the alarm fire.
        </p>
      )}
      <SearchList
        items={rows}
        state={state}
        name="the alarms"
        heads={HEADS}
        hint="Name, state or metric"
        label="Alarms"
        kinds={[
          { value: 'all', text: 'All', count: rows.length },
          { value: 'firing', text: 'In ALARM', count: firing.length },
          { value: 'defective', text: 'With a defect', count: defective.length },
        ]}
        isOf={(row, kind) => (kind === 'firing' ? firing : defective).includes(row)}
        cells={(row, choose) => (
          <>
            <td class="wide">
              <button type="button" class="plain cut" onClick={choose}>
                {row.name}
              </button>
            </td>
            <td>
              <State state={row.state} />
            </td>
            <td>{row.flaws.length > 0 && <span class="no">{groupedCountText(row.flaws.length, 'defect')}</span>}</td>
            <td class="opt cut wide">{row.rule}</td>
          </>
        )}
        pane={(row) => <Pane alarm={row} call={call} />}
      />
    </>
  )
}
