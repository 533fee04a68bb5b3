/** Returns a function that computes `derive(source())`, and reuses the result until `source` returns another object. */
export const derived = <Source, Result>(source: () => Source, derive: (source: Source) => Result): (() => Result) => {
  let last: Readonly<{ source: Source; result: Result }> | undefined
  return () => {
    const now = source()
    if (last === undefined || last.source !== now) last = { source: now, result: derive(now) }
    return last.result
  }
}
