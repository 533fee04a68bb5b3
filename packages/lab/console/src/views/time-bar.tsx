import { computed, signal } from '@preact/signals'
import type { JSX } from 'preact'
import type { Ask } from '../history/ask.ts'
import { marks } from '../history/events.ts'
import { isReading, reading, timeMoves } from '../history/past.ts'
import { disruptionLines } from '../disruption-lines.ts'
import { connection, faults, outages, unobserved } from '../live.ts'
import { failureTimes } from '../rates.ts'
import { beginMicros, centre, isZoomed, range, zoom } from '../time-range.ts'
import { clock, date, dateAndClock, span, timeZone } from '../time-text.ts'
import { isFuture, isLive, moment, now, viewedMicros } from '../time.ts'
import type { Mark } from '../texts.ts'
import { atRegionTime, viewedRegionMicros } from '../region-time.ts'

const SPEEDS = [1, 10, 100, 1000] as const
const TICKS = 6
/** The possible intervals between two tick labels, in seconds. */
const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 10_800, 43_200, 86_400, 604_800]

const speed = signal<number>(100)
const isPlaying = signal(false)

const fractionOf = (micros: number): number => {
  const { from, to } = range.value
  return (micros - from) / Math.max(to - from, 1)
}

const percent = (part: number): string => `${(Math.min(1, Math.max(0, part)) * 100).toFixed(2)}%`

const AHEAD_AT_START = { aheadMicros: 0 }

/** The ticks are round times on the Region's clock, which has another offset after each jump. */
const ticks = computed(() => {
  const { from, to } = range.value
  const step = (STEPS.find((seconds) => (to - from) / 1e6 / seconds <= TICKS) ?? 2_419_200) * 1e6
  const hasDate = to - from > 1.7e11 || atRegionTime(to) - atRegionTime(from) - (to - from) > 1
  const textOf = (micros: number): string =>
    hasDate ? dateAndClock(micros).slice(5, step < 60e6 ? 19 : 16) : clock(micros)
  return [AHEAD_AT_START, ...timeMoves.value]
    .flatMap(({ aheadMicros }) => {
      const first = Math.ceil((from + aheadMicros) / step) * step
      return Array.from({ length: TICKS + 1 }, (_, i) => first + i * step)
        .filter((micros) => atRegionTime(micros - aheadMicros) === micros)
        .map((micros) => ({ at: micros - aheadMicros, text: textOf(micros) }))
    })
    .filter(({ at }, i, all) => {
      // Skip labels near the ends, where they would be cut off, and a label that a jump has put close to the next one.
      return Math.abs(fractionOf(at) - 0.5) < (hasDate ? 0.37 : 0.43) && (all[i + 1]?.at ?? Infinity) - at >= step
    })
})

const readPercent = computed(() => Math.floor((100 * reading.value.read) / Math.max(1, reading.value.total)))

const go = (micros: number | undefined): void => {
  const isPresent = micros === undefined || micros >= now.peek()
  moment.value = isPresent ? undefined : Math.round(Math.max(beginMicros.peek(), micros))
  if (isPresent) isPlaying.value = false
}

const FRAME_MILLIS = 100
setInterval(() => {
  if (isPlaying.peek()) go(viewedMicros.peek() + FRAME_MILLIS * 1000 * speed.peek())
}, FRAME_MILLIS)

const play = (): void => {
  if (!isPlaying.value && isLive.value) go(beginMicros.value)
  isPlaying.value = !isPlaying.value
}

const stepOnce = async (ask: Ask, isForward: boolean): Promise<void> => {
  const from = moment.value
  const atMicros = from ?? Infinity
  const logged = await ask({ kind: 'neighbour', atMicros, isForward })
  // The user has selected another time in the meantime.
  if (moment.value !== from) return
  // An event is selected as the time one microsecond after it.
  const others = disruptionLines.value
    .map((line) => line.atMicros)
    .filter((micros) => (isForward ? micros > atMicros : micros < atMicros - 1))
  const found = logged === undefined ? others : [logged, ...others]
  if (found.length === 0) go(isForward ? undefined : beginMicros.value)
  else moment.value = (isForward ? Math.min(...found) : Math.max(...found)) + 1
}

let stepping: Promise<void> = Promise.resolve()

/** Jumps to the next or previous event. Rapid clicks are processed in order. */
const step = (ask: Ask, isForward: boolean): void => {
  stepping = stepping.then(() => stepOnce(ask, isForward))
}

const Icon = ({ path }: Readonly<{ path: string }>): JSX.Element => (
  <svg viewBox="0 0 16 16" aria-hidden="true">
    <path d={path} />
  </svg>
)

/** The relation of the selected time to the present. */
const relation = computed(() => {
  if (isFuture.value) return 'in the future'
  if (connection.value !== 'live') return 'not live'
  return isLive.value ? 'live' : `${span(atRegionTime(now.value) - viewedRegionMicros.value)} ago`
})

const Controls = ({ ask }: Readonly<{ ask: Ask }>): JSX.Element => (
  <div class="controls">
    <button type="button" onClick={() => step(ask, false)} aria-label="Event before">
      <Icon path="M3 3h2v10H3zM13 3v10L6 8z" />
    </button>
    <button type="button" onClick={play} aria-label={isPlaying.value ? 'Pause' : 'Play'}>
      <Icon path={isPlaying.value ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4 2.5v11L13 8z'} />
    </button>
    <button type="button" onClick={() => step(ask, true)} disabled={isLive.value} aria-label="Event after">
      <Icon path="M11 3h2v10h-2zM3 3v10l7-5z" />
    </button>
    <span class="clock">
      {(timeMoves.value.length > 0 || isFuture.value) && (
        <span class="moved opt">{date(viewedRegionMicros.value)} </span>
      )}
      <b>{clock(viewedRegionMicros.value)}</b> <small class="f opt">{timeZone(viewedRegionMicros.value)}</small>{' '}
      <span class={isLive.value ? 'f opt' : 'moved opt'}>{relation.value}</span>
    </span>
    <button type="button" onClick={() => zoom('in')} aria-label="Zoom in">
      +
    </button>
    <button type="button" onClick={() => zoom('out')} disabled={!isZoomed.value} aria-label="Zoom out">
      −
    </button>
    {!isLive.value && (
      <select
        aria-label="Speed of the replay"
        title="Speed of the replay"
        value={speed}
        onChange={({ currentTarget }) => (speed.value = Number(currentTarget.value))}
      >
        {SPEEDS.map((times) => (
          <option key={times} value={times}>
            {times}x
          </option>
        ))}
      </select>
    )}
    {isReading.value && connection.value === 'live' && (
      <span class="f reading" role="progressbar" aria-label="Reading the past" aria-valuenow={readPercent.value}>
        {`reading the past: ${readPercent.value} %`}
      </span>
    )}
    <span class="legend">
      <span>
        <i class="mark fault" /> fault on purpose
      </span>
      <span>
        <i class="mark down" /> outage
      </span>
      <span>
        <i class="mark key" /> key created or deleted
      </span>
      <span>
        <i class="mark refused" /> refused or failed
      </span>
    </span>
    <button type="button" aria-pressed={relation.value === 'live'} onClick={() => go(undefined)}>
      Live
    </button>
  </div>
)

const STOPS = 10_000
/** The fraction of the bar by which each keyboard key moves the slider. */
const KEYS: Readonly<Record<string, number>> = {
  ArrowLeft: -0.01,
  ArrowDown: -0.01,
  ArrowRight: 0.01,
  ArrowUp: 0.01,
  PageDown: -0.1,
  PageUp: 0.1,
}

const moveByKey = (event: KeyboardEvent): void => {
  const part = KEYS[event.key]
  if (part === undefined) return
  event.preventDefault()
  isPlaying.value = false
  go(viewedMicros.value + part * (range.value.to - range.value.from))
}

/** Overlapping faults are drawn in two rows. */
const FaultBars = (): JSX.Element => {
  let firstRowEnd = -Infinity
  return (
    <>
      {faults.value
        .toSorted((a, b) => a.sinceMicros - b.sinceMicros)
        .map(({ id, text, sinceMicros, endedMicros }) => {
          const isSecond = sinceMicros < firstRowEnd
          if (!isSecond) firstRowEnd = endedMicros ?? Infinity
          const [begin, end] = [fractionOf(sinceMicros), fractionOf(endedMicros ?? now.value)]
          if (end < 0 || begin > 1) return undefined
          const width = percent(Math.min(1, end) - Math.max(0, begin))
          return (
            <span
              key={`${id} ${sinceMicros}`}
              class={`on-purpose cut ${isSecond ? 'second' : ''}`}
              style={{ left: percent(begin), width }}
            >
              {text}
            </span>
          )
        })}
    </>
  )
}

type Period = Readonly<{ fromMicros: number; toMicros?: number | undefined }>

/** Outages and unobserved periods lie behind the marks of the lane. */
const PeriodBars = ({ periods, kind }: Readonly<{ periods: ReadonlyArray<Period>; kind: string }>): JSX.Element => (
  <>
    {periods.map(({ fromMicros, toMicros = now.value }, index) => {
      const [begin, end] = [fractionOf(fromMicros), fractionOf(toMicros)]
      if (end <= 0 || begin > 1) return undefined
      const style = { left: percent(Math.max(0, begin)), width: percent(Math.min(1, end) - Math.max(0, begin)) }
      return <span key={index} class={`period ${kind}`} style={style} />
    })}
  </>
)

/** The events in the bar's range, merged to fit. */
const Marks = (): JSX.Element => (
  <>
    {Object.entries(marks.value.places).map(([mark, places]) =>
      places.map((place) => (
        <i key={`${mark} ${place}`} class={`mark ${mark as Mark}`} style={{ left: percent(place) }} />
      )),
    )}
  </>
)

/** Closer marks would overlap. */
const FAILURE_PLACES = 120

const FailureMarks = (): JSX.Element => {
  const fractions = failureTimes.value.map(fractionOf).filter((each) => each >= 0 && each <= 1)
  const places = new Set(fractions.map((each) => Math.round(each * FAILURE_PLACES) / FAILURE_PLACES))
  return (
    <>
      {[...places].map((place) => (
        <i key={place} class="mark refused" style={{ left: percent(place) }} />
      ))}
    </>
  )
}

/** The time bar. Its slider selects the time that all views show. */
export const TimeBar = ({ ask }: Readonly<{ ask: Ask }>): JSX.Element => {
  const { from, to } = range.value
  const at = viewedMicros.value
  return (
    <footer class={isLive.value ? '' : 'past'} aria-label="History">
      <Controls ask={ask} />
      <div class="track">
        <div class="marks" aria-hidden="true">
          <FaultBars />
          <span class="lane" />
          <PeriodBars periods={unobserved.value} kind="unobserved" />
          <PeriodBars periods={outages.value} kind="down" />
          <Marks />
          <FailureMarks />
          {!isLive.value && <span class="to-come" style={{ left: percent(fractionOf(at)) }} />}
          {ticks.value.map((tick) => (
            <span key={tick.at} class="tick" style={{ left: percent(fractionOf(tick.at)) }}>
              {tick.text}
            </span>
          ))}
        </div>
        <input
          type="range"
          min={0}
          max={STOPS}
          value={Math.round(fractionOf(at) * STOPS)}
          aria-label="Moment"
          aria-valuetext={isLive.value ? relation.value : dateAndClock(viewedRegionMicros.value)}
          onKeyDown={moveByKey}
          onChange={({ currentTarget: { valueAsNumber } }) => {
            // Releasing the slider at either end scrolls the bar.
            if (valueAsNumber === 0 || valueAsNumber === STOPS) centre()
          }}
          onInput={({ currentTarget }) => {
            isPlaying.value = false
            const chosen = Number(currentTarget.value)
            go(from + ((to - from) * chosen) / STOPS)
          }}
        />
      </div>
    </footer>
  )
}
