import * as E from 'fp-ts/lib/Either.js'
import { type EarlierRefusals, earlierRefusals, type ProfileApi } from '@hsmlab/operator-api'
import { type Clock, type QuotaMeter, type StrictMode, type Strictness, strictnessOf } from '@hsmlab/ports'
import { type CallCounter, callCounter } from './call-counter.ts'

/** Profiles the calls that one service receives. */
export interface CallProfiler {
  readonly api: ProfileApi
  /** `undefined` while no calls are to be counted. */
  readonly counter: () => CallCounter | undefined
  /** The service's strictness. It reports the use of leniencies and extensions to the running profile. */
  readonly strictness: (mode: StrictMode) => Strictness
  readonly quotaMeter: QuotaMeter
  /** These are kept even if no profile runs, because `hsmlab run` reports them after every failure. */
  readonly refusals: EarlierRefusals
}

const LOST = E.left({
  code: 'ProfileLost',
  message: 'hsmlab or one of its services was restarted, and has lost its counts.',
})

/** `isPaused` is true while hsmlab makes calls of its own, as it does during a reset. Give it a clock without faults. */
export const callProfiler = (clock: Pick<Clock, 'wallMicros'>, isPaused = (): boolean => false): CallProfiler => {
  let running: CallCounter | undefined
  const counter = (): CallCounter | undefined => (running === undefined || isPaused() ? undefined : running)
  const isOn = (): boolean => counter() !== undefined
  const noteExtension: Strictness['noteExtension'] = (extension) => counter()?.countDifference(extension)
  const strictness = (mode: StrictMode): Strictness => {
    const { enforces, isChecked } = strictnessOf(mode)
    return {
      enforces,
      noteExtension,
      isChecked: () => isChecked() || isOn(),
      refuses: (leniency) => {
        if (enforces(leniency)) return true
        counter()?.countDifference(leniency)
        return false
      },
    }
  }
  return {
    api: {
      startProfile: async () => {
        running = callCounter(clock)
        return E.right({})
      },
      endProfile: async () => {
        const counts = running?.finish()
        running = undefined
        return counts === undefined ? LOST : E.right({ services: [counts] })
      },
    },
    counter,
    strictness,
    quotaMeter: { isOn, count: (quota) => counter()?.countQuota(quota) },
    refusals: earlierRefusals(clock.wallMicros()),
  }
}
