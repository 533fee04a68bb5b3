import * as E from 'fp-ts/lib/Either.js'
import { html, type Markup, NOTHING, withBreaks } from '@hsmlab/html-report'
import type { Evidence, Finding } from '../findings/finding.ts'
import { type FindingGroup, findingGroups, groupTexts, subjectNamer } from '../findings/overview.ts'
import { SEVERITIES } from '../findings/rules.ts'
import { timeText } from '../format.ts'
import { notes, person, table, unbroken } from './markup.ts'
import type { AuditPeriod } from './period.ts'

/** The summary names the subjects of a rule only if they are this few. The details name all. */
const NAMES_MAX = 4

type NameOf = (finding: Finding) => string

const anchorOf = ([{ severity, rule }]: FindingGroup): string => `${severity}-${rule}`

const summaryRow = (group: FindingGroup, nameOf: NameOf): Markup => {
  const [{ severity, title }] = group
  const names =
    group.length > NAMES_MAX
      ? `all ${group.length} are listed under “Findings in detail”`
      : group.map((each, index) => html`${index === 0 ? '' : ', '}${unbroken(nameOf(each))}`)
  return html`<tr>
    <td class="${severity}">${group.length} ${severity}</td>
    <td><a href="#${anchorOf(group)}">${title}</a>: <span class="faint">${names}</span></td>
  </tr>`
}

/** The findings at the end of the period: their numbers by severity, and one row for each rule. */
export const findingsSection = ({ findings: found }: AuditPeriod): Markup => {
  if (E.isLeft(found)) return html`<p class="broken">NOT CHECKED: ${withBreaks(found.left.message)}</p>`
  const { findings, atMicros, broken, notes: unchecked } = found.right
  const nameOf = subjectNamer(found.right)
  const rows = findingGroups(findings).map((group) => summaryRow(group, nameOf))
  const counts = SEVERITIES.map(
    (severity) => `${findings.filter((each) => each.severity === severity).length} ${severity}`,
  )
  const isWhole = broken.length === 0
  return html`<p>
      At ${timeText(atMicros)}: <b>${counts.join(', ')}</b>${isWhole ? '' : ', in the logs that can be read'}.
    </p>
    ${table(['Severity', 'Finding, and what it affects'], rows, isWhole ? 'No rule has a finding.' : 'Not all rules could be checked.')}
    ${notes(unchecked)}`
}

const labelled = (label: string, text: string): Markup =>
  text === '' ? NOTHING : html`<p>${label === '' ? NOTHING : html`<b>${label}.</b> `}${person(text)}</p>`

const evidenceLine = ({ text, atMicros, reference }: Evidence): Markup => {
  const source = [atMicros === undefined ? [] : timeText(atMicros), reference ?? []].flat()
  return html`<p>${person(text)} <span class="faint">${source.map((each) => html`${unbroken(each)} `)}</span></p>`
}

const groupDetails = (group: FindingGroup, nameOf: NameOf): Markup => {
  const [{ severity, title }] = group
  const { shared, ownOf } = groupTexts(group)
  const rows = group.map((each) => {
    const own = ownOf(each)
    return html`<div class="subject">
      <b>${unbroken(nameOf(each))}</b>
      <div>
        ${labelled('', own.message)}${labelled('Who', own.who)}${each.evidence.map(evidenceLine)}${labelled('Fix', own.fix)}
      </div>
    </div>`
  })
  return html`<section class="card finding" id="${anchorOf(group)}">
    <header>
      <h3><span class="${severity}">${group.length} ${severity}</span> ${title}</h3>
      ${labelled('', shared.message)}${labelled('Who', shared.who)}${labelled('Fix', shared.fix)}
    </header>
    ${rows}
  </section>`
}

/** Every finding with its evidence and its fix, for a reader who has only the page. */
export const findingDetails = ({ findings: found }: AuditPeriod): Markup => {
  if (E.isLeft(found) || found.right.findings.length === 0) return NOTHING
  const nameOf = subjectNamer(found.right)
  return html`<h2>Findings in detail</h2>
    ${findingGroups(found.right.findings).map((group) => groupDetails(group, nameOf))}`
}
