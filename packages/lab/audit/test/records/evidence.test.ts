import { rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { checkEvidence } from '../../src/records/check-evidence.ts'
import { replayVerdict } from '../../src/replay/verify-text.ts'
import { auditReportText, evidenceVerdict } from '../../src/records/evidence-text.ts'
import { checkedAudit } from '../../src/records/kept-audit.ts'
import { verifyHsmLogs } from '../../src/records/verify-hsm-logs.ts'
import { verifyAudit } from '../../src/records/verify.ts'
import { verifyReplay } from '../../src/replay.ts'
import { auditChainOf, dataFolder, put, signed } from '../support/data-folder.ts'
import { FIRST } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import { control, generate, logsOf, type Script, step, timeOf, use, wrap } from '../support/script.ts'

const KEYS = [generate(1, 'cards'), generate(2, 'kek')]
const { records, head } = auditChainOf([...KEYS, wrap(1, 2)])
const SIGNED = step('audit-sink', 'AuditHeadSigned', signed(head))
const provisioned = (identityKey: string, more = {}) =>
  control('HsmProvisioned', { hsmId: FIRST, serialNumber: '1', identityKey, ...more })
const WHOLE = [...KEYS, wrap(1, 2), SIGNED, provisioned(signed(head).identityKey)]
const left = (reason: string) => [
  ...WHOLE,
  control('HsmDegraded', { hsmId: FIRST, reason }),
  control('HsmDeleted', { hsmId: FIRST }),
]
const certificates = {
  clusterCsr: '',
  hsmCertificate: '',
  awsHardwareCertificate: '',
  manufacturerHardwareCertificate: '',
}
const deletedFirst = (...before: Script) => [
  ...WHOLE,
  provisioned(signed(head).identityKey, { certificates }),
  ...before,
  wrap(2, 1),
  control('HsmDeleted', { hsmId: FIRST }),
]
const BACKUP = { hsmId: FIRST, backupId: 'backup-aaaaaaaaaaa', size: 1, digest: 'AAAA', position: 1, deletesAt: 1 }
const backup = (...types: string[]) => [...WHOLE, ...['BackupTaken', ...types].map((type) => control(type, BACKUP))]
const removeHsm = (root: string) => rmSync(join(root, 'hsm/us-east-1a', FIRST), { recursive: true })
const moveZone = (root: string) => put(root, 'keys/elsewhere', 'hsm-node-us-east-1a')

const VERDICTS = {
  intact: /^INTACT: no record/,
  lost: /^NOT INTACT: hsmlab has recorded a loss/,
  damaged: /^NOT INTACT: records or files were changed/,
  unchecked: /^NOT CHECKED: /,
}

for (const [title, script, state, text, change] of [
  ['all logs', WHOLE, 'intact', /Checked: the logs of 2 HSMs/],
  ['an audit sink that lags', [...WHOLE, wrap(2, 1)], 'intact', /Not compared: \d+ audit records/],
  ['a deleted HSM whose records the sink has', left('Deleted.'), 'intact', /Checked/],
  [
    'a deleted HSM whose records the sink lacks',
    [...left('Deleted.'), wrap(2, 1)],
    'lost',
    /last 2 audit records before its deletion/,
  ],
  ['a first HSM that was deleted before the initialization', deletedFirst(), 'intact', /Checked/],
  [
    'a first HSM that was deleted after the initialization',
    deletedFirst(control('ClusterInitialized')),
    'lost',
    /before its deletion/,
  ],
  ['a counted wrap', [...WHOLE, use(2, { operation: 'wrap' })], 'intact', /Checked/],
  ['a counted wrap that no HSM has', [...WHOLE, use(2, { operation: 'wrap', count: 2 })], 'damaged', /2 wrapped keys/],
  [
    'a longer stored checkpoint',
    WHOLE,
    'damaged',
    /99 audit records/,
    (root: string) => put(root, `audit-log/${FIRST}/checkpoint.99`, ''),
  ],
  ['a deleted backup', backup('BackupDeleted'), 'intact', /0 backups/],
  ['a missing backup', backup(), 'damaged', /backup-a+ is missing or altered/],
  ['a missing backup that is pending deletion', backup('BackupDeletionStarted'), 'damaged', /backup-a+ is missing/],
  [
    "a rewritten HSM's log and a matching position",
    [...KEYS, wrap(2, 2), SIGNED],
    'damaged',
    /that this HSM has signed/,
  ],
  ['a head under another key', [...WHOLE, provisioned('AAAA')], 'damaged', /signed with another key/],
  [
    'an HSM that the controller does not know',
    [...WHOLE, step('hsm-ccccccccccc', 'HsmZeroized')],
    'damaged',
    /no record of hsm-c/,
  ],
  ['the removed log of a former HSM', left('The HSM was zeroized.'), 'damaged', /hsm-a+ is missing/, removeHsm],
  [
    'an HSM that left after it lost its log',
    left(`The log of ${FIRST} is gone.`),
    'lost',
    /hsm-a+ is missing/,
    removeHsm,
  ],
  ['a zone on another host', [...WHOLE], 'unchecked', /hsm-a+ .*NOT CHECKED/, moveZone],
] as const) {
  test(`the evidence with ${title} is ${state}`, async (t) => {
    const root = await dataFolder(t, script, records)
    change?.(root)
    const [summary, report] = [right(await checkEvidence(root)), right(await verifyAudit(root))]
    t.is(summary.state, state, summary.lines.join('\n'))
    t.is(report.sound, state === 'intact')
    const replayed = right(await verifyReplay(root))
    t.is(replayed.same, state === 'intact' || state === 'lost')
    t.is(/\nINCOMPLETE: .*$/.test(replayVerdict(replayed)), state === 'lost')
    for (const output of [summary.lines.join('\n'), auditReportText(report)]) t.regex(output, text)
    for (const verdict of [summary.verdict, evidenceVerdict(report)]) t.regex(verdict, VERDICTS[state])
    const brief = auditReportText(report, true)
    t.notRegex(brief, /complete and unaltered/)
    if (state !== 'intact') t.regex(brief, text)
    t.is(brief.includes('To detect such a swap'), state === 'intact')
  })
}

test('an HSM is not called complete while the sink lags, and later records are no loss', async (t) => {
  const lagging = right(await verifyAudit(await dataFolder(t, [...WHOLE, wrap(2, 1)], records)))
  t.regex(auditReportText(lagging), /^hsm-a+ .*: unaltered, with 2 newer records not collected$/m)

  const script = [...WHOLE, wrap(2, 1), control('HsmDeleted', { hsmId: FIRST })]
  const audit = right(await checkedAudit(await dataFolder(t, script, records)))
  const lossAt = async (askedAtMicros: number) =>
    (await verifyHsmLogs(logsOf(script.filter((each) => each !== SIGNED)), { ...audit, askedAtMicros }))[0]
      ?.uncollectedSince
  t.deepEqual([await lossAt(timeOf(WHOLE.length - 1)), await lossAt(timeOf(WHOLE.length))], [undefined, 'deletion'])

  const deletedDuringCheck = [...WHOLE, wrap(2, 1), step(FIRST, 'HsmZeroized'), control('HsmDeleted', { hsmId: FIRST })]
  const logs = logsOf(deletedDuringCheck.filter((each) => each !== SIGNED))
  const [verdict] = await verifyHsmLogs(logs, { ...audit, askedAtMicros: timeOf(WHOLE.length) })
  t.like(verdict, { hasLeft: true, uncollectedSince: undefined })
})

test('an HSM that leaves after the cut of the logs is no loss', async (t) => {
  const script = [...WHOLE, wrap(2, 1), control('HsmDeleted', { hsmId: FIRST })]
  const audit = right(await checkedAudit(await dataFolder(t, script, records)))
  const unsigned = script.filter((each) => each !== SIGNED)
  const [whole, cut] = [logsOf(unsigned), logsOf(unsigned.slice(0, -1))]
  const controllerAtCut = cut.sources.find(({ log }) => log === 'controller')
  const sources = whole.sources.map((source): typeof source => ({
    ...source,
    read: async (length, visit) =>
      source.log === 'controller' && length === undefined && controllerAtCut !== undefined
        ? controllerAtCut.read(length, visit)
        : source.read(length, visit),
  }))
  const [verdict] = await verifyHsmLogs({ ...whole, sources }, audit)
  t.like(verdict, { hasLeft: true, uncollected: 2, uncollectedSince: undefined })
})

test('a brief report counts the unaltered logs, and its verdict counts the gaps and names a reset', async (t) => {
  const report = right(await verifyAudit(await dataFolder(t, WHOLE, records)))
  const gaps = [1, 2, 3, 4, 5].map((at) => ({
    log: 'key-uses',
    why: 'Killed.',
    fromMicros: at * 60e6,
    toMicros: at * 60e6 + 3e6,
  }))
  const withGaps = { ...report, kms: { records: 1200 }, 'key-uses': { records: 34, gaps } }
  const brief = auditReportText(withGaps, true)
  t.regex(brief, new RegExp(`^ {2}Audit logs of HSMs +${records.length} records in \\d logs?$`, 'm'))
  t.regex(brief, /^ {2}Logs of services +1,234 records in \d logs$/m)
  t.regex(brief, /^5 gaps: Killed\.\n {2}When \(UTC\): 1970-01-01 00:03:00 to 00:03:02, .*00:05:02, and 2 earlier/m)
  t.regex(evidenceVerdict(withGaps), /^UNALTERED, WITH 5 GAPS: no record was changed/)
  t.regex(evidenceVerdict(report, true), /^INTACT: apart from what a reset has discarded, no record/)
  const unread = { ...withGaps, s3: { records: 0, unread: 'Away.' }, ebs: { records: 0, damage: 'Cut.' } }
  t.regex(evidenceVerdict(unread), /^NOT INTACT: .* Some of the evidence was NOT CHECKED\.$/)
})
