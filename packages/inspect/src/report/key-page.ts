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
import { notes, pageOf, person, wordsTable } from './markup.ts'

/** The report on one key. `name`: as it was asked for. `madeAt`: microseconds since 1970. */
export const keyPage = (story: KeyHistory, name: string, madeAt: number, csvName: string): string => {
  const keys = story.keys
    .map(keySummary)
    .map(([title, facts]) => html`<p><b>${person(title)}</b><br />${person(facts)}</p>`)
  const body = html`<h1>The story of the key ${person(name)}</h1>
    <p class="lead">
      ${periodText(story)}. Made at ${timeText(madeAt)}. Every record is in
      <a href="${encodeURIComponent(csvName)}">${csvName}</a>. <code>hsmlab audit prove REFERENCE</code> proves one, and
      <code>hsmlab audit key NAME --bundle FILE</code> all of them.
    </p>
    <section class="card">${keys}${notes(notesOf(story))}</section>
    ${[
      lineTable(story, 'Changes', changesOf(story)),
      totalTable(story, 'use'),
      totalTable(story, 'refusal'),
      dependantTable(story, story.dependants),
    ].map(wordsTable)}`
  return pageOf(`The story of the key ${visible(name)}`, body)
}
