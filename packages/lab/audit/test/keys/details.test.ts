import test from 'ava'
import type { Action } from '../../src/actions/action.ts'
import { activityIn } from '../../src/actions/activity.ts'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { kmsKeyLifeIn } from '../../src/key-life/kms-key-life.ts'
import { kmsAlgorithm } from '../../src/keys/algorithms.ts'
import { FIRST, logs, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  ALIAS,
  ARN,
  call,
  CAROL,
  change,
  createKey,
  destroy,
  generate,
  hsm,
  KEY_ID,
  kms,
  logsOf,
  onBoth,
  record,
  REFUSED,
  replicate,
  request,
  type Script,
  share,
  timeOf,
  user,
} from '../support/script.ts'

const KEY = generate(1, 'key')
const historyOf = async (script: Script, name = 'key') => right(await keyHistoryIn(logsOf(script), name, {}))
const textOf = ({ what, detail }: Action): string => `${what} ${detail}`.trim()

test('a refusal of a handle that no key had yet is not in the history of the later key', async (t) => {
  const refused = request(1, 'delete', REFUSED)
  t.deepEqual(
    (await historyOf([refused, KEY, refused])).lines.map(({ kind }) => kind),
    ['change', 'refusal'],
  )
})

test('a history names what each change did, and shows the newest state with its holders', async (t) => {
  const imported = hsm('KeyCreated', {
    record: record(1, 'old', { CKA_EXTRACTABLE: true }),
    origin: { by: 'import', through: 0, aesWrap: false },
  })
  const { lines, keys } = await historyOf([
    imported,
    change(1, 'key', {}, 2),
    replicate(1, 'key'),
    ...share(1, 'key', true, 3),
  ])
  t.is(lines.map(textOf)[0], 'imported as "old", extractable')
  t.deepEqual(lines[1]?.detail.split(', ').sort(), [
    'CKA_EXTRACTABLE from true to false',
    'CKA_LABEL from "old" to "key"',
  ])
  t.is(lines.map(textOf)[2], 'shared with bob')
  t.like(keys, [{ label: 'key', owner: 'user1', sharedWith: ['bob'], hsms: [FIRST, SECOND] }])
})

test('a deleted key exists again only in a later generation', async (t) => {
  for (const [generation, deletedAtMicros] of [
    [1, timeOf(1)],
    [2, undefined],
  ]) {
    const again = hsm('KeyInserted', { record: { ...record(1, 'key'), generation } }, SECOND)
    t.is((await historyOf([KEY, destroy(1), again])).keys[0]?.deletedAtMicros, deletedAtMicros)
  }
})

test('each change of a KMS key is joined with the call of its own operation', async (t) => {
  const grant = { keyArn: ARN, grantId: '1'.repeat(64), grantee: CAROL, issuer: CAROL, operations: ['Decrypt'] }
  const cases = [
    [createKey(), 'CreateKey', 'created'],
    [kms('KeyPolicyPut', { policy: '{}' }), 'PutKeyPolicy', 'policy changed'],
    [kms('GrantCreated', grant), 'CreateGrant', 'granted'],
    [kms('GrantRevoked', grant), 'RevokeGrant', 'grant revoked'],
    [kms('AliasPointed', ALIAS), 'CreateAlias', 'alias added'],
    [kms('AliasPointed', ALIAS), 'UpdateAlias', 'alias added'],
    [kms('AliasDeleted', ALIAS), 'DeleteAlias', 'alias removed'],
    [kms('KeyRotationDisabled'), 'DisableKeyRotation', 'rotation disabled'],
    [kms('KeyDeletionScheduled', { days: 7 }), 'ScheduleKeyDeletion', 'deletion scheduled'],
    [kms('KeyDeletionCancelled'), 'CancelKeyDeletion', 'deletion cancelled'],
    [kms('KeyEnabled'), 'EnableKey', 'enabled'],
    [kms('KeyEnabled'), 'EnableKey', 'enabled'],
  ] as const
  const script = cases.flatMap(([event, operation]) => [event, call(operation)])
  t.deepEqual(
    (await historyOf(script, ARN)).lines.map(({ operation, what }) => [operation, what]),
    cases.map(([, ...names]) => names),
  )
  t.like(await kmsKeyLifeIn(logsOf(script), KEY_ID), { right: { arn: ARN } })
  t.like(await kmsKeyLifeIn(logsOf(script, 'kms'), KEY_ID), { left: DAMAGE })
})

test('changes of users and quorums are actions', async (t) => {
  const data = { ...user('bob'), service: 'user', value: 2 }
  const script = ['UserCreated', 'PasswordChanged', 'QuorumValueSet', 'UserDeleted'].flatMap((type) =>
    onBoth(type, data),
  )
  const { actions } = right(await activityIn(logsOf(script), { from: timeOf(0) }, () => true))
  t.deepEqual(
    actions.map((action) => `${action.by} ${textOf(action)}`),
    [
      'user1 created a user bob, crypto-user',
      'user1 changed a password of bob',
      'bob set a quorum value 2 for user',
      'user1 deleted a user bob, crypto-user',
    ],
  )
})

test('without a log of uses, a history states its blind spot, and no key is called unused', async (t) => {
  const older = logs(logsOf([KEY]).sources.filter(({ log }) => log !== 'key-uses'))
  t.regex(right(await keyHistoryIn(older, 'key', {})).blindSpots?.join() ?? '', /not on record in this data folder/)
  t.deepEqual((await historyOf([KEY])).blindSpots, [])
  const report = evaluateFacts(right(await factsIn(older)))
  t.false(report.findings.some(({ rule }) => rule === 'unused-key'))
  t.regex(report.notes.join(), /1 key may or may not be unused/)
})

test('only RSA and elliptic curves count as vulnerable to quantum computers', (t) => {
  for (const [spec, name, isQuantumVulnerable, nistCategory] of [
    ['SYMMETRIC_DEFAULT', 'AES-256', false, 5],
    ['HMAC_384', 'HMAC-384', false, undefined],
    ['ML_DSA_65', 'ML-DSA-65', false, 3],
    ['RSA_4096', 'RSA-4096', true, 0],
    ['ECC_NIST_P384', 'EC secp384r1', true, 0],
    ['ECC_NIST_EDWARDS25519', 'Ed25519', true, 0],
  ] as const)
    t.like(kmsAlgorithm(spec), { name, isQuantumVulnerable, nistCategory })
})
