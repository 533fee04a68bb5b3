/** Runs work after all earlier work has settled, whether it succeeded or failed. */
type Mutex = <Result>(work: () => Promise<Result>) => Promise<Result>

export const mutex = (): Mutex => {
  let last: Promise<unknown> = Promise.resolve()
  return (work) => {
    const result = last.then(work)
    last = result.catch(() => undefined)
    return result
  }
}

/** Runs `work` in turn. Callers share a run only until it starts, so a result is never older than its call. */
export const coalesced = <Result>(work: () => Promise<Result>, inTurn: Mutex = mutex()): (() => Promise<Result>) => {
  let waiting: Promise<Result> | undefined
  return () =>
    (waiting ??= inTurn(() => {
      waiting = undefined
      return work()
    }))
}
