import { html } from '@hsmlab/html-report'
import { timeText } from '../format.ts'
import { periodText } from '../gap-notes.ts'
import type { KeyHistory } from '../key-history/history.ts'
import type { EvidenceSummary } from '../records/check-evidence.ts'
import { accessTable } from './access-table.ts'
import { actionTable, isChange, totalTable } from './action-tables.ts'
import { custodyTable } from './custody-table.ts'
import { dependantTable, keySummary, keyView, notesOf } from './key-history-tables.ts'
import { notes, pageOf, person, htmlTable } from './markup.ts'

/** The report on one key. `name` is the name that the user gave. */
export const keyPage = (history: KeyHistory, name: string, csvName: string, evidence: EvidenceSummary): string => {
  const keys = history.keys
    .map(keySummary)
    .map(([title, facts]) => html`<p><b>${person(title)}</b><br />${person(facts)}</p>`)
  const view = { ...keyView(history), allReferences: true }
  const madeAt = Date.now() * 1000 + (history.aheadMicros ?? 0)
  const body = html`<h1>The history of the key ${person(name)}</h1>
    <p class="lead">
      ${periodText(history)}. Created at ${timeText(madeAt)}. Every record is in
      <a href="${encodeURIComponent(csvName)}">${csvName}</a>. The operator can prove one with
      <code>hsmlab audit prove REFERENCE</code>, and all of them with <code>hsmlab audit key NAME --bundle FILE</code>.
    </p>
    <section class="card">
      ${keys}${notes(notesOf(history))}${evidence.state === 'intact' ? html`<p class="faint">${evidence.lines.join(' ')}</p>` : notes(evidence.lines)}
    </section>
    ${[
      ...[accessTable(history) ?? []].flat(),
      custodyTable(history),
      actionTable('Changes', history.lines.filter(isChange), view),
      ...[totalTable('session', history.totals, view)].filter(({ rows }) => rows.length > 0),
      totalTable('use', history.totals, view),
      totalTable('refusal', history.totals, view),
      ...[totalTable('failure', history.totals, view)].filter(({ rows }) => rows.length > 0),
      dependantTable(history, history.dependants),
    ].map((table) => htmlTable(table))}`
  return pageOf(`The history of the key ${name}`, body)
}
