import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import { html, type Markup, multiline, NOTHING, withBreaks } from '@hsmlab/html-report'
import { gapLines } from '../gap-notes.ts'
import { SINK_LOG } from '../logs/log-identity.ts'
import type { CheckpointResult } from '../provable/signer.ts'
import { hsmProblems, hsmStateText } from '../records/evidence-items.ts'
import { checkedTexts, evidenceVerdict, listedTexts } from '../records/evidence-text.ts'
import { lackTexts } from './action-tables.ts'
import { CHECK_SCRIPT } from './check-script.ts'
import { notes, table } from './markup.ts'
import { type AuditPeriod, unobservedIn } from './period.ts'

/** The logs that contradict a stored checkpoint. This can reveal that an HSM's log and the audit sink's were rolled back together. */
export const contradictions = (logs: AuditPeriod['logs']): ReadonlyArray<string> =>
  logs.flatMap(({ published }) =>
    E.isLeft(published) && published.left.code === 'CheckpointRefused'
      ? `NOT SIGNED: ${published.left.message}`.split('\n')
      : [],
  )

/** Whether no log lacks a record or has an altered one, as far as every check can tell. */
const areIntact = ({ logs, activity, verified }: AuditPeriod): boolean =>
  verified.sound &&
  lackTexts(activity).length === 0 &&
  logs.every(({ findings, published }) => findings.length === 0 && E.isRight(published))

/** A report also needs signed checkpoints, and has the gaps of its own period. */
const headline = ({ logs, verified }: AuditPeriod): string => {
  if (contradictions(logs).length > 0) return 'NOT INTACT: a log contradicts a checkpoint that was signed earlier.'
  return verified.sound ? 'The logs are unaltered, but the evidence is INCOMPLETE.' : evidenceVerdict(verified)
}

/** Whether the logs are intact, in one sentence, and then each gap and problem once. */
export const logsVerdict = (period: AuditPeriod): Markup => {
  const { logs, activity, verified } = period
  const lack = activity.resets === undefined ? 'No record' : 'Apart from the history that resets discarded, no record'
  const [unobserved, hasAllActions] = [unobservedIn(period), areIntact(period)]
  // The gap of a rebuilt audit log already states that limit of the check.
  const limits = activity.gaps.some(({ log }) => log === SINK_LOG) ? { ...verified, repairs: [] } : verified
  const checked = verified.sound ? html`<p class="faint">${checkedTexts(limits).join(' ')}</p>` : NOTHING
  if (hasAllActions && unobserved.length === 0)
    return html`<section class="card verdict">
      <p class="held">The logs are intact. ${lack} is missing or altered.</p>
      ${checked}
    </section>`
  const problems = listedTexts(verified).join('\n')
  const isUnstated = (text: string): boolean => !problems.includes(text)
  const gaps = [...activity.gaps, ...unobserved].filter(({ why }) => isUnstated(why))
  const broken = activity.broken.filter(({ message }) => isUnstated(message))
  const unsigned = logs.flatMap(({ published }) => (E.isLeft(published) ? `NOT SIGNED: ${published.left.message}` : []))
  return html`<section class="card verdict">
    <p class="broken">${headline(period)} This report may lack ${hasAllActions ? 'outages' : 'actions'}.</p>
    ${notes([...gapLines(gaps), ...lackTexts({ gaps: [], broken }), ...new Set(unsigned)])}
    ${problems === '' ? NOTHING : html`<pre>${multiline(problems)}</pre>`} ${checked}
  </section>`
}

const logRow = ({ ranges, verified }: AuditPeriod, { name: hsmId, published }: CheckpointResult): Markup => {
  const own = ranges.get(hsmId)
  const problems = hsmProblems(verified, hsmId)
  const details = problems.map(({ text }) => html`<br />${withBreaks(text)}`)
  const state = hsmStateText(verified, hsmId)
  return html`<tr>
    <td class="short">${hsmId}</td>
    <td data-label="Records">${own === undefined ? 'none' : `${own.count}: ${own.first} to ${own.last}`}</td>
    <td class="${problems.length === 0 ? 'held' : 'broken'}">${state}${details}</td>
    <td data-label="Checkpoint">
      ${E.isRight(published) ? countText(published.right.records, 'record') : withBreaks(published.left.message)}
    </td>
  </tr>`
}

export const logsTable = (period: AuditPeriod): Markup =>
  table(
    ['HSM', 'Records in this period', 'Whole log', 'Signed checkpoint'],
    period.logs.map((log) => logRow(period, log)),
    'No HSM has a log.',
  )

const checkpointOf = ({ published: checkpoint }: CheckpointResult): Markup =>
  E.isRight(checkpoint)
    ? html`<pre>${multiline(checkpoint.right.checkpoint)}</pre>
        <p>Its key: <code>${checkpoint.right.key}</code></p>`
    : NOTHING

export const howToCheck = ({ logs, folder }: AuditPeriod): Markup =>
  html`<details>
    <summary>Check the logs without hsmlab</summary>
    <section class="card">
      <p>
        The log of each HSM is a transparency log: its records are the leaves of a Merkle tree (RFC 9162), and the
        checkpoints below sign its root. Ask for the folder <code>${folder}</code>, which has the records and
        <a href="https://c2sp.org/tlog-tiles">tiles</a>
        that other verifiers read. For a stopped instance or a saved state,
        <code>hsmlab audit checkpoint --out DIR</code> writes these files. Compare its checkpoints with these. Records
        that anybody changes, adds or removes change the root.
      </p>
      ${logs.map(checkpointOf)}
      <p>With Python 3 and OpenSSL 3, this script checks the folder of one HSM against its key:</p>
      <pre id="check">${multiline(CHECK_SCRIPT)}</pre>
      <p>With hsmlab: <code>hsmlab audit check ${join(folder, '…')} --key KEY</code></p>
    </section>
  </details>`
