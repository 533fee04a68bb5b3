import type { NamedAction } from '../actions/hsm-activity.ts'
import { clusterColumns, isChange, type View } from './action-tables.ts'

type Subject = Omit<NamedAction, 'atMicros'>

/** A person's changes concern keys, users and AWS resources, so a bare verb gets its object. */
const whatOf = ({ kind, key, what }: Subject): string => {
  if (!isChange({ kind }) || key === '' || !/^[a-z]+$/.test(what)) return what
  return what === 'granted' ? 'created a grant' : `${what} a key`
}

/** How the tables of one person's actions are laid out. A name can select several persons, such as the sessions of a role. */
export const userView = (
  actions: ReadonlyArray<NamedAction>,
  empty: string,
  users?: ReadonlyArray<string>,
): View<Subject> => ({
  empty,
  what: whatOf,
  hasOnePerson: actions.every(({ by }) => by === actions[0]?.by && (users?.includes(by) ?? true)),
  columns: [...clusterColumns(actions), ['Key', ({ keyNames }) => keyNames?.name ?? '']],
})
