import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { AUDIT_ACTIONS, auditActionText, describeAuditFinding } from '@hsmlab/domain/hsm'
import type { AuditAct } from '../audit/acts.ts'
import type { AuditPeriod } from '../audit/period.ts'
import { html, type Markup, NOTHING } from '../html/markup.ts'
import type { Checkpointed } from '../provable/signer.ts'
import { CHECK_SCRIPT } from './check-script.ts'
import { keyText, timeText } from './format.ts'
import { countedText, lackTexts, TOTAL_COLUMNS, totalCells } from './key-history-tables.ts'
import { notes, pageOf, person, table, htmlTable } from './markup.ts'
import { type Action, type Summary, summaryOf } from './summary.ts'

/** The metadata of the report page. Times are microseconds since 1970. */
export type PageFacts = Readonly<{ madeAt: number; csvName: string; usesCsvName: string; folder: string }>

const when = ({ firstMicros, lastMicros }: Action): Markup => {
  const [first, last] = [timeText(firstMicros), timeText(lastMicros)]
  return html`<td class="time">${first}${first === last ? NOTHING : html`<br />to ${last}`}</td>`
}

const count = ({ records, hsms }: Action): string => `${records}${hsms > 1 ? ` on ${hsms} HSMs` : ''}`

/** Only the first row of each key shows the key's name. */
const keyRow = (action: Action, place: number, all: ReadonlyArray<Action>): Markup => {
  const isFirst = all[place - 1]?.key !== action.key
  const name = html`${person(action.label)}<br /><code>${keyText(action.key ?? 0)}</code>`
  return html`<tr>
    <td class="key">${isFirst ? name : NOTHING}</td>
    <td class="user">${person(action.by)}</td>
    <td>${AUDIT_ACTIONS[action.opcode]}</td>
    <td>${count(action)}</td>
    ${when(action)}
  </tr>`
}

const otherRow = (action: Action): Markup =>
  html`<tr>
    <td class="user">${person(action.by)}</td>
    <td>${AUDIT_ACTIONS[action.opcode]}${action.about === undefined ? NOTHING : html`: ${person(action.about)}`}</td>
    <td>${count(action)}</td>
    ${when(action)}
  </tr>`

const refusalRow = ({ record, by }: AuditAct): Markup =>
  html`<tr>
    <td class="time">${timeText(record.timeMicros)}</td>
    <td class="user">${person(by)}</td>
    <td>${auditActionText(record)}</td>
    <td>${record.responseText} (${record.responseCode})</td>
    <td>${record.hsmId}/${record.sequence}</td>
  </tr>`

const standingRow =
  (acts: ReadonlyArray<AuditAct>) =>
  ({ name: hsmId, findings, published: checkpoint }: Checkpointed): Markup => {
    const own = acts.filter(({ record }) => record.hsmId === hsmId).map(({ record }) => record.sequence)
    const range =
      own.length === 0 ? 'none' : `${own.length}: ${Math.min(...bounds(own))} to ${Math.max(...bounds(own))}`
    const gaps = findings.map((finding) => html`<br />${describeAuditFinding(finding)}`)
    const state = findings.length === 0 ? 'complete and unaltered' : 'NOT INTACT'
    return html`<tr>
      <td>${hsmId}</td>
      <td>${range}</td>
      <td class="${findings.length === 0 ? 'held' : 'broken'}">${state}${gaps}</td>
      <td>${E.isRight(checkpoint) ? `${checkpoint.right.records} records` : checkpoint.left.message}</td>
    </tr>`
  }

/** The minimum and maximum. Spreading a long array into `Math.min` would overflow the stack. */
const bounds = (values: ReadonlyArray<number>): ReadonlyArray<number> => {
  const sorted = values.toSorted((a, b) => a - b)
  return [sorted[0] ?? 0, sorted.at(-1) ?? 0]
}

const figure = (value: number, name: string): Markup => html`<div><b>${value}</b><span>${name}</span></div>`

const figures = ({ acts, logs }: AuditPeriod, { users, keys, refusals }: Summary): Markup => {
  const broken = logs.filter(({ findings }) => findings.length > 0).length
  return html`<div class="figures">
    ${figure(acts.length, 'records')}${figure(users, 'users')}${figure(keys, 'keys')}${figure(refusals.length, 'refusals')}${figure(broken, 'logs with gaps or changes')}
  </div>`
}

const checkpointOf = ({ published: checkpoint }: Checkpointed): Markup =>
  E.isRight(checkpoint)
    ? html`<pre>${checkpoint.right.checkpoint}</pre>
        <p>Its key: <code>${checkpoint.right.key}</code></p>`
    : NOTHING

const howToCheck = (logs: ReadonlyArray<Checkpointed>, { folder }: PageFacts): Markup =>
  html`<h2>Check it without hsmlab</h2>
    <section class="card">
      <p>
        The log of each HSM is a transparency log: its records are the leaves of a Merkle tree (RFC 9162), and the
        checkpoints below sign its root. Ask for the folder <code>${folder}</code>, which has the records and
        <a href="https://c2sp.org/tlog-tiles">tiles</a>
        that other verifiers read. Compare its checkpoints with these. Records that anybody changes, adds or removes
        change the root.
      </p>
      ${logs.map(checkpointOf)}
      <p>With Python 3 and OpenSSL 3, this script checks the folder of one HSM against its key:</p>
      <pre id="check">${CHECK_SCRIPT}</pre>
      <p>With hsmlab: <code>hsmlab audit check ${join(folder, '…')} --key KEY</code></p>
    </section>`

const usesOf = (
  { uses: { totals, names } }: AuditPeriod,
  kind: 'use' | 'refusal',
): ReadonlyArray<ReadonlyArray<string>> =>
  totals
    .filter((total) => total.kind === kind)
    .sort((a, b) => a.key.localeCompare(b.key, 'en'))
    .map((total) => [`${names.get(total.key) ?? ''} ${total.key}`.trim(), ...totalCells(total)])

const kmsChanges = ({ uses: { lines, names } }: AuditPeriod): ReadonlyArray<ReadonlyArray<string>> =>
  lines
    .filter(({ kind }) => kind === 'change' || kind === 'export')
    .map(({ key, by, through, what, atMicros, reference }) => [
      `${names.get(key) ?? ''} ${key}`.trim(),
      by,
      through,
      what,
      timeText(atMicros),
      reference,
    ])

/** The report on all keys and users. */
export const auditPage = (period: AuditPeriod, facts: PageFacts): string => {
  const { acts, logs, uses } = period
  const summary = summaryOf(period)
  const [from, to] = [timeText(period.fromMicros), timeText(period.toMicros)]
  const { csvName, usesCsvName } = facts
  const columns = ['Key', ...TOTAL_COLUMNS]
  const body = html`<h1>HSM audit report</h1>
    <p class="lead">
      From ${from} to ${to} (UTC). Created at ${timeText(facts.madeAt)}. Every record of the HSMs is in
      <a href="${encodeURIComponent(csvName)}">${csvName}</a>, with the time of its HSM. Every use of a key is in
      <a href="${encodeURIComponent(usesCsvName)}">${usesCsvName}</a>. <code>hsmlab audit prove REFERENCE</code> proves
      one.
    </p>
    ${figures(period, summary)}
    <h2>Is the log complete?</h2>
    ${table(['HSM', 'Records in this period', 'Whole log', 'Signed checkpoint'], logs.map(standingRow(acts)), 'No HSM has a log.')}
    ${notes([countedText(uses), ...lackTexts(uses)])}
    <h2>Who did what to which key</h2>
    ${table(['Key', 'User', 'What', 'Records', 'When'], summary.toKeys.map(keyRow), 'Nobody created, changed, replicated or deleted a key.')}
    ${htmlTable({ title: 'Who changed which KMS key', columns: ['Key', 'Who', 'Through', 'What', 'When', 'Reference'], rows: kmsChanges(period) })}
    ${htmlTable({ title: 'Who used which key', columns, rows: usesOf(period, 'use') })}
    <h2>Users and HSMs</h2>
    ${table(['User', 'What', 'Records', 'When'], summary.others.map(otherRow), 'Nothing else happened.')}
    <h2>Refusals</h2>
    ${table(['When', 'User', 'What', 'Reason', 'Reference'], summary.refusals.map(refusalRow), 'No HSM has logged a refusal.')}
    ${htmlTable({ title: 'Refused calls with a key', columns: [...columns, 'Why'], rows: usesOf(period, 'refusal') })}
    ${howToCheck(logs, facts)}`
  return pageOf(`HSM audit report, ${from} to ${to}`, body)
}
