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
