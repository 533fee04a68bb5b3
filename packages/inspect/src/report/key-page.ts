import { html } from '../html/markup.ts'
import type { KeyHistory } from '../key-history/history.ts'
import { timeText, visible } from './format.ts'
import {
  changesOf,
  dependantTable,
  keySummary,
  lineTable,
  notesOf,
  periodText,
  totalTable,
} from './key-history-tables.ts'
import { notes, pageOf, person, htmlTable } from './markup.ts'

/** The report on one key. `name` is the name that the user gave. `madeAt` is in microseconds since 1970. */
export const keyPage = (history: KeyHistory, name: string, madeAt: number, csvName: string): string => {
  const keys = history.keys
    .map(keySummary)
    .map(([title, facts]) => html`<p><b>${person(title)}</b><br />${person(facts)}</p>`)
  const body = html`<h1>The history of the key ${person(name)}</h1>
    <p class="lead">
      ${periodText(history)}. Created at ${timeText(madeAt)}. Every record is in
      <a href="${encodeURIComponent(csvName)}">${csvName}</a>. <code>hsmlab audit prove REFERENCE</code> proves one, and
      <code>hsmlab audit key NAME --bundle FILE</code> all of them.
    </p>
    <section class="card">${keys}${notes(notesOf(history))}</section>
    ${[
      lineTable(history, 'Changes', changesOf(history)),
      totalTable(history, 'use'),
      totalTable(history, 'refusal'),
      dependantTable(history, history.dependants),
    ].map(htmlTable)}`
  return pageOf(`The history of the key ${visible(name)}`, body)
}
