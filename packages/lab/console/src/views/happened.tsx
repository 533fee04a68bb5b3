import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { handleText } from '@hsmlab/domain'
import { clockJumps } from '../clock-jumps.ts'
import { EVENTS_MAX, lastEvents } from '../history/events.ts'
import { labelOf } from '../history/key-labels.ts'
import { disruptionLines } from '../disruption-lines.ts'
import { hrefOf } from '../route.ts'
import { date, dateAndClock, span } from '../time-text.ts'
import { moment } from '../time.ts'
import { type Mark, markOf, nameOf, sentence } from '../texts.ts'
import { Loaded } from '../components/loaded.tsx'
import { atRegionTime, regionClock, viewedRegionMicros } from '../region-time.ts'
import { fromHistory, timeMoves } from '../history/past.ts'

type Line = Readonly<{ atMicros: number; text: string; mark: Mark; key?: Readonly<{ id: string; name: string }> }>

const lines = computed<ReadonlyArray<Line>>(() => {
  const until = moment.value ?? Infinity
  const jumps = clockJumps(timeMoves.value).map(({ atMicros, byMicros, toMicros }): Line => ({
    atMicros,
    text: `Clock moved forward by ${span(byMicros)}, to ${dateAndClock(toMicros)}`,
    mark: 'other',
  }))
  return [
    ...(lastEvents.value ?? []).map(({ atMicros, what }) => ({
      atMicros,
      text: sentence(what, labelOf),
      mark: markOf(what),
      ...('handle' in what && {
        key: { id: handleText(what.handle), name: nameOf(labelOf(what.handle), what.handle) },
      }),
      ...('arn' in what && { key: { id: what.arn, name: what.name } }),
    })),
    ...[...disruptionLines.value, ...jumps].filter(({ atMicros }) => atMicros <= until),
  ]
    .sort((a, b) => b.atMicros - a.atMicros)
    .slice(0, EVENTS_MAX)
})

const viewedDate = computed(() => date(viewedRegionMicros.value))

/** An event of another day also shows its month and day. */
const timeText = (machineMicros: number): string => {
  const day = date(atRegionTime(machineMicros))
  return `${day === viewedDate.value ? '' : `${day.slice(5)} `}${regionClock(machineMicros)}`
}

/** The last events before the selected time. Each event links to its time and its key. */
export const Happened = (): JSX.Element => (
  <section>
    <h2>What happened</h2>
    <Loaded state={fromHistory(lastEvents.value)} name="the history">
      {() => lines.value.length === 0 && <p class="f">Nothing yet.</p>}
    </Loaded>
    <ul class="log">
      {lines.value.map(({ atMicros, text, mark, key }) => (
        <li key={`${atMicros} ${text}`}>
          <button type="button" onClick={() => (moment.value = atMicros + 1)}>
            <small class="f m">{timeText(atMicros)}</small>
            <i class={`mark ${mark}`} />
            <span>{text}</span>
          </button>
          {key !== undefined && (
            <a href={hrefOf('key', key.id)} aria-label={`History of ${key.name}`}>
              History
            </a>
          )}
        </li>
      ))}
    </ul>
  </section>
)
