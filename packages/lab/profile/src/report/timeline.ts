import {
  chart,
  type Frame,
  html,
  legend,
  line,
  linear,
  type Markup,
  NOTHING,
  seconds,
  stacks,
} from '@hsmlab/html-report'
import type { Interval } from '@hsmlab/operator-api'
import type { ProfileFigures, Profile } from '../rules/profile.ts'
import { sumOf } from '../rules/usage.ts'

const CALLS_HEIGHT = 200
const HELD_HEIGHT = 130

type Series = ReadonlyArray<readonly [member: keyof Interval, style: string, title: string]>

const KINDS: Series = [
  ['operations', 'c4', 'operations'],
  ['searches', 'c1', 'searches'],
  ['logins', 'c2', 'logins'],
  ['otherPkcs11', 'c6', 'other PKCS#11 calls'],
  ['aws', 'c0', 'AWS calls'],
  ['failed', 'c3', 'failed calls'],
]
const HELD: Series = [
  ['sessions', 'c7', 'open sessions'],
  ['sessionKeys', 'c5', 'session keys'],
]

/** Draws the calls over time, and below them what the programs held. Warnings that have a time are shaded. */
export const timelineCharts = ({ atMicros, micros, timeline, warnings }: Profile & ProfileFigures): Markup => {
  const { intervals, intervalMicros } = timeline
  const at = (time: number): number => (time - atMicros) / 1000
  const faults = warnings.flatMap(({ atMicros: time, evidence }) =>
    time === undefined ? [] : [{ text: evidence, from: at(time), to: at(time + intervalMicros) }],
  )
  const frame: Frame = { toMillis: micros / 1000, faults, areWarnings: true }
  const present = (series: Series): Series => series.filter(([member]) => intervals.some((each) => each[member] > 0))
  const [kinds, held] = [present(KINDS), present(HELD)]
  const legendOf = (series: Series): Markup => legend(series.map(([, style, title]) => [style, title]))

  const scale = linear(
    Math.max(2, ...intervals.map((each) => sumOf(kinds, ([member]) => each[member]))),
    CALLS_HEIGHT,
    String,
  )
  const buckets = intervals.map((each) => ({
    at: at(each.atMicros),
    parts: kinds.map(([member, style, title]) => ({ style, value: each[member], title: `${each[member]} ${title}` })),
  }))
  const heldScale = linear(
    Math.max(2, ...intervals.flatMap((each) => held.map(([member]) => each[member]))),
    HELD_HEIGHT,
    String,
  )
  const ofPkcs11 = intervals.filter((each) => sumOf(KINDS.slice(0, 4), ([member]) => each[member]) > 0)
  const lines = held.map(([member, style, title]) =>
    line(
      frame,
      heldScale,
      title,
      style,
      ofPkcs11.map((each) => ({ at: at(each.atMicros), value: each[member] })),
    ),
  )
  return html`<p class="faint">
      Each bar has the calls of ${seconds(intervalMicros / 1000)}.
      ${faults.length > 0 ? 'A shade marks the time of a warning.' : ''}
    </p>
    ${chart('Calls over time', frame, CALLS_HEIGHT, scale, stacks(frame, scale, intervalMicros / 1000, buckets))}
    ${legendOf(kinds)}
    ${held.length === 0 ? NOTHING : html`${chart('Sessions and session keys over time', frame, HELD_HEIGHT, heldScale, lines)}${legendOf(held)}`}`
}
