import type { UVMetrics } from 'node:perf_hooks'

/** Resolves in the next turn of the event loop, when every promise that could be settled has been. */
export const eventLoopTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve))

/**
 * Resolves when every promise that could be settled has been, without a turn of the event loop: timers, sockets and
 * other threads stay unheard, and it takes a fifth of the time. A tick that is asked for by a promise's callback comes
 * after all of these; one that is asked for by any other code comes before them.
 */
export const promisesSettled = (): Promise<void> =>
  new Promise((resolve) => void resolved.then(() => process.nextTick(resolve)))
const resolved = Promise.resolve()

/** `undefined` in Node 21 and before 22.8, which do not count. */
const turnsSoFar = (): number | undefined => (performance.nodeTiming.uvMetricsInfo as UVMetrics | undefined)?.loopCount

/**
 * Makes a function that calls back after a turn of the event loop, or in a microtask if the loop has turned since the last
 * callback. No timer or socket starves then, and a needless turn would delay an answer.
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
