import type { Action, ActionTotal } from './action.ts'

type Sum = { readonly firstMicros: number; lastMicros: number; last: Action; count: number; isMinute: boolean }

/** Sums up identical uses, refusals, logins and counts of session keys. `actions` must be sorted oldest first. */
export const totalsOf = (actions: ReadonlyArray<Action>): ReadonlyArray<ActionTotal> => {
  const sums = new Map<string, Sum>()
  for (const action of actions) {
    const { kind, key, clusterId = '', by, through, what, detail, atMicros, lastMicros = atMicros } = action
    if (kind === 'change' || kind === 'export' || kind === 'read') continue
    // A login reaches every HSM, and any of them may record it first.
    const way = key === '' && clusterId !== '' ? '' : `${through}\0${action.script}`
    const alike = `${kind}\0${key}\0${clusterId}\0${by}\0${way}\0${what}\0${detail}`
    const sum = sums.get(alike) ?? { firstMicros: atMicros, lastMicros, last: action, count: 0, isMinute: false }
    sums.set(alike, sum)
    sum.last = action
    sum.lastMicros = Math.max(sum.lastMicros, lastMicros)
    sum.count += action.count
    sum.isMinute ||= action.isMinute === true
  }
  return [...sums.values()].map(({ last: { atMicros: _at, moreReferences: _more, ...last }, isMinute, ...sum }) => ({
    ...last,
    ...sum,
    ...(isMinute && { isMinute }),
  }))
}
