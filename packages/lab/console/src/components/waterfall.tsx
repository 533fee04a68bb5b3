import type { JSX } from 'preact'
import type { CallPlace, CallStep } from '@hsmlab/operator-api'

const PLACES: ReadonlyArray<Readonly<{ place: CallPlace; title: string }>> = [
  { place: 'program', title: 'Program' },
  { place: 'proxy', title: 'Client proxy' },
  { place: 'link', title: 'Link' },
  { place: 'hsm', title: 'HSM' },
]

export const titleOf = (place: CallPlace): string => PLACES.find((each) => each.place === place)?.title ?? place

const EXACT_BELOW = 10_000

/** Formats microseconds, without the fraction for long durations. */
export const microsText = (micros: number): string => {
  const digits = micros < EXACT_BELOW ? 1 : 0
  return micros.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits })
}

const TICKS = 5

/** Round values for the axis ticks: 0, 50, 100 … */
const ticksOf = (micros: number): ReadonlyArray<number> => {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, micros / TICKS)))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => micros / each <= TICKS) ?? power * 10
  return Array.from({ length: Math.floor(micros / step) + 1 }, (_, i) => i * step)
}

/** The smallest fraction of the width that fits a step's number, on a wide page and on a narrow page. */
const ROOM = { wide: 0.025, narrow: 0.09 } as const

const classOf = (step: CallStep, share: number): string =>
  [step.failure === undefined ? '' : 'lost', share < ROOM.narrow ? 'small' : ''].join(' ')

/** One row for each component, with its steps on a time axis. The table of steps is the text alternative. */
export const Waterfall = ({
  steps,
  micros,
}: Readonly<{ steps: ReadonlyArray<CallStep>; micros: number }>): JSX.Element => {
  const percent = (time: number): string => `${((100 * time) / Math.max(micros, 1)).toFixed(3)}%`
  const lanes = PLACES.filter(({ place }) => steps.some((step) => step.place === place))
  return (
    <div class="waterfall" aria-hidden="true">
      {lanes.map(({ place, title }) => {
        const own = steps.filter((step) => step.place === place)
        const sum = own.reduce((total, { fromMicros, toMicros }) => total + toMicros - fromMicros, 0)
        return (
          <div key={place} class="lane">
            <b>{title}</b>
            <span class="bars">
              {own.map((step) => {
                const { fromMicros, toMicros, text } = step
                const share = (toMicros - fromMicros) / Math.max(micros, 1)
                return (
                  <i
                    key={fromMicros}
                    class={classOf(step, share)}
                    title={text}
                    style={{ left: percent(fromMicros), width: percent(toMicros - fromMicros) }}
                  >
                    {share >= ROOM.wide && steps.indexOf(step) + 1}
                  </i>
                )
              })}
            </span>
            <span class="figure">{microsText(sum)} µs</span>
          </div>
        )
      })}
      <div class="lane">
        <span />
        <span class="axis">
          {ticksOf(micros).map((time) => (
            <small key={time} style={{ left: percent(time) }}>
              {time.toLocaleString('en')}
            </small>
          ))}
        </span>
        <span />
      </div>
    </div>
  )
}
