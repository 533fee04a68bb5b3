import type { Action } from '../actions/action.ts'

/** The kinds by which views filter and count actions. An export is also a change. */
type CountedKind = Action['kind'] | 'all'

export const isOfKind = ({ kind }: Pick<Action, 'kind'>, wanted: string): boolean =>
  wanted === 'all' || kind === wanted || (wanted === 'change' && kind === 'export')

/** The total that the console, the reports and the commands show. One line can stand for several calls. */
export const countOf = (actions: ReadonlyArray<Pick<Action, 'kind' | 'count'>>, kind: CountedKind): number =>
  actions.reduce((sum, action) => sum + (isOfKind(action, kind) ? action.count : 0), 0)

/** The word before the operation of an action that did not succeed. */
export const outcomePrefix = ({ kind }: Pick<Action, 'kind'>): string => {
  if (kind === 'refusal') return 'refused: '
  return kind === 'failure' ? 'failed: ' : ''
}
