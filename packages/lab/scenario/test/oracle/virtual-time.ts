import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'

export type VirtualClock = Readonly<{ now: () => number; sleep: (millis: number) => Promise<void> }>

type Timer = Readonly<{ due: number; fire: () => void }>

/**
 * Runs `work` while `setTimeout` of `node:timers/promises` waits in virtual time. Node's mock timers cannot jump to the next timer and let
 * promises settle in between. The replacement is global, so only serial tests may call this.
 */
export const inVirtualTime = async <A>(work: (clock: VirtualClock) => Promise<A>): Promise<A> => {
  const real = timers.setTimeout
  const queue: Timer[] = []
  let now = 0
  let isDone = false
  const sleep = (millis: number): Promise<void> =>
    new Promise((fire) => {
      const due = now + millis
      queue.splice(queue.findLastIndex((timer) => timer.due <= due) + 1, 0, { due, fire })
    })
  Object.assign(timers, { setTimeout: sleep })
  syncBuiltinESMExports()
  try {
    const result = work({ now: () => now, sleep })
    const finish = (): void => void (isDone = true)
    result.then(finish, finish)
    for (;;) {
      await timers.setImmediate()
      if (isDone) return await result
      const next = queue.shift()
      if (next === undefined) throw new Error('The work waits, but not for a timer.')
      now = next.due
      next.fire()
    }
  } finally {
    Object.assign(timers, { setTimeout: real })
    syncBuiltinESMExports()
  }
}
