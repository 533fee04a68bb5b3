import { html, type Markup, NOTHING } from '@hsmlab/html-report'
import { type Action, ALL_SESSION_KEYS, byTime } from '../actions/action.ts'
import type { Activity } from '../actions/activity.ts'
import { type NamedAction, namedAction } from '../actions/hsm-activity.ts'
import { personText } from '../actions/person.ts'
import { totalsOf } from '../actions/totals.ts'
import { knownTimeText } from '../format.ts'
import { describedKeys } from '../key-history/described.ts'
import type { KeyHistory } from '../key-history/history.ts'
import { accessTable } from './access-table.ts'
import { actionTable, clusterColumns, isChange, type Table, totalTable, type View } from './action-tables.ts'
import { countOf } from './counts.ts'
import { custodyTable } from './custody-table.ts'
import { isGone, keySummary, whatOf } from './key-history-tables.ts'
import { htmlTable, notes, person, unbroken } from './markup.ts'
import type { AuditPeriod } from './period.ts'
import { userView } from './user-view.ts'

/** The limits keep the page usable in a browser. The CSV file has every action. */
const ROWS_MAX = 1000
const DETAILS_MAX = 100
/** A longer name, such as that of a role's session, gets a line of its own. */
const NAME_COLUMN_MAX = 36

type Row = Readonly<{
  name: string
  kind: string
  facts: ReadonlyArray<string>
  /** The tables before those of the actions. */
  access?: ReadonlyArray<Table>
  actions: ReadonlyArray<NamedAction>
  view: View<Omit<NamedAction, 'atMicros'>>
}>

const nameCells = (name: string, kind: string): Markup => {
  const kindMarkup = html`<span class="faint">${unbroken(kind)}</span>`
  if (name.length <= NAME_COLUMN_MAX) return html`<div><b>${person(name)}</b> ${kindMarkup}</div>`
  const parts = name.split(/(?<=\/)/).map((part) => html`<span class="unbroken">${person(part)}</span>`)
  return html`<div class="wide"><b>${parts}</b></div>
    <div>${kindMarkup}</div>`
}

const foldedRow = ({ name, kind, facts, access = [], actions, view: own }: Row): Markup => {
  const [view, totals] = [{ ...own, allReferences: true }, totalsOf(actions)]
  const tables = [
    ...access,
    actionTable('Changes', actions.filter(isChange), view),
    ...(['session', 'use', 'refusal', 'failure', 'login'] as const).map((each) => totalTable(each, totals, view)),
  ].filter(({ rows }) => rows.length > 0)
  const counts = (['change', 'use', 'refusal'] as const).map((each) => {
    const count = countOf(actions, each)
    return html`<span class="${each === 'refusal' && count > 0 ? 'broken' : ''}"
      >${count.toLocaleString('en')}<i> ${each}${count === 1 ? '' : 's'}</i></span
    >`
  })
  const last = actions.reduce<Action | undefined>(
    (a, b) => ((a?.lastMicros ?? a?.atMicros ?? 0) > (b.lastMicros ?? b.atMicros) ? a : b),
    undefined,
  )
  const lastText = last === undefined ? '-' : knownTimeText(last.lastMicros ?? last.atMicros, last.isMinute)
  return html`<details>
    <summary>
      ${nameCells(name, kind)}${counts}<span><i>last </i>${lastText}</span>
    </summary>
    <div class="inside">${notes(facts)}${tables.map((table) => htmlTable(table, true, DETAILS_MAX))}</div>
  </details>`
}

const foldedRows = (title: string, rows: ReadonlyArray<() => Row>, empty: string): Markup => {
  if (rows.length === 0) return html`<section class="card"><p class="faint">${empty}</p></section>`
  const left = rows.length - ROWS_MAX
  const head = ['Changes', 'Uses', 'Refusals', 'Last action'].map((text) => html`<span>${text}</span>`)
  return html`<section class="card rows">
    <header>
      <div class="head">
        <div>${title}</div>
        ${head}
      </div>
    </header>
    ${rows.slice(0, ROWS_MAX).map((row) => foldedRow(row()))}
    ${left > 0 ? html`<p class="faint">${left} more rows are left out here. The CSV file has all their actions.</p>` : NOTHING}
  </section>`
}

const groupedBy = (
  activity: Activity,
  actions: ReadonlyArray<Action>,
  nameOf: (action: NamedAction) => string | undefined,
): ReadonlyMap<string, ReadonlyArray<NamedAction>> => {
  const groups = new Map<string, NamedAction[]>()
  for (const action of actions.map((each) => namedAction(activity, each))) {
    const name = nameOf(action)
    if (name !== undefined && groups.get(name)?.push(action) === undefined) groups.set(name, [action])
  }
  return groups
}

const kindText = (keys: KeyHistory['keys']): string => {
  const [first] = keys
  if (first === undefined) return ''
  const state = isGone({ keys }) ? ', deleted' : ''
  if (first.kind === 'kms')
    return `KMS key${keys.length > 1 ? ' in the HSMs' : ''}, ${first.state === 'Deleted' ? 'deleted' : first.state}`
  const isPair = keys.some(({ name }) => name !== first.name)
  return `${isPair ? first.algorithm.replace('private key', 'key pair') : first.algorithm} of ${first.owner}${state}`
}

/** One row for each key with an action in the period, in the order of their first actions. */
export const keyRows = (period: AuditPeriod): Readonly<{ count: number; markup: Markup }> => {
  const { summary: activity, custodyOf, holders } = period
  const wholes = new Map(activity.keys.map((key) => [key.id, key]))
  const rows = [
    ...groupedBy(activity, [...activity.actions, ...activity.secondLines].sort(byTime), ({ keyNames }) => keyNames?.id),
  ].map(([id, own]) => (): Row => {
    const whole = id === ALL_SESSION_KEYS ? undefined : wholes.get(id)
    const actions = whole === undefined ? own : [...own, ...holders.accountLines(whole)].sort(byTime)
    const keys = whole === undefined ? [] : describedKeys(activity.index, whole, actions)
    const facts = keys.map((key) => keySummary(key).join(': '))
    const view = { empty: '', what: whatOf(keys), columns: clusterColumns(actions) }
    const inPeriod = whole?.hsm.length ? accessTable({ keys, access: holders.ofKey(whole) }) : undefined
    const access = [
      ...(inPeriod === undefined ? [] : [{ ...inPeriod, rest: 'To list all: hsmlab audit key NAME --all' }]),
      ...(whole === undefined ? [] : [custodyTable({ keys, custody: custodyOf(whole) })]),
    ]
    return { name: whole?.name ?? id, kind: kindText(keys), facts, access, actions, view }
  })
  return {
    count: rows.length,
    markup: foldedRows('Key and its current properties', rows, 'No record of this period names a key.'),
  }
}

const personKind = ({ index }: Activity, by: string, actions: ReadonlyArray<Action>): string => {
  if (by === '') return 'hsmlab itself, or nobody was logged in'
  const clusters = new Set(actions.flatMap(({ clusterId }) => clusterId ?? []))
  if (clusters.size > 0)
    return new Set([...index.clusterOf.values()].filter((id) => clusters.has(id) || !index.removedClones.has(id)))
      .size > 1
      ? `HSM user in ${[...clusters].join(', ')}`
      : 'HSM user'
  return by.startsWith('arn:') ? 'AWS principal' : 'AWS service'
}

/** One row for each HSM user and AWS principal with an action in the period. */
export const personRows = (activity: Activity): Readonly<{ count: number; markup: Markup }> => {
  const groups = [...groupedBy(activity, activity.actions, ({ by }) => by)].sort(
    ([a], [b]) => Number(a === '') - Number(b === '') || a.localeCompare(b, 'en'),
  )
  const rows = groups.map(([by, actions]) => (): Row => ({
    name: by === '' ? 'automatic' : personText(by),
    kind: personKind(activity, by, actions),
    facts: [],
    actions,
    view: userView(actions, ''),
  }))
  const count = groups.filter(([by]) => by !== '').length
  return { count, markup: foldedRows('Who', rows, 'No record of this period names a person.') }
}
