import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { emptyAuditHead, HSM_RETURN } from '@hsmlab/domain/hsm'
import type { Progress } from '../../src/logs/progress.ts'
import { hsmLogs } from '../../src/provable/provable-logs.ts'
import { attributedRecords } from '../../src/records/attributed-records.ts'
import { auditRecords } from '../../src/records/records.ts'
import { storedAudit } from '../../src/records/stored-audit.ts'
import { verifyAuditBatch } from '../../src/records/verdicts.ts'
import { auditReportText } from '../../src/records/evidence-text.ts'
import { withVerdicts } from '../../src/records/kept-audit.ts'
import { verifyAudit } from '../../src/records/verify.ts'
import { auditCsv } from '../../src/report/audit-csv.ts'
import { auditPage } from '../../src/report/page.ts'
import { auditPeriod } from '../../src/report/period.ts'
import { auditChainOf, dataFolder, put, signed } from '../support/data-folder.ts'
import { CLUSTER, FIRST, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  call,
  CALLS_LOST,
  control,
  createKey,
  generate,
  hsm,
  type Script,
  step,
  timeOf,
  user,
  USES_LOST,
} from '../support/script.ts'

const { records, head } = auditChainOf([generate(1, 'key')])
const HEAD = signed(head)
const FORGED = { ...HEAD, head: { ...head, length: 1 } }
const ALTERED = records.map((each, index) => (index === 2 ? { ...each, record: { ...each.record, session: 9 } } : each))

for (const [state, changes, intact, provable] of [
  ['that is complete', {}, true, records.length],
  ['with an altered record', { records: ALTERED }, false, 2],
  ['with a removed record', { records: records.toSpliced(1, 1) }, false, 1],
  ['without its last record', { records: records.slice(0, -1) }, false, records.length - 1],
  ['with only a signed head left', { records: [] }, false, 0],
  ['with a forged head', { heads: [HEAD, FORGED] }, false, records.length],
  ['with a malformed signature', { heads: [{ ...HEAD, signature: HEAD.identityKey }] }, false, records.length],
  ['that has forked', { forked: [FIRST] }, false, records.length],
] as const) {
  test(`an audit log ${state} is ${intact ? 'intact' : 'not intact, and is provable only up to the damage'}`, async (t) => {
    const kept = withVerdicts({ records, heads: [HEAD], forked: [], repairs: [], ...changes })
    t.deepEqual(
      kept.verdicts.map(({ findings, forgedHeads }) => findings.length + forgedHeads === 0),
      [intact],
    )
    let entries = 0
    for (const log of hsmLogs(kept)) right(await log.read(() => (entries += 1)))
    t.is(entries, provable)
  })
}

test('a batch is checked against the heads that it covers, and earlier records are not missing', (t) => {
  t.deepEqual(verifyAuditBatch(FIRST, records.slice(1, -1), [HEAD, FORGED]), { forgedHeads: 0, findings: [] })
  t.is(verifyAuditBatch(FIRST, records.slice(0, 1), [FORGED]).forgedHeads, 1)
  t.like(verifyAuditBatch(FIRST, records.slice(1).toSpliced(1, 1), []).findings, [{ _tag: 'RecordsRemoved' }])
})

test('a record is attributed to the user of its session, until a logout or a restart', (t) => {
  const lastBy = (...script: Script) =>
    attributedRecords(auditChainOf([...script, generate(1, 'key')]).records).at(-1)?.by
  t.is(lastBy(hsm('LoginRefused', { ...user('eve'), hsmReturn: HSM_RETURN.loginFailure })), 'user1')
  t.is(lastBy(hsm('LoginSucceeded', { ...user('bob'), session: 2 })), 'user1')
  t.is(lastBy(hsm('LoggedOut', user('user1'))), undefined)
  t.is(lastBy(hsm('HsmBooted', { bootCounter: 2 })), undefined)
})

test("an operation on another user's account names both users", (t) => {
  const [login, creation] = attributedRecords(auditChainOf([hsm('UserCreated', user('bob'))]).records).slice(-2)
  t.deepEqual([login?.by, login?.about, creation?.by, creation?.about], ['user1', undefined, 'user1', 'bob'])
})

test('records behind a gap are read unless the sink has received them again, and only with its key', async (t) => {
  const kept = step('audit-sink', 'RecordsKept', { clusterId: CLUSTER, hsmId: FIRST, audit: records.slice(2) })
  const root = await dataFolder(t, [generate(1, 'key'), kept], records.slice(0, 3))
  t.deepEqual(right(await storedAudit(root)).records, records)
  put(root, 'keys/audit-sink.json', '')
  t.like(await storedAudit(root), { left: { code: 'MacKeyMissing' } })
})

const REPAIR = { why: 'Damaged.', keptIn: 'damaged-1' }
const LEFT = control('HsmDeleted', { hsmId: FIRST })
const SINK_REPAIRED = step('audit-sink', 'LogRepaired', {
  ...REPAIR,
  atMicros: timeOf(9),
  records: 1,
  damaged: [],
  signatures: [],
  sound: [],
})

for (const [cause, script, text] of [
  ['lost counts of uses', [USES_LOST], /key-uses {2}NOT INTACT/],
  ['lost calls', [call('Encrypt'), CALLS_LOST], /has lost records of calls/],
  [
    'a shortened log of calls',
    [call('Encrypt'), step('cloudtrail', 'HistoryClosed', { length: 2 })],
    /cloudtrail-events {2}NOT INTACT/,
  ],
  [
    'a repaired log',
    [createKey(), step('cloudtrail', 'LogRepaired', { ...REPAIR, log: 'kms', isReset: false, lost: 1, dropped: 0 })],
    /kms .* unaltered since its repair/,
  ],
  [
    'a fork of one of two HSMs',
    [
      step('audit-sink', 'AuditHeadSigned', signed(emptyAuditHead(SECOND))),
      step('audit-sink', 'LogForked', { hsmId: SECOND, from: 0, length: 1 }),
    ],
    /hsm-b+ .*NOT INTACT/,
  ],
  [
    'a record that a deleted HSM cannot resend',
    [generate(1, 'key'), generate(2, 'lost'), LEFT, SINK_REPAIRED],
    /Audit records lost/,
  ],
] as const) {
  test(`a data folder with ${cause} fails its verification`, async (t) => {
    const report = right(await verifyAudit(await dataFolder(t, script, records)))
    t.false(report.sound)
    t.regex(auditReportText(report), text)
  })
}

test('a data folder passes its verification only with all logs, and without a loss of a host', async (t) => {
  const root = await dataFolder(t, [
    createKey(),
    call('Encrypt'),
    step('cloudtrail', 'HistoryClosed', { length: 1 }),
    LEFT,
    SINK_REPAIRED,
  ])
  const passes = async () => right(await verifyAudit(root)).sound
  t.true(await passes())
  for (const name of ['audit', 'kms', 'controller', 'keys/client-proxy.json']) {
    renameSync(join(root, name), join(root, 'aside'))
    t.false(await passes(), name)
    rmSync(join(root, name), { recursive: true, force: true })
    renameSync(join(root, 'aside'), join(root, name))
  }
  const loss = { id: '1', service: 'audit-sink', kind: 'forgotten', atMicros: 1, missing: [] }
  for (const other of [{ service: 'region' }, { kind: 'restored' }, { atMicros: timeOf(9) }, undefined]) {
    put(root, 'keys/host-losses.json', { losses: [loss, { ...loss, ...other }] })
    t.is(await passes(), other === undefined)
  }
  put(root, 'keys/elsewhere', 'client-proxy-2\nhsm-node-us-east-1b\nregion\n')
  put(root, 'keys/host-losses.json', { losses: [loss] })
  const report = right(await verifyAudit(root))
  t.like(report, { sound: false, hostLosses: [loss] })
  t.regex(auditReportText(report), /key-uses-2 +NOT CHECKED.*us-east-1b +NOT CHECKED.*kms +NOT CHECKED/s)
})

test('every reader of the audit log reports its progress', async (t) => {
  const root = await dataFolder(t, [generate(1, 'first'), generate(2, 'second')])
  const readers: ReadonlyArray<(progress: Progress) => Promise<unknown>> = [
    (progress) => auditRecords(root, {}, {}, progress),
    (progress) => verifyAudit(root, undefined, progress),
    (progress) => auditPeriod(root, {}, progress),
  ]
  for (const read of readers) {
    const counts = new Map<string, number>()
    await read((log, done) => counts.set(log, done))
    t.is(counts.get('audit'), right(await auditRecords(root)).length)
  }
})

test('the report has the records of its period, and calls the logs intact only if every check passes', async (t) => {
  const root = await dataFolder(
    t,
    [1, 2, 3].map((handle) => generate(handle, `key${handle}`)),
  )
  const span = { from: timeOf(1), to: timeOf(2) }
  const period = right(await auditPeriod(root, span))
  t.deepEqual(
    right(await auditRecords(root, {}, span)).map((each) => each.record.keyHandle),
    [2],
  )
  t.deepEqual([...auditCsv(period)].join('').match(/user1|key\d/g), ['user1', 'key2'])
  t.is(right(period.findings).findings.filter(({ rule }) => rule === 'unused-key').length, 2)
  const { verified, activity } = period
  for (const defect of [
    undefined,
    { verified: { ...verified, sound: false } },
    { activity: { ...activity, broken: [{ log: 'kms', ...DAMAGE }] } },
    { activity: { ...activity, gaps: [{ log: 'key-uses', why: '', fromMicros: 1, toMicros: 2 }] } },
    { logs: [...period.logs, { name: SECOND, findings: [], published: E.left(DAMAGE) }] },
  ])
    t.is(
      auditPage({ ...period, ...defect }, { actions: '', holders: '', records: '', uses: '' }).includes(
        'The logs are intact.',
      ),
      defect === undefined,
    )
})
