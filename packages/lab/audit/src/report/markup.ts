import { html, htmlPage, type Markup, NOTHING } from '@hsmlab/html-report'
import type { Table } from './action-tables.ts'

/** More rows slow down browsers and printers. The CSV file has every record. */
const ROWS_MAX = 2000

const REPORT_STYLE = `
td{overflow-wrap:break-word}td.short{white-space:nowrap}td.long{min-width:9em;max-width:26em;overflow-wrap:anywhere}
.verdict{font-size:17px}.verdict p{margin:4px 0}.verdict p+p{font-size:14px}.notice{border-left:3px solid var(--mid);padding-left:10px}
.high{color:var(--bad)}.medium{color:var(--mid)}.low{color:var(--faint)}.high,.medium,.low{font-weight:600;white-space:nowrap}
.rows>details>summary,.rows .head{display:grid;grid-template-columns:minmax(0,1fr) repeat(3,72px) 170px;gap:0 10px;padding:6px 0 6px 16px;
font-weight:400;font-variant-numeric:tabular-nums;position:relative}.rows :is(summary,.head)>span{white-space:nowrap;text-align:right}
.rows>details>summary>.wide{grid-column:1/-1}
.rows .head{color:var(--faint);font-size:13px;font-weight:600}.rows>details{border-top:1px solid var(--rule)}
.rows>details>summary::before{content:'▸';position:absolute;left:0;top:6px;color:var(--faint)}.rows>[open]>summary::before{content:'▾'}
.rows>details>summary::-webkit-details-marker{display:none}.rows>details>summary i{display:none;font-style:normal;color:var(--faint)}
.rows .inside{padding:0 0 12px 16px;font-size:13px}.inside p{margin:4px 0;overflow-wrap:anywhere}.inside h3{font-size:13px;margin:10px 0 0}
.inside section.card{border:0;padding:0}td details{max-width:17em}td details summary{font-weight:400;white-space:nowrap}
.unbroken,.rows summary b{display:inline-block;max-width:100%;overflow-wrap:anywhere;vertical-align:top}td a{color:inherit;text-decoration-color:var(--faint)}
h1 bdi{min-width:0}.finding{margin-bottom:10px}.finding h3{margin:0}.finding p{margin:2px 0}.finding header{margin-bottom:8px}
.subject{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,2fr);gap:0 14px;padding:4px 0;border-top:1px solid var(--rule);font-size:13px}.subject p{margin:0}
.chart{display:grid;grid-template-columns:8em minmax(0,1fr);gap:8px 10px;align-items:end;font-size:13px}
.chart svg{display:block;width:100%;height:44px;border-bottom:1px solid var(--rule)}.chart .axis{display:flex;justify-content:space-between;gap:10px;color:var(--faint)}
button{font:inherit;color:inherit;background:var(--card);border:1px solid var(--rule);border-radius:6px;padding:3px 10px;cursor:pointer}
@media screen and (max-width:700px){.rows .head{display:none}.rows>details>summary{grid-template-columns:repeat(3,1fr)}.rows>details>summary i{display:inline}
.rows>details>summary>:is(div,:last-child){grid-column:1/-1}
.rows :is(summary,.head)>span{white-space:normal;text-align:left}.subject{display:block}.chart .axis span+span{text-align:right}.chart{grid-template-columns:5.5em minmax(0,1fr)}}
@page{size:A4;margin:14mm;@bottom-right{content:'hsmlab, page ' counter(page) ' of ' counter(pages);font:7.5pt sans-serif;color:#444}}
@media print{:root{--bg:#fff;--card:#fff;--ink:#000;--faint:#444;--rule:#bbb}main{max-width:none;padding:0}body{font-size:9.5pt}
section.card{border:0;padding:0;overflow:visible;break-inside:auto}tr,summary,.chart,.subject,.finding header{break-inside:avoid}thead,.rows>header{display:table-header-group;break-inside:avoid}
.rows{display:table;table-layout:fixed;width:100%}.evidence{break-inside:avoid}
h2,h3,[open]>summary,.rows .head,.finding header{break-after:avoid}h2{margin-top:18px}.controls,main>details:not([open]){display:none}
.brand{margin-bottom:12px;padding-bottom:6px}a{color:inherit;text-decoration:none}.rows>details>summary::before{display:none}.finding{margin-bottom:16px}.finding h3{font-size:10pt}.subject{font-size:8pt}
.rows .inside,.inside th,.inside h3{font-size:7.5pt}
th,.rows .head{font-size:8.5pt}.rows>details>summary,.rows .head{grid-template-columns:minmax(0,1fr) repeat(3,60px) 138px;padding:4px 0}
td.short{white-space:normal}td.long{min-width:6em}pre{font-size:7.5pt}.figures{grid-template-columns:repeat(5,1fr)}}`

/** Isolates user input, so that its text direction does not affect the surrounding text. */
export const person = (text: string | undefined): Markup => (text === undefined ? NOTHING : html`<bdi>${text}</bdi>`)

/** A name that moves to the next line as a whole. Only the place in `NAME in CLUSTER` can move on its own. */
export const unbroken = (name: string): ReadonlyArray<Markup> =>
  name
    .split(/ (?=in cluster-\w+$)/)
    .map((part, index) => html`${index === 0 ? '' : ' '}<span class="unbroken">${person(part)}</span>`)

/** `count` is the total number of rows, if `rows` is truncated. */
export const table = (
  columns: ReadonlyArray<string>,
  rows: ReadonlyArray<Markup>,
  empty: string,
  count = rows.length,
  rest = 'The CSV file has all of them.',
): Markup => {
  if (count === 0) return html`<section class="card"><p class="faint">${empty}</p></section>`
  const left = count - rows.length
  const more = left > 0 ? html`<p class="faint">${left} more rows are left out here. ${rest}</p>` : NOTHING
  const head = columns.map((column) => html`<th>${column}</th>`)
  return html`<section class="card">
    <table>
      <thead>
        <tr>
          ${head}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>
    ${more}
  </section>`
}

/** Longer texts, such as ARNs, may break anywhere. */
const UNBROKEN_MAX = 22

const cell = (text: string, label: string): Markup =>
  text === ''
    ? html`<td></td>`
    : html`<td data-label="${label}" class="${text.length > UNBROKEN_MAX ? 'long' : 'short'}">${person(text)}</td>`

/** The first of several references, which expands to the others. */
const referenceCell = (text: string, label: string): Markup => {
  const [first = '', ...more] = text.split(' ')
  if (more.length === 0) return cell(text, label)
  return html`<td>
    <details>
      <summary>${first} +${more.length}</summary>
      ${more.join(' ')}
    </details>
  </td>`
}

/** A table of texts under its title. */
export const htmlTable = (
  { title, empty = 'nothing', columns, rows, rest }: Table,
  isNested = false,
  rowsMax = ROWS_MAX,
): Markup => {
  const cellOf = (text: string, column: number): Markup =>
    (columns[column] === 'Reference' ? referenceCell : cell)(text, columns[column] ?? '')
  const listed = rows.slice(0, rowsMax).map(
    (row) =>
      html`<tr>
        ${row.map(cellOf)}
      </tr>`,
  )
  const heading = isNested ? html`<h3>${title}</h3>` : html`<h2>${title}</h2>`
  return html`${heading}${table(columns, listed, `There is ${empty}.`, rows.length, rest)}`
}

export const notes = (texts: ReadonlyArray<string>): ReadonlyArray<Markup> =>
  texts.map((text) => html`<p>${person(text)}</p>`)

/** A self-contained page for a browser or a printer. */
export const pageOf = (title: string, body: Markup): string => htmlPage(`hsmlab: ${title}`, body, REPORT_STYLE)
