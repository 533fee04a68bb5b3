import { countText } from '@hsmlab/base'
import type { Baseline } from '../trial/baseline.ts'

/** The start of an instance, and the comparison of its state. */
const OVERHEAD_MILLIS = 500
/** Many runs retry, or are followed by a second run. */
const FAULT_FACTOR = 1.5

/** For example `about 3 minutes`. */
export const roughTime = (millis: number): string =>
  millis < 45_000 ? 'less than a minute' : `about ${countText(Math.round(millis / 60_000), 'minute')}`

/** The milliseconds of one run with a fault, without hangs and stalls. A run of a suite has the start of the runner, and one of its `tests`. */
export const runMillisOf = ({ calls, millis }: Baseline, tests: number): number => {
  const ofTests = ((calls.at(-1)?.atMicros ?? 0) - (calls[0]?.atMicros ?? 0)) / 1000
  return OVERHEAD_MILLIS + FAULT_FACTOR * (tests === 0 ? millis : millis - ofTests + ofTests / tests)
}
