import type { JSX } from 'preact'
import { faults } from '../live.ts'
import { measuringSince, type Second } from '../rates.ts'
import { namesAny } from '../faults-in-view.ts'
import { regionClock } from '../region-time.ts'

const WIDTH = 240
const HEIGHT = 100

/** The number of seconds that a curve shows. It grows with the time that this page has been measuring. */
const spanOf = (endMicros: number): number => {
  const measured = (endMicros - (measuringSince.value ?? endMicros)) / 1e6
  return [30, 60, 120].find((seconds) => measured <= seconds) ?? 240
}

/** Plots the calls per second before `endMicros`, on a scale up to `top`. Periods with a fault at `where` are tinted. */
export const Curve = ({
  seconds,
  top,
  endMicros,
  where,
  label,
}: Readonly<{
  seconds: ReadonlyArray<Second>
  top: number
  endMicros: number
  where: ReadonlyArray<string>
  label: string
}>): JSX.Element => {
  const span = spanOf(endMicros)
  const x = (micros: number): number =>
    Math.min(WIDTH, Math.max(0, WIDTH - ((endMicros - micros) / 1e6) * (WIDTH / span)))
  const y = (calls: number): number => HEIGHT - 1 - (calls / Math.max(top, 1)) * (HEIGHT - 2)
  const points = seconds
    .filter(({ atMicros }) => atMicros >= endMicros - span * 1e6)
    .map(({ atMicros, calls }) => `${x(atMicros).toFixed(1)},${y(calls).toFixed(1)}`)
  const visible = faults.value.filter(
    (each) =>
      namesAny(each, where) &&
      each.sinceMicros <= endMicros &&
      (each.endedMicros ?? endMicros) > endMicros - span * 1e6,
  )
  return (
    <div class="curve" role="img" aria-label={label}>
      <div class="up">
        <span>{`${top.toLocaleString('en')}/s`}</span>
        <span>0</span>
      </div>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none">
        {visible.map(({ id, sinceMicros, endedMicros }) => (
          <rect
            key={`${id} ${sinceMicros}`}
            x={x(sinceMicros)}
            width={Math.max(1, x(endedMicros ?? endMicros) - x(sinceMicros))}
            y="0"
            height={HEIGHT}
          />
        ))}
        <line x1="0" x2={WIDTH} y1="1" y2="1" stroke-dasharray="2 3" />
        <line x1="0" x2={WIDTH} y1={HEIGHT - 0.5} y2={HEIGHT - 0.5} />
        {points.length > 1 && <polyline points={points.join(' ')} />}
      </svg>
      <div class="along">
        <span>{regionClock(endMicros - span * 1e6)}</span>
        <span>{regionClock(endMicros)}</span>
      </div>
    </div>
  )
}
