import { html, htmlPage, type Markup, NOTHING } from '@hsmlab/html-report'
import { incidentLines } from '@hsmlab/scenario'
import { reportSections } from '@hsmlab/scenario/engine'
import { cellsOf, countsText, type IncidentRow, type IncidentTable, resultText, TABLE_HEAD } from './table.ts'

const STYLE_OF: Readonly<Record<ReturnType<typeof resultText>, string>> = {
  survived: 'held',
  failed: 'broken',
  allowed: 'warned',
  'not hit': 'unchecked',
  'not run': 'warned',
}

const anchorOf = ({ name, client }: IncidentRow): string => (client === undefined ? name : `${name}-${client}`)

const tableRow = (row: IncidentRow): Markup =>
  html`<tr>
    <td class="lead-cell"><a href="#${anchorOf(row)}">${row.title}</a></td>
    <td class="${STYLE_OF[resultText(row)]} result">${resultText(row)}</td>
    ${cellsOf(row)
      .slice(2)
      .map((text) => html`<td>${text}</td>`)}
  </tr>`

const section = (row: IncidentRow): Markup => {
  const { name, title, source, report } = row
  const outcome = resultText(row)
  const run =
    report === undefined
      ? NOTHING
      : html`<details>
          <summary>The run of the scenario ${name}</summary>
          ${reportSections(report)}
        </details>`
  return html`<h2 id="${anchorOf(row)}">${title}: <span class="${STYLE_OF[outcome]}">${outcome}</span></h2>
    <section class="card">
      ${incidentLines(row).map((line) => html`<p class="reason">${line}</p>`)}
      <p class="faint">Source: ${source}</p>
      ${run}
    </section>`
}

/** The table of incidents and the report of each run, as one HTML page that loads no other files. */
export const incidentsPage = (table: IncidentTable): string =>
  htmlPage(
    `hsmlab: ${countsText(table)}`,
    html`<header>
        <h1>CloudHSM incidents</h1>
        <p class="lead reason"><code>${table.command}</code><br />${table.deployment} ${countsText(table)}</p>
      </header>
      <section class="card">
        <table>
          <tr>
            ${TABLE_HEAD.map((name) => html`<th>${name}</th>`)}
          </tr>
          ${table.incidents.map(tableRow)}
        </table>
      </section>
      ${table.incidents.map(section)}`,
  )
