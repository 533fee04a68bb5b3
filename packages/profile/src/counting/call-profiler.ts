import * as E from 'fp-ts/lib/Either.js'
import { type Clock, LENIENT, type QuotaMeter, STRICT, type Strictness } from '@hsmlab/ports'
import { type EarlierRefusals, earlierRefusals, type ProfileApi } from '@hsmlab/protocol/local'
import { type CallCounter, callCounter } from './call-counter.ts'

/** Profiles the calls that one service receives. */
export interface CallProfiler {
  readonly api: ProfileApi
  /** `undefined` while no calls are to be counted. */
  readonly counter: () => CallCounter | undefined
  /** The service's strictness. It reports the use of leniencies and extensions to the running profile. */
  readonly strictness: (isStrict: boolean) => Strictness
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
  const observed: Strictness = {
    ...LENIENT,
    noteExtension,
    isChecked: isOn,
    refuses: (leniency) => {
      counter()?.countDifference(leniency)
      return false
    },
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
    strictness: (isStrict) => (isStrict ? { ...STRICT, noteExtension } : observed),
    quotaMeter: { isOn, count: (quota) => counter()?.countQuota(quota) },
    refusals: earlierRefusals(clock.wallMicros()),
  }
}
