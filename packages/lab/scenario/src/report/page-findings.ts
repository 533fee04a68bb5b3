import { countText } from '@hsmlab/base'
import { html, type Markup, multiline, NOTHING, seconds, withBreaks } from '@hsmlab/html-report'
import { codeText, errorsText } from '../evaluate/format.ts'
import { type HistoryEntry, historyOf } from './history.ts'
import { fixLine } from './incident.ts'
import type { Report } from './report.ts'
import { recordingLines, whenText } from './text.ts'

const outputBlock = (output: ReadonlyArray<string> = []): Markup =>
  output.length === 0 ? NOTHING : html`<pre>${multiline(output.join('\n'))}</pre>`

/** The assertions, steps and promises that failed the run. */
export const brokenTable = ({ assertions, events, promises }: Report): Markup => {
  const rows: ReadonlyArray<Readonly<{ text: string; found: string; output?: ReadonlyArray<string> | undefined }>> = [
    ...events
      .filter(({ isUnexpected }) => isUnexpected === true)
      .map(({ at, text, output }) => ({ text: `unexpected result at ${seconds(at)}`, found: text, output })),
    ...assertions
      .filter(({ holds }) => !holds)
      .map((one) => (one.isUnchecked ? { ...one, text: `not checked: ${one.text}` } : one)),
    ...promises
      .filter(({ verdict }) => verdict === 'broken')
      .map((one) => ({ ...one, text: `${one.id}: ${one.text}` })),
  ]
  return html`<table>
    ${rows.map(
      ({ text, found, output }) =>
        html`<tr>
          <td class="broken">${text}</td>
          <td class="reason">${withBreaks(found)}${outputBlock(output)}</td>
        </tr>`,
    )}
  </table>`
}

export const failureTable = ({ failures }: Report): Markup =>
  html`<table>
    <tr>
      <th>Client</th>
      <th>Failures</th>
      <th>Result</th>
      <th>Cause</th>
    </tr>
    ${failures.map((failure) => {
      const { of, count, code, why, cause, fix } = failure
      const printed = why === undefined ? NOTHING : html`<code>${why}</code><br />`
      const caused = cause === undefined ? NOTHING : html`${cause}<br />`
      const advised = fix === undefined ? NOTHING : html`<b>${fixLine(fix)}</b><br />`
      return html`<tr>
        <td>${of}</td>
        <td data-label="Failures">${count}</td>
        <td class="result" data-label="Result">${codeText(code)}</td>
        <td class="reason">
          ${printed}${caused}${advised}<span class="faint">${whenText(failure)}</span>${outputBlock(failure.output)}
        </td>
      </tr>`
    })}
  </table>`

const entryRow = ({ at, kind, text, isBad }: HistoryEntry): Markup =>
  html`<tr>
    <td>${seconds(at)}</td>
    <td class="faint">${kind}</td>
    <td class="${isBad ? 'broken' : kind === 'fault' || kind === 'outage' ? 'fault' : ''}">
      ${kind.startsWith('output') ? html`<code>${text}</code>` : withBreaks(text)}
    </td>
  </tr>`

export const historyTable = (report: Report): Markup => {
  const { calls, output } = report
  const all = calls.byName.reduce((sum, each) => sum + each.calls, calls.unrecorded)
  const notes = [
    ...recordingLines(calls),
    ...(calls.listed.length < all
      ? [`Of ${countText(all, 'call')}, only the first ones that failed or were hit by a fault are listed.`]
      : []),
    ...(output.leftOut > 0 ? [`Left out: ${countText(output.leftOut, 'line')} of output.`] : []),
  ]
  return html`<div class="story" tabindex="0">
      <table>
        ${historyOf(report).map(entryRow)}
      </table>
    </div>
    ${notes.length === 0 ? NOTHING : html`<p class="faint">${notes.join(' ')}</p>`}`
}

const callRows = (title: string, rows: Report['calls']['byName']): Markup =>
  rows.length === 0
    ? NOTHING
    : html`<tr>
          <th>${title}</th>
          <th>Count</th>
          <th>Failed</th>
        </tr>
        ${rows.map(
          ({ name, calls, errors }) =>
            html`<tr>
              <td>${name}</td>
              <td data-label="Count">${calls}</td>
              <td class="broken">${errorsText(errors)}</td>
            </tr>`,
        )}`

/** A call that reaches no service is in no recording, so the table also has the counts of the clients. */
export const callTable = ({ clients, calls: { byName, unrecorded } }: Report): Markup =>
  html`<table>
      ${callRows('Counted by each client', clients)}${callRows('Recorded by hsmlab', byName)}
    </table>
    ${unrecorded === 0 ? NOTHING : html`<p class="faint">${countText(unrecorded, 'later call')} did not fit the recording.</p>`}`
