import * as E from 'fp-ts/lib/Either.js'
import { groupedCountText } from '@hsmlab/base'
import { html, type Markup, NOTHING } from '@hsmlab/html-report'
import { timeText } from '../format.ts'
import { actionTable, clusterColumns, countedText, emptyText, timeNotes } from './action-tables.ts'
import { activityChart } from './activity-chart.ts'
import { countOf } from './counts.ts'
import { disruptionTable } from './disruption-table.ts'
import { findingDetails, findingsSection } from './findings-section.ts'
import { keyRows, personRows } from './folded-rows.ts'
import { howToCheck, logsTable, logsVerdict } from './logs-section.ts'
import { htmlTable, pageOf } from './markup.ts'
import type { AuditPeriod } from './period.ts'

/** The names of the CSV files beside the page. */
export type CsvNames = Readonly<Record<'actions' | 'holders' | 'records' | 'uses', string>>

const figure = (value: number, name: string): Markup =>
  html`<div><b>${value.toLocaleString('en')}</b><span>${name}${value === 1 ? '' : 's'}</span></div>`

const link = (name: string): Markup => html`<a href="${encodeURIComponent(name)}">${name}</a>`

const deviceTable = ({ activity }: AuditPeriod): Markup => {
  const actions = activity.actions.filter(({ hsmId }) => hsmId !== undefined)
  const empty = emptyText(activity, false).replace('nothing', 'no tampering, zeroization, degradation or replacement')
  return htmlTable(actionTable('Devices', actions, { empty, hasOnePerson: true, columns: clusterColumns(actions) }))
}

const SHORT_OUTAGES =
  'An outage of a few seconds can be missed. A fault that hsmlab has injected is listed in any case.'

const disruptionSection = (period: AuditPeriod): Markup => {
  const table = disruptionTable(period)
  return E.isRight(table)
    ? html`${htmlTable(table.right)}
        <p class="faint">${SHORT_OUTAGES}</p>`
    : html`<h2>Faults and outages</h2>
        <p class="notice">${table.left}</p>`
}

const sessionKeysText = (count: number): string =>
  count === 0
    ? ''
    : `The changes leave out ${groupedCountText(count, 'action')} on session keys, which each person's row counts.`

const failureNote = (count: number): Markup =>
  count === 0
    ? NOTHING
    : html`<p class="faint">
        ${groupedCountText(count, 'call')} failed in an outage. The refusals do not include them.
      </p>`

const TOGGLE =
  "const all = [...document.querySelectorAll('details:not(td *)')], open = all.some((each) => !each.open); for (const each of all) each.open = open"

/** The report on all keys and people. It begins with a summary. */
export const auditPage = (period: AuditPeriod, csv: CsvNames): string => {
  const { summary: activity, fromMicros, toMicros, madeAtMicros } = period
  const { actions } = activity
  const [from, to] = [timeText(fromMicros), timeText(toMicros - 1)]
  const [keys, people] = [keyRows(period), personRows(activity)]
  const figures = [
    figure(keys.count, 'key'),
    figure(people.count, 'person'),
    ...(['change', 'use', 'refusal'] as const).map((kind) => figure(countOf(actions, kind), kind)),
  ]
  const body = html`<h1>Audit report</h1>
    <p class="lead">From <b>${from}</b> to <b>${to}</b> (UTC). Created at ${timeText(madeAtMicros)}.</p>
    ${timeNotes(activity, actions).map((text) => html`<p class="notice">${text}</p>`)} ${logsVerdict(period)}
    <div class="figures">${figures}</div>
    ${failureNote(countOf(actions, 'failure'))}
    <h2>Findings</h2>
    ${findingsSection(period)}
    <h2>Activity</h2>
    ${activityChart(actions, fromMicros, toMicros)}
    <p class="faint">${countedText(activity)} ${sessionKeysText(countOf(actions, 'session'))}</p>
    ${disruptionSection(period)} ${deviceTable(period)}
    <h2>Keys</h2>
    <p class="controls">
      <button type="button" onclick="${TOGGLE}">Expand or fold all</button>
      <span class="faint">The page is printed as you see it.</span>
    </p>
    ${keys.markup}
    <h2>People</h2>
    ${people.markup} ${findingDetails(period)}
    <section class="evidence">
      <h2>Evidence</h2>
      <p>
        ${link(csv.actions)} has every action, ${link(csv.holders)} who could use each key, ${link(csv.records)} every
        record of the HSMs, and ${link(csv.uses)} the uses of keys and the calls to KMS. On request, the operator can
        prove any record by its reference (<code>hsmlab audit prove</code>).
      </p>
      ${logsTable(period)}
    </section>
    ${howToCheck(period)}`
  return pageOf(`Audit report, ${from} to ${to}`, body)
}
