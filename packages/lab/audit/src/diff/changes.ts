import { type FieldValue, type Item, ITEM_KINDS } from './item.ts'
import { readPolicy, type StatementChange, statementChanges } from './policy-diff.ts'

/** `from` is missing if the field was added, and `to` if it was removed. A changed `password` has neither. */
export type FieldChange = Readonly<{ name: string; from?: FieldValue; to?: FieldValue }>

/** An added item lists all its fields with `to`, and a removed item with `from`. `statements` lists the changes to its policy. */
export type Change = Pick<Item, 'kind' | 'id' | 'within' | 'name'> &
  Readonly<{
    change: 'added' | 'removed' | 'changed'
    fields: ReadonlyArray<FieldChange>
    statements: ReadonlyArray<StatementChange>
  }>

const fieldChanges = (before: Item['fields'], after: Item['fields']): ReadonlyArray<FieldChange> =>
  Object.keys({ ...before, ...after }).flatMap((name) => {
    const [from, to] = [before[name], after[name]]
    if (from === to || JSON.stringify(from) === JSON.stringify(to)) return []
    return [{ name, ...(from !== undefined && { from }), ...(to !== undefined && { to }) }]
  })

/** Verifiers cannot be compared, because each HSM seals them under its own key. A backup keeps the time of the change. */
const hasNewPassword = ({ passwordTimes: known = [] }: Item, { passwordTimes = [] }: Item): boolean =>
  passwordTimes.some((time) => !known.includes(time))

const changeOf = (item: Item, before: Item | undefined, after: Item | undefined): ReadonlyArray<Change> => {
  const fields = [...fieldChanges(before?.fields ?? {}, after?.fields ?? {})]
  if (before !== undefined && after !== undefined && hasNewPassword(before, after)) fields.push({ name: 'password' })
  let statements: ReadonlyArray<StatementChange> = []
  if (before?.policy !== after?.policy) {
    const [from, to] = [readPolicy(before?.policy), readPolicy(after?.policy)]
    fields.push(...fieldChanges({ 'policy-version': from.version }, { 'policy-version': to.version }))
    statements = statementChanges(from, to)
  }
  if (fields.length + statements.length === 0) return []
  const { kind, id, within, name = '' } = item
  const change = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed'
  return [
    { change, kind, id, ...(within !== undefined && { within }), ...(name !== '' && { name }), fields, statements },
  ]
}

const identityOf = ({ kind, within = '', id }: Pick<Item, 'kind' | 'within' | 'id'>): string =>
  `${kind} ${within} ${id}`

const inOrder = (a: Change, b: Change): number =>
  ITEM_KINDS.indexOf(a.kind) - ITEM_KINDS.indexOf(b.kind) || (identityOf(a) < identityOf(b) ? -1 : 1)

/** The changes between two moments, in the order of `ITEM_KINDS`. */
export const changesBetween = (before: ReadonlyArray<Item>, after: ReadonlyArray<Item>): ReadonlyArray<Change> => {
  const left = new Map(before.map((item) => [identityOf(item), item]))
  const present = after.flatMap((item) => {
    const earlier = left.get(identityOf(item))
    left.delete(identityOf(item))
    return changeOf(item, earlier, item)
  })
  return [...present, ...[...left.values()].flatMap((item) => changeOf(item, item, undefined))].sort(inOrder)
}
