import { countText } from '@hsmlab/base'
import { type Frame, html, htmlPage, type Markup, multiline, NOTHING, seconds, withBreaks } from '@hsmlab/html-report'
import { clientName, percent, unitOf } from '../evaluate/format.ts'
import {
  alarmChart,
  callsChart,
  errorChart,
  faultChart,
  frameOf,
  latencyChart,
  outageChart,
  servedChart,
  stateChart,
} from './charts.ts'
import { brokenTable, callTable, failureTable, historyTable } from './page-findings.ts'
import { incidentLines } from './incident.ts'
import type { ClientReport, HsmReport, Report, Tally, Placement } from './report.ts'
import { aboutSubject, assertionVerdict, limitLines, countsText, succeeded, verdictLines } from './text.ts'

const card = (title: string, content: Markup): Markup =>
  html`<h2>${title}</h2>
    <section class="card">${content}</section> `

const folded = (title: string, content: Markup): Markup =>
  html`<details>
    <summary>${title}</summary>
    <section class="card">${content}</section>
  </details>`

const figure = (value: string, name: string): Markup => html`<div><b>${value}</b><span>${name}</span></div>`

const figures = ({ clients, assertions, promises, convergedMillis }: Report): Markup => {
  const calls = clients.reduce((sum, client) => sum + client.calls + client.missed.whileFailing, 0)
  const retried = clients.reduce((sum, client) => sum + client.retried, 0)
  const longest = Math.max(0, ...clients.map((client) => client.longestPauseMillis))
  const slowest = Math.max(0, ...clients.map(({ max = 0 }) => max))
  const holding = assertions.filter(({ holds }) => holds).length
  const kept = promises.filter(({ verdict }) => verdict === 'held').length
  const checked = promises.filter(({ verdict }) => verdict !== 'not checked').length
  return html`<div class="figures">
    ${figure(calls === 0 ? '-' : percent(succeeded(clients)), `of ${countText(calls, 'call')} succeeded`)}${figure(String(retried), 'of them after a retry')}${figure(seconds(longest), 'longest pause of a client')}${figure(seconds(slowest), 'slowest call')}${figure(convergedMillis === undefined ? '-' : seconds(convergedMillis), 'until all HSMs held the same keys')}${figure(`${holding} of ${assertions.length}`, 'assertions passed')}${figure(`${kept} of ${checked}`, 'checked promises held')}
  </div>`
}

const programFigures = ({ clients, hits, assertions }: Report): Markup => {
  const tiles = clients
    .filter(({ calls }) => calls > 0)
    .map(({ name, kind, calls, failed }) =>
      figure(`${calls - failed} of ${calls}`, `${unitOf(kind)}s of ${clientName(name)} succeeded`),
    )
  return html`${hits === undefined ? NOTHING : html`<p>${hits.text}</p>`}
  ${tiles.length === 0 || assertions.some(({ holds }) => !holds) ? NOTHING : html`<div class="figures">${tiles}</div>`}`
}

const clientSection = (client: ClientReport, { bucketMillis }: Report, frame: Frame): Markup => {
  const { name, kind, calls, p50 = 0, p99 = 0, max = 0, longestPauseMillis } = client
  const summary =
    calls === 0
      ? 'no calls'
      : `${countsText(client)}; P50 ${seconds(p50)}, P99 ${seconds(p99)}, slowest ${seconds(max)}, longest pause ${seconds(longestPauseMillis)}`
  return html`<h3>${name} <span class="faint">${name === kind ? '' : `${kind}: `}${summary}</span></h3>
    ${callsChart(client, bucketMillis, frame)}${latencyChart(client, frame)}`
}

const hsmSection = (hsm: HsmReport, { bucketMillis }: Report, frame: Frame): Markup => {
  const { hsmId, availabilityZone, requests } = hsm
  const calls = { name: hsmId, series: requests.series }
  return html`<h3>
      ${hsmId}
      <span class="faint">${availabilityZone}: ${countText(requests.calls, 'request')}, ${requests.failed} failed</span>
    </h3>
    ${callsChart(calls, bucketMillis, frame)}${latencyChart(calls, frame)}`
}

const assertionTable = ({ assertions: rows }: Report): Markup => {
  if (rows.length === 0) return html`<p class="faint">The scenario asserts nothing.</p>`
  return html`<table>
    <tr>
      <th></th>
      <th>Assertion</th>
      <th>Result</th>
    </tr>
    ${rows.map(
      (row) =>
        html`<tr>
          <td class="${row.holds ? 'held' : 'broken'}">${assertionVerdict(row)}</td>
          <td>${row.text}</td>
          <td class="reason">${withBreaks(row.found)}</td>
        </tr>`,
    )}
  </table>`
}

const promiseTable = ({ promises }: Report): Markup =>
  html`<table>
    <tr>
      <th></th>
      <th></th>
      <th>Promise</th>
      <th>Result</th>
    </tr>
    ${promises.map(
      ({ id, text, verdict, found }) =>
        html`<tr>
          <td>${id}</td>
          <td class="${verdict === 'not checked' ? 'unchecked' : verdict}">${verdict}</td>
          <td>${text}</td>
          <td class="reason">${withBreaks(found)}</td>
        </tr>`,
    )}
  </table>`

const matrixRow = (one: Placement, hsmIds: ReadonlyArray<string>): Markup =>
  html`<tr>
    <td class="lead-cell">${one.name}</td>
    <td><code>${one.reference ?? ''}</code></td>
    <td data-label="Expected">${one.acknowledged}</td>
    ${hsmIds.map((hsmId) =>
      one.on.includes(hsmId)
        ? html`<td class="cell yes" data-label="${hsmId}">●</td>`
        : html`<td class="cell no" data-label="${hsmId}">○</td>`,
    )}
  </tr>`

const matrix = (what: string, { shown, onAll, onNone }: Tally, { hsms }: Report): Markup => {
  const members = hsms.filter(({ isMember }) => isMember)
  const ids = members.map(({ hsmId }) => hsmId)
  const others = [
    ...(onAll === 0 ? [] : [`${countText(onAll, `more ${what}`)} on all HSMs`]),
    ...(onNone === 0 ? [] : [`${countText(onNone, `more ${what}`)} on no HSM, as expected`]),
  ]
  const heads = members.map(
    ({ hsmId, availabilityZone }) => html`<th class="cell">${hsmId}<br />${availabilityZone}</th>`,
  )
  const table =
    shown.length === 0
      ? NOTHING
      : html`<table>
          <tr>
            <th>${what}</th>
            <th></th>
            <th>Expected</th>
            ${heads}
          </tr>
          ${shown.map((one) => matrixRow(one, ids))}
        </table>`
  return html`${table}
    <p class="faint">${others.length === 0 && shown.length === 0 ? 'None.' : others.join('; ')}</p>`
}

const environmentTable = ({ environment, seed, isStrict, startedAt, scenario }: Report): Markup => {
  const all = {
    ...environment,
    started: `${startedAt} on the machine's clock`,
    seed: String(seed),
    strict: isStrict ? 'yes' : 'no',
    file: scenario.file,
  }
  return html`<table>
    ${Object.entries(all).map(
      ([name, value]) =>
        html`<tr>
          <td class="faint">${name}</td>
          <td>${value}</td>
        </tr>`,
    )}
  </table>`
}

/** Joins the lines of a paragraph. Paragraphs are separated by empty lines. */
const paragraphs = (text: string): ReadonlyArray<Markup> =>
  text
    .split(/\n\s*\n/)
    .filter((each) => each.trim() !== '')
    .map((each) => html`<p class="lead faint">${each.trim().replaceAll(/\s+/g, ' ')}</p>`)

/** Everything below the heading of a report. */
export const reportSections = (whole: Report): Markup => {
  const report = aboutSubject(whole)
  const isAboutProgram = report.subject === 'program'
  const { scenario, verdict, faults, hsms, clients } = report
  const frame = frameOf(report)
  const limits = limitLines(report)
  const hasErrors = clients.some(({ failed }) => failed > 0)
  return html`${paragraphs(scenario.description)}
  ${verdict === 'failed' ? card('What failed', brokenTable(report)) : NOTHING}
  ${report.failures.length === 0 ? NOTHING : card('Why calls failed', failureTable(report))}
  ${limits.length === 0 ? NOTHING : card('Limits of this run', html`${limits.map((line) => html`<p>${line}</p>`)}`)}
  ${isAboutProgram ? programFigures(report) : figures(report)}
  ${isAboutProgram && verdict !== 'interrupted' && !report.assertions.some(({ holds }) => holds) ? NOTHING : card('Assertions', assertionTable(report))}
  ${card(report.events.some(({ alarm }) => alarm?.state === 'ALARM') ? 'Faults and alarms' : 'Faults', html`${faults.length === 0 ? html`<p class="faint">None.</p>` : faultChart(report, frame)}${alarmChart(report, frame)}`)}
  ${report.outages?.[0] === undefined ? NOTHING : card('Outages that the operator saw', outageChart(report, frame))}
  ${clients.length === 0 ? NOTHING : card('Clients', html`${clients.map((client) => clientSection(client, report, frame))}`)}
  ${hasErrors ? card('Failed calls by return code', errorChart(report, frame)) : NOTHING}
  ${card('Faults, calls and output', historyTable(report))}
  ${report.calls.byName.length === 0 && !hasErrors ? NOTHING : card('Calls to PKCS#11 and AWS', callTable(report))}
  ${card(
    'HSMs',
    html`${stateChart(hsms, frame)}
      <h3>Requests answered <span class="faint">per second, counted by each HSM</span></h3>
      ${servedChart(hsms, frame)}`,
  )}
  ${hsms.length === 0 ? NOTHING : folded('Requests from the client proxy to each HSM', html`${hsms.map((hsm) => hsmSection(hsm, report, frame))}`)}
  ${report.promises.length === 0 ? NOTHING : folded('Promises of hsmlab', promiseTable(report))}
  ${folded('Keys on each HSM', matrix('key', report.keys, report))}
  ${folded('Users on each HSM', matrix('user', report.users, report))}
  ${folded('Environment', environmentTable(report))}
  ${folded('Scenario', html`<pre>${multiline(scenario.source)}</pre>`)}
  ${scenario.expanded === undefined ? NOTHING : folded('Scenario with the chosen faults', html`<pre>${multiline(scenario.expanded)}</pre>`)}`
}

export const reportPage = (report: Report): string => {
  const { scenario, verdict, incident } = report
  const body = html`<header>
      <h1>
        ${scenario.name}
        <span class="badge ${verdict}">${verdict}</span>
      </h1>
      ${verdictLines(report).map((line) => html`<p class="lead">${withBreaks(line)}</p>`)}
      ${(incident === undefined ? [] : incidentLines(incident)).map((line) => html`<p class="lead">${line}</p>`)}
    </header>
    ${reportSections(report)}`
  return htmlPage(`hsmlab: ${scenario.name}: ${verdict}`, body)
}
