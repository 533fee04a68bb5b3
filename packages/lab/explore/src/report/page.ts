import { countText } from '@hsmlab/base'
import { html, htmlPage, type Markup, multiline, NOTHING } from '@hsmlab/html-report'
import type { FailureMode } from '@hsmlab/scenario/engine'
import { callText } from '../plan/plan.ts'
import type { Report, ReportedFinding, Result } from './report.ts'
import {
  ALLOWED_TITLE,
  allowedLines,
  coverageText,
  debugCommand,
  NOT_REPEATED,
  POSSIBLE_TITLE,
  rankText,
  repeatCommand,
  verdictText,
} from './text.ts'

const COLUMNS: ReadonlyArray<readonly [FailureMode, string]> = [
  ['error', 'Error'],
  ['throttled', 'Throttled'],
  ['lost-answer', 'Response lost'],
  ['stall', 'Call hangs'],
  ['sessions', 'Sessions lost'],
  ['login', 'Login lost'],
  ['handles', 'Handles stale'],
  ['stale', 'Not visible yet'],
  ['persistent', 'Persistent'],
  ['unavailable', 'Unavailable'],
  ['crash', 'Crash'],
  ['race', 'Second copy'],
  ['expiry', 'Session expires'],
]

/** The first 100 calls always get a row. Later calls get a row only if a fault was tried on them. */
const ROWS_ALWAYS = 100

const resultMarkup = (result: Result | undefined): Markup => {
  if (result === undefined) return NOTHING
  const { outcome, finding } = result
  const text = outcome === 'not-reached' ? 'not hit' : outcome.replace('-', ' ')
  if (outcome === 'possible-loss') return html`<span class="warned">${text}</span>`
  if (outcome === 'survived' || outcome === 'failed-cleanly') return html`<span class="held">${text}</span>`
  if (['not-tried', 'not-reached', 'skipped'].includes(outcome)) return html`<span class="faint">${text}</span>`
  if (finding === undefined) return html`<span class="broken">${text}</span>`
  return html`<a class="broken" href="#finding-${finding}">${text} (${finding})</a>`
}

const findingCard = (finding: ReportedFinding, index: number): Markup => {
  const { id, sentence, cure, said, checkOutput, differences, repeats, output, calls } = finding
  const rows = calls.map(
    ({ name, nth, result = 'no answer', struck }) =>
      html`<tr class="${struck === true ? 'fault' : ''}">
        <td>${name} #${nth}</td>
        <td>${result}</td>
      </tr>`,
  )
  return html`<h3 id="finding-${index + 1}">${index + 1}. ${sentence}</h3>
    <section class="card">
      <p><b>Harm.</b> ${rankText(finding)} <code>${id}</code></p>
      ${
        differences.length === 0
          ? NOTHING
          : html`<ul>
              ${differences.map(({ text }) => html`<li>${text}</li>`)}
            </ul>`
      }
      ${
        checkOutput === undefined
          ? NOTHING
          : html`<p><b>Check.</b></p>
              <pre>${multiline(checkOutput.join('\n') || 'It printed nothing.')}</pre>`
      }
      ${said === undefined || checkOutput !== undefined ? NOTHING : html`<p><b>Output.</b> <code>${said}</code></p>`}
      ${cure === '' ? NOTHING : html`<p><b>Fix.</b> ${cure}</p>`}
      <p><b>Repeat.</b> <code>${repeatCommand(finding)}</code> ${repeats ? '' : NOT_REPEATED}</p>
      <p><b>Debug.</b> <code>${debugCommand(finding)}</code></p>
      <details>
        <summary>Calls and output of this run</summary>
        <table>
          ${rows}
        </table>
        <pre>${multiline(output.join('\n'))}</pre>
      </details>
    </section>`
}

const callTable = ({ calls }: Report): Markup => {
  const columns = COLUMNS.filter(([mode]) => calls.some(({ ways }) => mode in ways))
  const listed = calls.filter(
    ({ ways }, index) =>
      index < ROWS_ALWAYS ||
      Object.values(ways).some(({ outcome }) => outcome !== 'not-tried' && outcome !== 'skipped'),
  )
  const heading = ({ test }: (typeof calls)[number], index: number): Markup =>
    test === undefined || test === listed[index - 1]?.test
      ? NOTHING
      : html`<tr>
          <th colspan="${columns.length + 1}">${test}</th>
        </tr>`
  const rows = listed.map(
    (call, index) =>
      html`${heading(call, index)}
        <tr>
          <td class="lead-cell"><code>${callText(call)}</code></td>
          ${columns.map(([mode, title]) => html`<td class="cell" data-label="${title}">${resultMarkup(call.ways[mode])}</td>`)}
        </tr>`,
  )
  const hidden = calls.length - listed.length
  return html`<table>
      <tr>
        <th>Call</th>
        ${columns.map(([, title]) => html`<th class="cell">${title}</th>`)}
      </tr>
      ${rows}
    </table>
    <p class="faint">
      Where there is no result, the call cannot fail in that way.
      ${hidden === 0 ? '' : `No fault was tried on ${countText(hidden, 'further call')}.`}
    </p>`
}

const otherTable = ({ others }: Report): Markup =>
  html`<table>
    ${others.map(
      (each) =>
        html`<tr>
          <td>${each.faults}</td>
          <td class="cell">${resultMarkup(each)}</td>
        </tr>`,
    )}
  </table>`

const titledList = (title: string, lines: ReadonlyArray<string>): Markup =>
  lines.length === 0
    ? NOTHING
    : html`<p>${title}</p>
        <ul>
          ${lines.map((line) => html`<li>${line}</li>`)}
        </ul>`

/** Renders a self-contained HTML page with the findings and a table of calls and faults. */
export const reportPage = (report: Report): string => {
  const { verdict, command, findings, accepted, warnings, others, seed } = report
  const body = html`<h1>
      Faults of your program
      <span class="badge ${verdict === 'passed' ? 'passed' : 'failed'}">${verdictText(report)}</span>
    </h1>
    <p class="lead"><code>${command}</code><br /><span class="lines">${multiline(coverageText(report))}</span></p>
    ${findings.map(findingCard)} ${report.notes.map((note) => html`<p><b>Note.</b> ${note}</p>`)}
    ${warnings.map((warning) => html`<p><b>Warning.</b> <span class="lines">${multiline(warning)}</span></p>`)}
    ${titledList(POSSIBLE_TITLE, report.possibleLosses)} ${titledList(ALLOWED_TITLE, allowedLines(report))}
    ${accepted.map(({ id, sentence }) => html`<p class="faint">Accepted: <code>${id}</code> ${sentence}</p>`)}
    <h2>Calls by faults</h2>
    <section class="card">${callTable(report)}</section>
    <h2>Outages, pairs and mixes <span class="faint">seed ${seed}</span></h2>
    <section class="card">${others.length === 0 ? 'None.' : otherTable(report)}</section>`
  return htmlPage(`hsmlab chaos explore: ${verdictText(report)}`, body, '.lines{white-space:pre-wrap}')
}
