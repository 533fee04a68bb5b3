/** The maximum number of cached results. */
const REMEMBERED_MAX = 1000

/** Memoizes a pure function that is often called with the same arguments. */
export const remembered = <Answer>(compute: () => Answer, known: Map<string, Answer>, question: string): Answer => {
  const answer = known.get(question)
  if (answer !== undefined) return answer
  const computed = compute()
  if (known.size >= REMEMBERED_MAX) known.clear()
  known.set(question, computed)
  return computed
}
