import { countText } from '@hsmlab/base'
import { html, htmlPage, type Markup, NOTHING } from '@hsmlab/html-report'
import type { ProfileFigures, Profile } from '../rules/profile.ts'
import type { Warning } from '../rules/warnings.ts'
import { refusalCards } from './refusal-cards.ts'
import { profileTables, summaryLines, type Table } from './text.ts'
import { timelineCharts } from './timeline.ts'

const OWN_STYLE = `td{overflow-wrap:anywhere}:is(th,td)+:is(th,td){white-space:nowrap;text-align:right;padding-left:14px}
.lead,h3,.warning{overflow-wrap:anywhere}.card>p{margin-block:4px}`

const badgeOf = (profile: Profile): Markup => {
  if (profile.verdict === 'not-recorded') return html`<span class="badge">Not recorded</span>`
  if (profile.verdict === 'no-calls') return html`<span class="badge">No calls</span>`
  const { warnings, limits, exitCode } = profile
  const outcomes = limits.map(({ outcome }) => outcome)
  if (outcomes.includes('exceeded')) return html`<span class="badge failed">Limit exceeded</span>`
  if (warnings.length > 0) return html`<span class="badge">${countText(warnings.length, 'warning')}</span>`
  if (outcomes.includes('not-checked')) return html`<span class="badge">Limit not checked</span>`
  return exitCode === 0
    ? html`<span class="badge passed">No warnings</span>`
    : html`<span class="badge">Command failed</span>`
}

const warningCard = ({ rule, subject, script, evidence, advice }: Warning, index: number): Markup =>
  html`<h3>${index + 1}. ${rule}: ${script ?? subject}</h3>
    <section class="card warning">
      <p>${evidence}</p>
      <p><b>Advice.</b> ${advice}</p>
    </section>`

const tableCard = ({ title, rows: [heads = [], ...rows] }: Table): Markup =>
  html`<h2>${title}</h2>
    <section class="card">
      <table>
        <tr>
          ${heads.map((head) => html`<th>${head}</th>`)}
        </tr>
        ${rows.map(
          (row) =>
            html`<tr>
              ${row.map((cell, i) => (i === 0 ? html`<td class="lead-cell">${cell}</td>` : html`<td data-label="${heads[i] ?? ''}">${cell}</td>`))}
            </tr>`,
        )}
      </table>
    </section>`

const sections = (profile: Profile & ProfileFigures): Markup =>
  html`${profile.warnings.map(warningCard)} ${refusalCards(profile.refusals)}
  ${
    profile.calls.length === 0
      ? NOTHING
      : html`<h2>Timeline</h2>
          <section class="card">${timelineCharts(profile)}</section>`
  }
  ${profileTables(profile).map(tableCard)}`

/** Renders a self-contained HTML page with the warnings, a timeline and the tables. */
export const profilePage = (profile: Profile): string =>
  htmlPage(
    `hsmlab profile of ${profile.command}`,
    html`<h1>Profile of your program ${badgeOf(profile)}</h1>
      <p class="lead"><code>${profile.command}</code>${summaryLines(profile).map((text) => html`<br />${text}`)}</p>
      ${profile.verdict === 'not-recorded' ? refusalCards(profile.refusals) : sections(profile)}`,
    OWN_STYLE,
  )
