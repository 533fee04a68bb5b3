/**
 * The ticks of a time axis, in seconds of the machine's time. Each tick is a multiple of `step` on the Region's clock in the browser's
 * time zone, so that its label is exact however far the clock was moved.
 */
export const timeTicks = (
  from: number,
  to: number,
  step: number,
  toRegionTime: (micros: number) => number,
): ReadonlyArray<number> => {
  const aheadAt = (at: number): number => {
    const micros = Math.round(at * 1e6)
    const region = toRegionTime(micros)
    return (region - micros) / 1e6 - new Date(region / 1000).getTimezoneOffset() * 60
  }
  const ticks: number[] = []
  for (let at = from; at <= to;) {
    const ahead = aheadAt(at)
    const next = Math.max(at, Math.ceil((at + ahead) / step) * step - ahead)
    const isBeforeJump = aheadAt(next) === ahead
    if (isBeforeJump && next <= to) ticks.push(next)
    // Labels need room, also on both sides of a jump.
    at = isBeforeJump ? next + 0.9 * step : next
  }
  return ticks
}
