/** The number of edits between `a` and `b`. A swap of two neighbours is one edit, because it is a common typing error. */
const distance = ([...a]: string, [...b]: string): number => {
  let earlier: ReadonlyArray<number> = []
  let row = Array.from({ length: b.length + 1 }, (_, place) => place)
  for (const [i, letter] of a.entries()) {
    const next = [i + 1]
    for (const [j, other] of b.entries()) {
      const kept = (row[j] ?? 0) + (letter === other ? 0 : 1)
      const swapped = letter === b[j - 1] && other === a[i - 1] ? (earlier[j - 1] ?? 0) + 1 : Infinity
      next.push(Math.min(kept, swapped, (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1))
    }
    earlier = row
    row = next
  }
  return row[b.length] ?? 0
}

/** The candidate of which `word` is probably a misspelling, or `undefined` if none is close. */
export const closest = (
  word: string,
  candidates: ReadonlyArray<string>,
  distanceMax = Math.max(2, Math.floor(word.length / 3)),
): string | undefined => {
  const begun = candidates.filter((candidate) => candidate.startsWith(word))
  if (begun.length === 1) return begun[0]
  let best: string | undefined
  let least = distanceMax + 1
  for (const candidate of candidates) {
    const here = distance(word, candidate)
    if (here < least) [best, least] = [candidate, here]
  }
  return best
}
