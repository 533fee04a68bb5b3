/** The maximum number of cached results. */
const REMEMBERED_MAX = 1000

/** Memoizes a pure function that is often called with the same arguments. */
export const remembered = <Result>(compute: () => Result, cache: Map<string, Result>, key: string): Result => {
  const answer = cache.get(key)
  if (answer !== undefined) return answer
  const computed = compute()
  if (cache.size >= REMEMBERED_MAX) cache.clear()
  cache.set(key, computed)
  return computed
}
