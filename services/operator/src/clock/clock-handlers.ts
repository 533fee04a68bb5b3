import * as E from 'fp-ts/lib/Either.js'
import type { CallResult, ControlMethods, LocalHandlers, RegionTime, ServiceApis } from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import { type DueWorkHandle, forward, nextDateIn, nowIn, timesOf } from './forward.ts'

/** Concurrent commands would run scheduled work out of order. */
const BUSY = E.left({
  code: 'TimeIsMoving',
  message: "Another command moves the Region's time. Wait until it has ended.",
})

/** How long to wait for a client proxy or the controller, which may be paused. */
const TIMEOUT_MILLIS = 2000

type ClockDeps = Pick<ServiceApis, 'proxies' | 'controller'> &
  Readonly<{ clock: Clock; dueWork: ReadonlyArray<DueWorkHandle> }>

const keepingSessions = (owner: DueWorkHandle): DueWorkHandle => ({
  ...owner,
  forwardTo: (step) => owner.forwardTo({ ...step, keepSessions: true }),
})

/** Reads and advances the Region's time. */
export const clockHandlers = ({
  clock,
  dueWork,
  proxies,
  controller,
}: ClockDeps): Pick<LocalHandlers<ControlMethods>, 'clock' | 'clockForward'> => {
  let isMoving = false

  const timeNow = async (): CallResult<RegionTime> => {
    const times = await timesOf(dueWork)
    if (E.isLeft(times)) return times
    const nowMicros = nowIn(times.right)
    const nextDueMicros = nextDateIn(times.right, nowMicros)
    const aheadMicros = nowMicros - clock.wallMicros()
    return E.right({ nowMicros, aheadMicros, ...(nextDueMicros !== undefined && { nextDueMicros }) })
  }

  /** A cut writes the pending counts of key uses, so that no count spans the move. A proxy that fails here does not stop the move. */
  const closeCounts = (): Promise<unknown> =>
    Promise.all(proxies.map((proxy) => inTime(clock, TIMEOUT_MILLIS, proxy.logs({ cut: true }))))

  return {
    clock: timeNow,
    clockForward: async ({ millis, keepSessions }, { emit, onGone }) => {
      if (isMoving) return BUSY
      isMoving = true
      let isGone = false
      onGone(() => {
        isGone = true
      })
      try {
        // The metrics of HSMs keep their values throughout the skipped time, so they must be current.
        await Promise.all([closeCounts(), inTime(clock, TIMEOUT_MILLIS, controller.pollHsms())])
        const owners = keepSessions === true ? dueWork.map(keepingSessions) : dueWork
        const moved = await forward(clock, owners, millis * 1000, emit, () => !isGone)
        await closeCounts()
        if (E.isLeft(moved)) return moved
        const time = await timeNow()
        return E.isLeft(time) ? time : E.right({ isComplete: moved.right, ...time.right })
      } finally {
        isMoving = false
      }
    },
  }
}
