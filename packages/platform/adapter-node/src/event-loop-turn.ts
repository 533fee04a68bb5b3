import { performance } from 'node:perf_hooks'

/** Resolves in the next turn of the event loop, after all pending microtasks have run. */
export const eventLoopTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve))

/**
 * Resolves after all pending microtasks have run, without a turn of the event loop. Timers, sockets and other threads are not polled, so it
 * takes a fifth of the time. A tick that a promise callback schedules runs after all microtasks, whereas a tick that other code schedules
 * runs before them.
 */
export const promisesSettled = (): Promise<void> =>
  new Promise((resolve) => void resolved.then(() => process.nextTick(resolve)))
const resolved = Promise.resolve()

const turnsSoFar = (): number => performance.nodeTiming.uvMetricsInfo.loopCount

/**
 * Returns a scheduler that runs its callback after a turn of the event loop, or in a microtask if the loop has turned since the last
 * callback. This keeps timers and sockets from starving, without delaying responses by needless turns.
 */
export const turnWhenStuck = (): ((run: () => void) => void) => {
  let turns = turnsSoFar()
  return (run) => {
    const runNow = (): void => {
      turns = turnsSoFar()
      run()
    }
    if (turnsSoFar() === turns) setImmediate(runNow)
    else void resolved.then(runNow)
  }
}
