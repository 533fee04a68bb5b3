import test from 'ava'
import { CANNOT_REACH } from '@hsmlab/aws-kms'
import { activityIn } from '../../src/actions/activity.ts'
import { userHistoryIn } from '../../src/key-history/user-history.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { bundledHistory } from '../../src/provable/bundled-history.ts'
import type { Period } from '../../src/replay/when.ts'
import { accessTable } from '../../src/report/access-table.ts'
import { actionsCsv } from '../../src/report/actions-csv.ts'
import { CLUSTER, FIRST, provisioned, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import {
  ARN,
  call,
  cloneSettings,
  control,
  createKey,
  destroy,
  generate,
  hsm,
  KEY_ID,
  kms,
  logsOf,
  NEW,
  onBoth,
  record,
  replicate,
  restore,
  type Script,
  share,
  step,
  type Step,
  timeOf,
  use,
  user,
} from '../support/script.ts'

const BACKUP = 'backup-aaaaaaaaaaa'
const CLONE = 'cluster-bbbbbbbbbbb'
/** Steps 0 to 3. */
const PAY = [...onBoth('UserCreated', user('bob')), generate(1, 'pay'), replicate(1, 'pay')]
const SHARE = share(1, 'pay', true, 2)
const UNSHARE = share(1, 'pay', false, 3)
const WAIT = Array.from({ length: 10 }, () => use(9))
const refusedLogin = (username: string, hsmReturn = 163) => hsm('LoginRefused', { ...user(username), hsmReturn })
const LOCK = Array.from({ length: 6 }, () => refusedLogin('bob'))
const MFA = onBoth('PasswordChanged', { ...user('bob'), signer: { publicKey: 'AAAA', mfa: true } })
const RESET = onBoth('PasswordChanged', { ...user('bob'), changedAt: 2 })
const backUp = (backupId = BACKUP): Script => [
  hsm('BackupTaken', { backupId }),
  control('BackupTaken', { hsmId: FIRST, backupId, size: 1, digest: backupId.slice(-4), position: 0 }),
]

const historyOf = async (script: Script, period: Period = {}, damaged?: string) =>
  right(await keyHistoryIn(logsOf(script, damaged), 'pay', period))
/** The rows of a user, with the numbers of the steps as times. */
const rowsOf = async (name: string, ...query: Parameters<typeof historyOf>) =>
  accessTable(await historyOf(...query), (micros) => String((micros - timeOf(0)) / 1e6))
    ?.rows.filter(([who]) => who === name)
    .map((row) => row.slice(1).join(' '))

test('a period lists the holders whose access overlaps it, with their whole intervals', async (t) => {
  const script = [...PAY, ...SHARE, ...WAIT, ...UNSHARE]
  t.deepEqual(await rowsOf('bob', script, { from: timeOf(8), to: timeOf(9) }), ['4 17 share'])
  t.deepEqual(await rowsOf('bob', script, { to: timeOf(4) }), [])
  t.deepEqual(await rowsOf('bob', script, { from: timeOf(17) }), [])
  t.deepEqual(await rowsOf('admin', script), ["2 now admin (can set a holder's password)"])
})

test('an HSM that has missed an unshare is named, until it leaves the cluster', async (t) => {
  const script = [...PAY, ...SHARE, ...UNSHARE.slice(0, 1), ...WAIT]
  t.deepEqual(await rowsOf('bob', script), ['4 6 share', `6 now share, only on ${SECOND}`])
  t.is(
    (await rowsOf('bob', [...script, control('HsmDeleted', { hsmId: SECOND })]))?.[1],
    `6 17 share, only on ${SECOND}`,
  )
})

test('the times of holders are on the moved clock', async (t) => {
  const moved = step('controller', 'TimeMoved', { aheadMicros: 100e6 }, (at) => ({ at }))
  const ahead = { ...moved, payloadAt: (at: number) => moved.payloadAt(at + 100e6) }
  t.deepEqual(await rowsOf('bob', [...PAY, ...SHARE, ahead, ...UNSHARE]), ['4 108 share'])
})

test('a backup keeps the holders that it had until its last copy is deleted', async (t) => {
  const copy = 'backup-ccccccccccc'
  const script = [...PAY, ...SHARE, ...backUp(), ...UNSHARE, ...backUp('backup-bbbbbbbbbbb'), destroy(1)]
  const copying = { backupId: copy, sourceBackup: BACKUP, destinationRegion: 'eu-west-1', tags: [] }
  const [first, second] = [BACKUP, copy].map((backupId) => control('BackupDeleted', { backupId }))
  t.deepEqual(await rowsOf('bob', [...script, first!]), ['4 9 share', `6 13 share, in ${BACKUP}`])
  t.is(
    (await rowsOf('bob', [...script, control('BackupCopyStarted', copying), first!, second!]))?.[1],
    `6 15 share, in ${copy} and 1 earlier backup`,
  )
  t.deepEqual(await rowsOf('bob', [...script, first!], { from: timeOf(13) }), [])
})

test("a backup has its holders from the HSM's record on, although the controller's clock is ahead", async (t) => {
  const [taken, recorded] = backUp() as [Step, Step]
  const misdated = { ...recorded, payloadAt: (at: number) => recorded.payloadAt(at + 3600e6) }
  const script = [...PAY, ...SHARE, taken, misdated, ...UNSHARE, ...WAIT]
  t.deepEqual(await rowsOf('bob', script, { from: timeOf(12), to: timeOf(14) }), [`6 now share, in ${BACKUP}`])
})

test('a clone has its own holders, and keeps its source until it is deleted', async (t) => {
  const [, , ...filling] = restore([user('mallory', 'admin')], [record(1, 'pay')]).slice(0, -1)
  const creation = [...PAY, ...backUp(), control('ClusterCreationStarted', { ...cloneSettings([]), clusterId: CLONE })]
  const script = [...creation, hsm('HsmProvisioned', { ...provisioned(NEW, 3), clusterId: CLONE }, NEW), ...filling]
  t.deepEqual(await rowsOf('mallory', script), [`13 now admin (can set a holder's password), in the clone ${CLONE}`])
  const deleted = [...creation, control('BackupDeleted', { backupId: BACKUP })]
  t.is((await rowsOf('user1', deleted))?.[1], `4 now owner, in ${BACKUP}`)
  t.is(
    (await rowsOf('user1', [...deleted, control('ClusterDeleted', { clusterId: CLONE })]))?.[1],
    `4 8 owner, in ${BACKUP}`,
  )
})

test("a key's quorum is a condition for its users", async (t) => {
  const key = record(1, 'pay')
  const guarded = { ...key, fixed: { ...key.fixed, quorum: { manage: 3, use: 2 } } }
  t.deepEqual(await rowsOf('user1', onBoth('KeyGenerated', { record: guarded })), [
    '0 now owner, signing needs 2 approvals',
  ])
})

test('an unreadable log or backup is reported, and so is a bundle of an earlier release', async (t) => {
  t.regex(String(await rowsOf('?', PAY, {}, SECOND)), /hsm-b.*cannot be read/)
  t.regex(String(await rowsOf('?', [...PAY, ...backUp().slice(1)])), /1 backup is in no readable log/)
  const { access, ...older } = await historyOf(PAY)
  t.regex(String(accessTable(bundledHistory(older)!)?.rows), /did not record/)
  t.truthy(bundledHistory({ ...older, access }))
  t.falsy(bundledHistory({ ...older, access: { holders: [{ user: 'bob' }], unknown: [] } }))
})

test("the changes to an account are in a key's history only while the user is a holder", async (t) => {
  const changes = [...MFA, ...LOCK, ...RESET]
  const { lines } = await historyOf([...PAY, ...changes, ...SHARE, ...changes, ...UNSHARE, ...changes])
  t.deepEqual(
    lines.slice(1).map(({ what, detail }) => `${what}: ${detail}`),
    [
      'shared: with bob',
      'turned MFA on: for bob, with a new password',
      'locked a user: bob, after too many failed logins',
      'changed a password: of bob',
      'unlocked a user: bob',
      'turned MFA off: for bob',
      'unshared: from bob',
    ],
  )
})

test('a user without any action has the keys that the user could use, also in the CSV file', async (t) => {
  const history = right(await userHistoryIn(logsOf([...PAY, generate(2, 'other'), ...SHARE]), 'Bob', {}))
  t.is(
    [...actionsCsv([], history)].slice(1).join('').replaceAll('"', '').trim(),
    `1970-01-01T00:01:45.000Z,,holder,0x0000000000000001,bob,,share,1,share,,,${CLUSTER},pay,`,
  )
})

test('a refused login names its user, unless the HSM never had that name', async (t) => {
  const script = [...PAY, ...LOCK, refusedLogin('bob'), hsm('UserDeleted', user('bob'))]
  const logs = logsOf([...script, refusedLogin('bob', 157), refusedLogin('my_password', 157)])
  const { actions } = right(await activityIn(logs, {}, ({ kind }) => kind === 'refusal'))
  t.deepEqual(
    actions.slice(-4).map(({ by, detail }) => `${by}: ${detail}`),
    [
      'bob: The password or the second factor was wrong.',
      'bob: The user is locked out.',
      'bob: The HSM has no user of this name and role.',
      ': The HSM has no user of this name and role.',
    ],
  )
})

test('a use that an outage failed is not a refusal', async (t) => {
  const refusals = [
    { code: 'CKR_DEVICE_ERROR' },
    { code: 'CKR_FUNCTION_FAILED', isOutage: true },
    { code: 'CKR_DEVICE_ERROR', isOutage: false },
    { code: 'CKR_FUNCTION_FAILED' },
  ]
  const { lines } = await historyOf([
    ...PAY,
    ...refusals.map((each) => use(1, { refusal: { ...each, reason: 'No.' } })),
  ])
  t.deepEqual(
    lines.slice(1).map(({ kind }) => kind),
    ['failure', 'failure', 'refusal', 'refusal'],
  )
})

test('a call to KMS is a failure if the service or the HSMs of its key store were down', async (t) => {
  const store = { storeId: 'cks-1', name: 'store', clusterId: CLUSTER, trustAnchor: 'PEM', sealedPassword: 'AAAA' }
  const connection = (state: string, more = {}) => kms(`KeyStore${state}`, { storeId: 'cks-1', ...more })
  const fail = (errorCode: string, errorMessage = `${ARN} is unavailable.`) =>
    call('Encrypt', { errorCode, errorMessage })
  const invalid = fail('KMSInvalidStateException')
  const script = [
    kms('KeyStoreCreated', store),
    createKey({ origin: 'AWS_CLOUDHSM', backing: { ...store, backingId: '00', handle: 1 } }),
    connection('Connected'),
    fail('KMSInternalException'),
    fail('KMSInvalidStateException', CANNOT_REACH),
    fail('AccessDeniedException'),
    connection('Failed', { errorCode: 'NETWORK_ERRORS' }),
    invalid,
    connection('Disconnected'),
    invalid,
  ]
  const { lines, access } = right(await keyHistoryIn(logsOf(script), KEY_ID, {}))
  t.deepEqual(
    lines.flatMap(({ what, kind }) => (what === 'Encrypt' ? kind : [])),
    ['failure', 'failure', 'refusal', 'failure', 'refusal'],
  )
  t.regex(String(access?.unknown), /Callers of KMS/)
})
