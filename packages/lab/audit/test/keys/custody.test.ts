import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { bundledHistory } from '../../src/provable/bundled-history.ts'
import { custodyTable } from '../../src/report/custody-table.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import {
  control,
  destroy,
  generate,
  hsm,
  logsOf,
  PLACE,
  record,
  replicate,
  request,
  type Script,
  share,
  timeOf,
  USES_LOST,
  wrap,
} from '../support/script.ts'

const BACKUP = 'backup-aaaaaaaaaaa'
const BACKUP_ARN = `arn:aws:cloudhsm:us-east-1:000000000000:backup/${BACKUP}`
const GUEST = '111122223333'
const PAY = [generate(1, 'pay'), replicate(1, 'pay')]
const DELETION = [destroy(1), destroy(1, SECOND)]

const backUp = (hsmId = FIRST, backupId = BACKUP): Script => [
  hsm('BackupTaken', { backupId }, hsmId),
  control('BackupTaken', { hsmId, backupId, size: 1, digest: backupId.slice(-4), position: 0 }),
]
const withFixed = (key: ReturnType<typeof record>, fixed: object) => ({ ...key, fixed: { ...key.fixed, ...fixed } })
const origin = (by: string, through: number) => ({ origin: { by, through, aesWrap: false } })
const READABLE = hsm('KeyGenerated', {
  record: withFixed(record(1, 'pay', { CKA_EXTRACTABLE: true }), { CKA_SENSITIVE: false }),
})

const historyOf = async (script: Script, damaged?: string) =>
  right(await keyHistoryIn(logsOf(script, damaged), 'pay', {}))
const sectionOf = async (script: Script, damaged?: string): Promise<string> =>
  custodyTable(await historyOf(script, damaged))
    .rows.map((row) => row.join(' | '))
    .join('\n')
const namesWith = async (rule: string, script: Script): Promise<ReadonlyArray<string>> =>
  evaluateFacts(right(await factsIn(logsOf(script)))).findings.flatMap((each) =>
    each.rule === rule ? each.subject.name : [],
  )

test('a key is erased only with its last HSM', async (t) => {
  const erasures = async (...script: Script) =>
    (await historyOf([...PAY, ...script])).lines.flatMap(({ what, through }) => (what === 'erased' ? through : []))
  t.deepEqual(await erasures(hsm('HsmZeroized', {})), [])
  t.deepEqual(await erasures(hsm('HsmZeroized', {}, SECOND), hsm('HsmZeroized', {})), [FIRST])
  t.deepEqual(await erasures(destroy(1), hsm('HsmZeroized', {}, SECOND)), [])
})

test('a backup has what its HSM had, also if that HSM missed a creation or a deletion', async (t) => {
  t.regex(await sectionOf([generate(1, 'pay'), ...backUp(SECOND)]), /in a backup \| nobody/)
  t.regex(await sectionOf([...PAY, destroy(1), ...backUp(SECOND)]), /is deleted, but still on hsm-b.*backup-a/s)
})

test('a deleted key can return with the shares that it had at the backup', async (t) => {
  const script = [...PAY, ...share(1, 'pay', true, 2), ...backUp(), ...share(1, 'pay', false, 3), ...DELETION]
  const pending = control('BackupDeletionStarted', { backupId: BACKUP, deletesAt: 86_400e6 })
  t.regex(await sectionOf([...script, pending]), /PENDING_DELETION: the key can return for user1, bob until 1970-01-02/)
  t.notRegex(await sectionOf([...script, control('BackupDeleted', { backupId: BACKUP })]), /user1/)
})

test('a deleted key cannot return from a missing backup', async (t) => {
  for (const [check, text] of [
    [E.right({ checked: 1, damaged: [] }), /for user1 until/],
    [E.right({ checked: 1, damaged: [BACKUP] }), /cannot be restored/],
    [E.left({ code: 'StoreLocked', message: '' }), /backups were not checked/],
  ] as const) {
    const logs = { ...logsOf([...PAY, ...backUp(), ...DELETION]), verifyBackups: async () => check }
    t.regex(custodyTable(right(await keyHistoryIn(logs, 'pay', {}))).rows.join(), text)
  }
})

test('a revoked share is listed while an HSM still has it', async (t) => {
  const script = [...PAY, ...share(1, 'pay', true, 2), ...share(1, 'pay', false, 3)]
  t.regex(await sectionOf(script.slice(0, -1)), /bob \(share on an outdated HSM\)/)
  t.notRegex(await sectionOf(script), /bob/)
})

test('the history of a key is incomplete if the audit log was rebuilt after its creation', async (t) => {
  for (const [sinkRebuiltAtMicros, count] of [
    [timeOf(-1), 0],
    [timeOf(5), 1],
  ]) {
    const { gaps, custody } = right(await keyHistoryIn({ ...logsOf(PAY), sinkRebuiltAtMicros }, 'pay', {}))
    t.deepEqual([gaps.length, custody?.unknown.length], [count, count])
  }
})

test('a cluster without HSMs holds the keys of its last backup, which does not expire', async (t) => {
  const emptied = [FIRST, SECOND].map((hsmId) => control('HsmDeleted', { hsmId }))
  t.regex(await sectionOf([...PAY, ...backUp(), ...emptied]), /comes from backup-a.*last backup does not expire/s)
})

test('a deleted key exists again if only HSMs without its deletion remain', async (t) => {
  const script = [
    READABLE,
    wrap(1, 9),
    ...backUp(),
    destroy(1),
    hsm('KeyInserted', { record: record(1, 'pay'), source: 'backup' }, SECOND),
  ]
  t.deepEqual(await namesWith('exported-key', script), [])
  t.deepEqual(await namesWith('exported-key', [...script, control('HsmDeleted', { hsmId: FIRST })]), ['pay'])
})

test('many similar backups take one row', async (t) => {
  const history = await historyOf([
    ...PAY,
    ...['a', 'b', 'c', 'd'].flatMap((each) => backUp(FIRST, `backup-${each.repeat(11)}`)),
  ])
  t.deepEqual([custodyTable(history).rows.length, custodyTable(history, true).rows.length], [3, 6])
})

test('what could not be read is never shown as nobody', async (t) => {
  const sections = [
    ...(await Promise.all(['controller', SECOND, 'key-uses'].map((log) => sectionOf([READABLE], log)))),
    await sectionOf([READABLE, USES_LOST]),
    await sectionOf([READABLE, ...backUp().slice(1)]),
  ]
  for (const section of sections) t.true(section.includes('unknown') && !section.includes('nobody'), section)
  t.regex(await sectionOf([READABLE]), /outside \| nobody/)
})

test('a bundle may lack the section, but a malformed section is refused', async (t) => {
  const { custody, ...older } = await historyOf([...PAY, wrap(1, 2), ...backUp()])
  t.regex(custodyTable(older).rows.join(), /did not record/)
  t.deepEqual(
    [undefined, custody, {}].map((each) => bundledHistory({ ...older, custody: each }) !== undefined),
    [true, true, false],
  )
})

test('an export follows the value between copies in both directions, and outside the period', async (t) => {
  const copies = [
    READABLE,
    hsm('SessionKeyCreated', { handle: 2, ...origin('copy', 1) }),
    hsm('KeyCreated', { record: record(3, 'copy'), ...origin('copy', 2) }),
    generate(4, 'kek'),
  ]
  for (const exported of [wrap(1, 4), wrap(2, 4), wrap(3, 4), request(2, 'read in the clear')]) {
    t.deepEqual(await namesWith('exported-key', [...copies, exported]), ['pay', 'copy'])
    const to = timeOf(1)
    const { custody } = right(await keyHistoryIn(logsOf([...copies, exported, destroy(3)]), 'pay', { to }))
    t.is(custody?.exports.length, 1)
  }
})

test('an equal check value joins only an unwrapped key with a wrapped one', async (t) => {
  const key = (handle: number, label: string) => ({
    record: withFixed(record(handle, label), { CKA_CHECK_VALUE: 'AQID' }),
  })
  const { custody } = await historyOf([
    hsm('KeyGenerated', key(1, 'pay')),
    hsm('KeyGenerated', key(2, 'coincidence')),
    wrap(1, 9),
    hsm('KeyCreated', { ...key(3, 'back'), ...origin('unwrap', 9) }),
  ])
  t.deepEqual(
    custody?.clusters.map(({ label }) => label),
    ['pay', 'back'],
  )
})

test('a trusted key has the other uses of its copy', async (t) => {
  const flags = { CKA_SIGN: false, CKA_VERIFY: false, CKA_ENCRYPT: false, CKA_DECRYPT: false, CKA_DERIVE: false }
  const trusted = generate(1, 'kek', { ...flags, CKA_TRUSTED: true })
  const copy = hsm('KeyCreated', { record: record(2, 'copy', { ...flags, CKA_DECRYPT: true }), ...origin('copy', 1) })
  t.deepEqual(await namesWith('trusted-key-with-other-uses', [trusted]), [])
  t.deepEqual(await namesWith('trusted-key-with-other-uses', [trusted, copy, destroy(2)]), ['kek'])
})

test('a backup is shared with the accounts that may create a cluster from it', async (t) => {
  const accounts = (...script: Script) => namesWith('shared-backup', [...PAY, ...backUp(), ...script])
  const policy = (...statements: ReadonlyArray<object>) => {
    const usual = { Effect: 'Allow', Principal: { AWS: GUEST }, Action: 'cloudhsm:CreateCluster', Resource: BACKUP_ARN }
    const Statement = statements.map((each) => ({ ...usual, ...each }))
    return control('ResourcePolicyPut', {
      backupId: BACKUP,
      policy: JSON.stringify({ Version: '2012-10-17', Statement }),
    })
  }
  t.deepEqual(await accounts(policy({ Principal: { AWS: [`arn:aws:iam::${GUEST}:role/dr`, PLACE.account] } })), [GUEST])
  t.deepEqual(await accounts(policy({ Principal: '*' })), ['everybody'])
  t.deepEqual(await accounts(policy({ Action: 'cloudhsm:DescribeBackups' })), [])
  t.deepEqual(await accounts(policy({}, { Effect: 'Deny' })), [])
  t.deepEqual(await accounts(policy({}), control('BackupDeletionStarted', { backupId: BACKUP, deletesAt: 1 })), [])
  const ram = { ...PLACE, shareArn: 'share', name: 'dr', tags: [], resourceArns: [BACKUP_ARN], principals: [GUEST] }
  t.deepEqual(await accounts(control('ResourceShareCreated', ram)), [GUEST])
  t.deepEqual(await accounts(control('ResourceShareCreated', ram), control('ResourceShareDeleted', ram)), [])
})
