import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import type { LocalHandlers, SuiteEvent, SuiteMethods } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'

/** A follower cannot hold up a reset for longer. */
const WAIT_MILLIS_MAX = 30_000

/** The instance's side of a search that follows a test suite. */
export interface SuiteFollower {
  readonly handlers: Pick<LocalHandlers<SuiteMethods>, 'followSuite' | 'continueSuite'>
  /** Sends an event to the follower, if there is one, and waits until it lets the suite continue. The calls must not overlap. */
  readonly announce: (event: SuiteEvent) => Promise<void>
  readonly isFollowed: () => boolean
  /** Releases the follower and the suite. */
  readonly close: () => void
}

type Follower = Readonly<{ emit: (event: SuiteEvent) => Promise<boolean>; end: () => void }>

export const suiteFollower = (): SuiteFollower => {
  let follower: Follower | undefined
  let proceed = (): void => undefined
  const close = (): void => {
    follower?.end()
    follower = undefined
    proceed()
  }
  return {
    close,
    isFollowed: () => follower !== undefined,
    announce: async (event) => {
      if (follower === undefined) return
      const continued = new Promise<true>((resolve) => (proceed = () => resolve(true)))
      void follower.emit(event)
      // A late follower would read a state that the suite has changed again. The end of its stream tells it so.
      if ((await inTime(systemClock, WAIT_MILLIS_MAX, continued)) === undefined) close()
    },
    handlers: {
      followSuite: (_params, { emit, onGone }) =>
        new Promise((resolve) => {
          close()
          const own = (follower = { emit, end: () => resolve(E.right({})) })
          onGone(() => void (follower === own && close()))
          void emit({ type: 'following' })
        }),
      continueSuite: async () => {
        proceed()
        return E.right({})
      },
    },
  }
}
