import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import type { ControlMethods, LocalHandlers, RegionTime } from '@hsmlab/protocol/local'
import type { CallResult } from '../services.ts'
import { type DueWorkHandle, forward, nextDateIn, nowIn, timesOf } from './forward.ts'

/** Concurrent commands would run scheduled work out of order. */
const BUSY = E.left({
  code: 'TimeIsMoving',
  message: "Another command moves the Region's time. Wait until it has ended.",
})

type ClockDeps = Readonly<{ clock: Clock; dueWork: ReadonlyArray<DueWorkHandle> }>

/** Reads and advances the Region's time. */
export const clockHandlers = ({
  clock,
  dueWork,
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

  return {
    clock: timeNow,
    clockForward: async ({ millis }, { emit, onGone }) => {
      if (isMoving) return BUSY
      isMoving = true
      let isGone = false
      onGone(() => {
        isGone = true
      })
      try {
        const moved = await forward(clock, dueWork, millis * 1000, emit, () => !isGone)
        if (E.isLeft(moved)) return moved
        const time = await timeNow()
        return E.isLeft(time) ? time : E.right({ isComplete: moved.right, ...time.right })
      } finally {
        isMoving = false
      }
    },
  }
}
