import type { HistoryLine, HistoryTotal } from './history.ts'

/** Sums up identical uses and identical refusals. `lines` must be sorted oldest first. */
export const totalsOf = (lines: ReadonlyArray<HistoryLine>): ReadonlyArray<HistoryTotal> => {
  const totals = new Map<string, { readonly firstMicros: number; last: HistoryLine; count: number }>()
  for (const line of lines) {
    const { kind, key, by, through, what, detail } = line
    if (kind !== 'use' && kind !== 'refusal') continue
    const alike = `${key}\0${by}\0${through}\0${what}\0${detail}`
    const total = totals.get(alike)
    if (total === undefined) totals.set(alike, { firstMicros: line.atMicros, last: line, count: line.count })
    else Object.assign(total, { last: line, count: total.count + line.count })
  }
  return [...totals.values()].map(({ firstMicros, last: { atMicros: lastMicros, ...line }, count }) => ({
    ...line,
    count,
    firstMicros,
    lastMicros,
  }))
}
