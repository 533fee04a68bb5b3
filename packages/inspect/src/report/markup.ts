import { html, type Markup, NOTHING } from '../html/markup.ts'
import { STYLE } from '../html/style.ts'
import { visible } from './format.ts'
import type { Table } from './key-history-tables.ts'

/** More rows slow down browsers and printers. The CSV file has every record. */
const ROWS_MAX = 2000

const PRINT = `
@page{size:A4;margin:14mm}
@media print{:root{--bg:#fff;--card:#fff;--ink:#000;--faint:#444;--rule:#bbb}main{max-width:none;padding:0}body{font-size:9.5pt}
section.card{border:0;padding:0;overflow:visible;break-inside:auto}tr{break-inside:avoid}thead{display:table-header-group}h2{break-after:avoid}
pre{white-space:pre-wrap;overflow-wrap:anywhere;font-size:7.5pt}.figures{grid-template-columns:repeat(5,1fr)}}
td{overflow-wrap:break-word}td.time,td.user{white-space:nowrap}td.key{max-width:19em;overflow-wrap:anywhere}`

/** Isolates user input, so that its text direction does not affect the surrounding text. */
export const person = (text: string | undefined): Markup =>
  text === undefined ? NOTHING : html`<bdi>${visible(text)}</bdi>`

/** `count` is the total number of rows, if `rows` is truncated. */
export const table = (
  columns: ReadonlyArray<string>,
  rows: ReadonlyArray<Markup>,
  empty: string,
  count = rows.length,
): Markup => {
  if (count === 0) return html`<section class="card"><p class="faint">${empty}</p></section>`
  const left = count - ROWS_MAX
  const more =
    left > 0 ? html`<p class="faint">${left} more rows are left out here. The CSV file has all records.</p>` : NOTHING
  return html`<section class="card">
    <table>
      <thead>
        <tr>
          ${columns.map((column) => html`<th>${column}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.slice(0, ROWS_MAX)}
      </tbody>
    </table>
    ${more}
  </section>`
}

/** Longer texts, such as ARNs, may break anywhere. */
const UNBROKEN_MAX = 20

const cell = (text: string): Markup =>
  html`<td class="${text.length > UNBROKEN_MAX ? 'key' : 'user'}">${person(text)}</td>`

/** A table of texts under its title. */
export const htmlTable = ({ title, empty = 'nothing', columns, rows }: Table): Markup => {
  const listed = rows.slice(0, ROWS_MAX).map(
    (row) =>
      html`<tr>
        ${row.map(cell)}
      </tr>`,
  )
  return html`<h2>${title}</h2>
    ${table(columns, listed, `There is ${empty}.`, rows.length)}`
}

export const notes = (texts: ReadonlyArray<string>): ReadonlyArray<Markup> =>
  texts.map((text) => html`<p>${person(text)}</p>`)

/** A self-contained page for a browser or a printer. */
export const pageOf = (title: string, body: Markup): string => {
  const page = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <title>${title}</title>
        <style>
          ${{ markup: STYLE + PRINT }}
        </style>
      </head>
      <body>
        <main>${body}</main>
      </body>
    </html>`
  return `${page.markup.trimStart()}\n`
}
