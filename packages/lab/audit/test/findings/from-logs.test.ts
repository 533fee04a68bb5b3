/** Each rule, from the events in the logs to the finding. */
import test from 'ava'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { findingsSarif } from '../../src/findings/sarif.ts'
import { inventoryCycloneDx } from '../../src/inventory/cyclonedx.ts'
import { inventoryOf } from '../../src/inventory/inventory.ts'
import { CLUSTER, FIRST, provisioned, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  ARN,
  call,
  CAROL,
  change,
  control,
  createKey,
  destroy,
  generate,
  hsm,
  KEY_ID,
  kms,
  logsOf,
  onBoth,
  PLACE,
  pointAt,
  record,
  REFUSED,
  replicate,
  request,
  type Script,
  type Step,
  step,
  timeOf,
  use,
  user,
  USES_LOST,
  wrap,
} from '../support/script.ts'

type Cases = Readonly<Record<string, readonly [Script, ...expected: ReadonlyArray<string>]>>

const check = (kinds: ReadonlyArray<string>, before: Script, cases: Cases): void => {
  for (const [title, [script, ...expected]] of Object.entries(cases)) {
    test(`${title} gives ${expected.join(' and ') || 'no finding'}`, async (t) => {
      const { findings, broken } = evaluateFacts(right(await factsIn(logsOf([...before, ...script]))))
      t.deepEqual(broken, [])
      const own = findings.filter(({ subject }) => kinds.includes(subject.kind))
      t.deepEqual(
        own.map(({ severity, rule }) => `${severity} ${rule}`),
        expected,
      )
    })
  }
}

const KEY = generate(1, 'key')
const OPEN = { CKA_EXTRACTABLE: true }
const GUARDED = { ...OPEN, CKA_WRAP_WITH_TRUSTED: true }
const guardedRecord = record(1, 'key', GUARDED)
const READABLE = hsm('KeyGenerated', {
  record: { ...guardedRecord, fixed: { ...guardedRecord.fixed, CKA_SENSITIVE: false } },
})
const BY_CLI = { program: 'cloudhsm-cli' }

check(['hsm-key'], [], {
  'a protected key in use': [[KEY, use(1)]],
  'a key without a use': [[KEY], 'low unused-key'],
  'a key whose only use was refused': [[KEY, use(1, REFUSED)], 'low unused-key'],
  'a use of the same handle in another cluster': [
    [KEY, use(1, { clusterId: 'cluster-bbbbbbbbbbb' })],
    'low unused-key',
  ],
  'a key from before a loss of counts': [[KEY, use(2), USES_LOST]],
  'a key from after a loss of counts': [[USES_LOST, KEY], 'low unused-key'],
  'a key from which another was derived': [
    [KEY, hsm('SessionKeyCreated', { handle: 2, origin: { by: 'derive', through: 1, aesWrap: false } })],
  ],
  'an extractable key': [[generate(1, 'key', OPEN), use(1)], 'high extractable-key'],
  'a deleted extractable key': [[generate(1, 'key', OPEN), destroy(1)]],
  'a deletion that one HSM missed': [[KEY, replicate(1, 'key'), destroy(1)]],
  'a key whose only HSM was deleted': [[KEY, control('HsmDeleted', { hsmId: FIRST })]],
  'a key that was protected later': [
    [generate(1, 'key', OPEN), change(1, 'key', {}, 2), use(1)],
    'low once-extractable-key',
  ],
  'a change that one HSM missed': [
    [generate(1, 'key', OPEN), replicate(1, 'key', OPEN), change(1, 'key', {}, 2), use(1)],
    'low once-extractable-key',
  ],
  'a key that is not sensitive': [[READABLE, use(1)], 'high readable-key'],
  'a read in the clear': [[READABLE, request(1, 'read in the clear')], 'high readable-key', 'high exported-key'],
  'a refused read in the clear': [[KEY, use(1), request(1, 'read in the clear', REFUSED)]],
  'a wrap under an untrusted key': [
    [KEY, generate(2, 'other', OPEN), wrap(2, 1)],
    'high extractable-key',
    'high exported-key',
  ],
})

const TRUSTED = {
  CKA_ENCRYPT: false,
  CKA_DECRYPT: false,
  CKA_SIGN: false,
  CKA_VERIFY: false,
  CKA_WRAP: true,
  CKA_TRUSTED: true,
}
const vault = (more: object = {}): Script => [generate(2, 'vault', { ...TRUSTED, ...more }), use(2, BY_CLI)]
const unwrap = (mutable: object): Script => [
  hsm('KeyCreated', { record: record(3, 'back', mutable), origin: { by: 'unwrap', through: 2, aesWrap: true } }),
  destroy(3),
]
const [THROUGH, OTHER_USES] = ['high extractable-through-trusted-key', 'high trusted-key-with-other-uses']

check(['hsm-key'], [generate(1, 'key', GUARDED), use(1, BY_CLI)], {
  'a wrap under a safe trusted key': [[...vault(), wrap(1, 2)]],
  'an unprotected unwrap after a wrap': [[...vault(), wrap(1, 2), ...unwrap(OPEN)], 'high exported-key'],
  'an unprotected unwrap before a wrap': [[...vault(), ...unwrap(OPEN), wrap(1, 2)]],
  'a protected unwrap after a wrap': [[...vault(), wrap(1, 2), ...unwrap({})]],
  'a trusted key whose owner runs an application': [[...vault(), use(1)], THROUGH, 'high trusted-key-of-application'],
  'an unmodifiable trusted key of an application': [
    [...vault({ CKA_MODIFIABLE: false }), use(1)],
    'high trusted-key-of-application',
  ],
  'a trusted key that could decrypt earlier': [
    [...vault({ CKA_DECRYPT: true }), change(2, 'vault', TRUSTED, 2)],
    OTHER_USES,
  ],
  'a trusted key that decrypts but cannot wrap': [vault({ CKA_DECRYPT: true, CKA_WRAP: false }), OTHER_USES],
  'a key that is no longer trusted': [[...vault({ CKA_DECRYPT: true }), change(2, 'vault', { CKA_WRAP: true }, 2)]],
  'a trusted key that encrypts': [vault({ CKA_ENCRYPT: true }), OTHER_USES],
  'a trusted key that signs': [vault({ CKA_SIGN: true }), OTHER_USES],
  'a trusted key that verifies': [vault({ CKA_VERIFY: true }), OTHER_USES],
  'a trusted key that derives': [vault({ CKA_DERIVE: true }), OTHER_USES],
  'a trusted key that unwraps without a template': [vault({ CKA_UNWRAP: true }), THROUGH],
  'an extractable trusted key': [vault(OPEN), 'high extractable-key', THROUGH, 'high trusted-key-extractable'],
  'a trusted key that only trusted keys can wrap': [vault(GUARDED), 'high trusted-key-extractable'],
})

const fromKey = (handle: number, by: string, through: number, more = {}): Step =>
  hsm('SessionKeyCreated', { handle, origin: { by, through, aesWrap: by === 'unwrap' }, ...more })
const read = (handle: number): Step => request(handle, 'read in the clear', BY_CLI)
const gone = (handle: number): Step => hsm('SessionKeyDestroyed', { handle })
const OTHER_VAULT = [generate(4, 'other vault', TRUSTED), use(4, BY_CLI)]
const SESSION_KEY = hsm('SessionKeyGenerated', { handle: 9 })
const EXPORTED = 'high exported-key'
const withCheckValue = (value: string, ...key: Parameters<typeof record>) => {
  const plain = record(...key)
  return { ...plain, fixed: { ...plain.fixed, CKA_CHECK_VALUE: value } }
}
const tokenUnwrap = (value: string): Step =>
  hsm('KeyCreated', {
    record: withCheckValue(value, 3, 'back', GUARDED),
    origin: { by: 'unwrap', through: 2, aesWrap: true },
  })
const KEY_WITH_CHECK = hsm('KeyGenerated', { record: withCheckValue('AQID', 1, 'key', GUARDED) })

check(['hsm-key'], [KEY_WITH_CHECK, ...vault(), wrap(1, 2)], {
  'an unwrapped session key that never left': [[fromKey(3, 'unwrap', 2), gone(3)]],
  'an exposed session key that nobody read': [[fromKey(3, 'unwrap', 2, { isExposed: true }), gone(3)], EXPORTED],
  'a read of an unwrapped session key': [[fromKey(3, 'unwrap', 2), read(3), gone(3)], EXPORTED],
  'a refused read of an unwrapped session key': [[fromKey(3, 'unwrap', 2), request(3, 'read in the clear', REFUSED)]],
  'a read of a copy of an unwrapped session key': [[fromKey(3, 'unwrap', 2), fromKey(5, 'copy', 3), read(5)], EXPORTED],
  'a read after an unwrap with a copy of the trusted key': [
    [fromKey(5, 'copy', 2), fromKey(3, 'unwrap', 5), read(3)],
    EXPORTED,
  ],
  'a read after an unwrap with another trusted key': [[...OTHER_VAULT, fromKey(3, 'unwrap', 4), read(3)]],
  'an unwrapped session key that became an extractable token key': [
    [fromKey(3, 'unwrap', 2), change(3, 'kept', OPEN), change(3, 'kept', {}, 2), destroy(3)],
    EXPORTED,
  ],
  'an unwrapped session key with an extractable token copy': [
    [
      fromKey(3, 'unwrap', 2),
      hsm('KeyCreated', { record: record(5, 'copy', OPEN), origin: { by: 'copy', through: 3, aesWrap: false } }),
      destroy(5),
    ],
    EXPORTED,
  ],
  'an unwrapped session key under a session key': [[SESSION_KEY, fromKey(3, 'unwrap', 2), wrap(3, 9)], EXPORTED],
  'an unwrapped session key under the same trusted key': [[fromKey(3, 'unwrap', 2), wrap(3, 2)]],
  'an unwrapped session key under another safe key': [[...OTHER_VAULT, fromKey(3, 'unwrap', 2), wrap(3, 4)]],
  'a read at the end of a chain of wraps': [
    [...OTHER_VAULT, fromKey(3, 'unwrap', 2), wrap(3, 4), fromKey(5, 'unwrap', 4), read(5)],
    EXPORTED,
  ],
  'a read before the next wrap of a chain': [
    [...OTHER_VAULT, fromKey(3, 'unwrap', 2), fromKey(5, 'unwrap', 4), read(5), wrap(3, 4)],
  ],
  'an unsafe wrap of an unwrapped token key of unknown value': [
    [SESSION_KEY, tokenUnwrap('BAUG'), wrap(3, 9), destroy(3)],
    EXPORTED,
  ],
  'an unsafe wrap of the unwrapped value of one of two keys': [
    [generate(6, 'second', GUARDED), wrap(6, 2), SESSION_KEY, tokenUnwrap('AQID'), wrap(3, 9), destroy(3)],
    EXPORTED,
  ],
  'a wrap between two reads of unwrapped session keys': [
    [fromKey(3, 'unwrap', 2), read(3), generate(6, 'second', GUARDED), wrap(6, 2), fromKey(5, 'unwrap', 2), read(5)],
    EXPORTED,
    EXPORTED,
  ],
})

const publicVault = record(2, 'vault.pub', TRUSTED)
const privateVault = record(4, 'vault', { ...TRUSTED, CKA_WRAP: false, CKA_TRUSTED: false })
const PAIR = hsm('KeyPairGenerated', {
  publicRecord: { ...publicVault, fixed: { ...publicVault.fixed, CKA_CLASS: 'CKO_PUBLIC_KEY' } },
  privateRecord: { ...privateVault, fixed: { ...privateVault.fixed, CKA_CLASS: 'CKO_PRIVATE_KEY' } },
})

check(['hsm-key'], [KEY_WITH_CHECK, PAIR, wrap(1, 2)], {
  'an unwrap with a private key': [[fromKey(3, 'unwrap', 4)]],
  'a read after an unwrap with a private key': [[fromKey(3, 'unwrap', 4), read(3)], EXPORTED],
  'a read after an unwrap with a copy of a private key': [
    [fromKey(5, 'copy', 4), fromKey(3, 'unwrap', 5), read(3)],
    EXPORTED,
  ],
})

const admin = (name: string, mfa = true, publicKey = 'AAAA') => ({ ...user(name, 'admin'), signer: { mfa, publicKey } })
const quorum = (value: number) => ({ ...admin('admin'), service: 'user', value })
const failures = (name: string): Script =>
  Array.from({ length: 6 }, () => onBoth('LoginRefused', { ...admin(name), hsmReturn: HSM_RETURN.loginFailure })).flat()
const INCONSISTENT = 'high users-out-of-step'
const BEST_PRACTICE = [
  ...onBoth('UserCreated', user('second', 'admin')),
  ...['admin', 'second'].flatMap((name) => onBoth('PasswordChanged', admin(name))),
  ...onBoth('QuorumValueSet', quorum(2)),
]

check(['cluster', 'user'], BEST_PRACTICE, {
  'a cluster with two zones, two admins, MFA and a quorum': [[]],
  'a degraded HSM': [[control('HsmDegraded', { hsmId: SECOND, reason: '' })]],
  'the deletion of one of two HSMs': [[control('HsmDeleted', { hsmId: SECOND })], 'medium one-zone'],
  'a cluster without HSMs': [[FIRST, SECOND].map((hsmId) => control('HsmDeleted', { hsmId }))],
  'the deletion of the second admin': [onBoth('UserDeleted', admin('second')), 'medium one-admin'],
  'a locked admin': [failures('second'), 'medium one-admin'],
  'a lock of all admins': [[...failures('admin'), ...failures('second')], 'high one-admin'],
  'a lock on one HSM': [failures('second').slice(1), INCONSISTENT],
  'an admin without MFA on one HSM': [
    [hsm('PasswordChanged', admin('second', false), SECOND)],
    INCONSISTENT,
    'medium admin-without-mfa',
  ],
  'another key for approvals on one HSM': [[hsm('PasswordChanged', admin('second', true, 'BBBB'))], INCONSISTENT],
  'a user on one HSM': [[hsm('UserCreated', user('bob'), SECOND)], INCONSISTENT],
  'a password change on one HSM': [[hsm('PasswordChanged', { ...user('user1'), changedAt: 5 })], INCONSISTENT],
  'a quorum of one on one HSM': [[hsm('QuorumValueSet', quorum(1), SECOND)], 'medium no-quorum'],
})

const ROTATE = kms('KeyRotationEnabled', { days: 365, nextAt: 1e15 })
const SCHEDULE = kms('KeyDeletionScheduled', { days: 7 })
const PENDING = { errorCode: 'KMSInvalidStateException', errorMessage: `${ARN} is pending deletion.` }
const policy = (more: object): Step => {
  const statement = { Effect: 'Allow', Principal: '*', Action: 'kms:Decrypt', Resource: '*' }
  const Statement = [
    { ...statement, Principal: { AWS: CAROL } },
    { ...statement, ...more },
  ]
  return kms('KeyPolicyPut', { policy: JSON.stringify({ Version: '2012-10-17', Statement }) })
}

check(['kms-key'], [], {
  'a new KMS key': [[createKey()], 'low rotation-off', 'low unused-key'],
  'an AWS managed key': [[createKey({ manager: 'AWS' })]],
  'a disabled KMS key': [[createKey(), kms('KeyDisabled')]],
  'a used asymmetric key': [[createKey({ spec: 'RSA_2048' }), call('Decrypt')]],
  'a used replica': [[createKey({ primaryRegion: 'eu-west-1' }), call('ReEncrypt')]],
  'a KMS key that was only described or refused': [
    [createKey(), ROTATE, call('DescribeKey'), call('Encrypt', { errorCode: 'AccessDenied' })],
    'low unused-key',
  ],
  'a use that only KMS has recorded': [
    [
      createKey(),
      ROTATE,
      kms('KeysUsed', { uses: [{ arn: ARN, operation: 'Encrypt', requestId: KEY_ID, usedAt: 1 }] }),
    ],
  ],
})

check(['kms-key'], [createKey(), ROTATE, call('Encrypt')], {
  'a policy for everybody': [[policy({})], 'high open-key-policy'],
  'a policy that denies everybody': [[policy({ Effect: 'Deny' })]],
  'a policy for everybody in one account': [
    [policy({ Condition: { StringEquals: { 'kms:CallerAccount': PLACE.account } } })],
  ],
  'a policy for everybody until a time that has passed': [
    [policy({ Condition: { DateLessThan: { 'aws:CurrentTime': '2020-01-01' } } })],
  ],
  'a call after a deletion was scheduled': [[SCHEDULE, call('Decrypt', PENDING)], 'high deleting-key-in-use'],
  'an unauthorized call after a deletion was scheduled': [[SCHEDULE, call('Decrypt', { errorCode: 'AccessDenied' })]],
  'a call during an earlier, cancelled deletion': [
    [SCHEDULE, call('Decrypt', PENDING), kms('KeyDeletionCancelled'), SCHEDULE],
  ],
})

test('a policy that is too large to evaluate leaves its rule undecided', async (t) => {
  const patterns = Array.from({ length: 20 }, (_, index) => `*${String.fromCodePoint(97 + index)}*`)
  const Condition = { StringLike: { 'aws:UserAgent': patterns }, StringNotLike: { 'aws:UserAgent': '*' } }
  const { undecided } = evaluateFacts(right(await factsIn(logsOf([createKey(), policy({ Condition })]))))
  t.like(undecided, [{ id: `open-key-policy/missing:${KEY_ID}`, severity: 'high' }])
})

test('a condition that hsmlab cannot evaluate leaves the rule undecided, and is named', async (t) => {
  const Condition = { IpAddress: { 'aws:VpcSourceIp': '10.0.0.0/16' } }
  const { undecided } = evaluateFacts(right(await factsIn(logsOf([createKey(), policy({ Condition })]))))
  t.like(undecided, [{ id: `open-key-policy/missing:${KEY_ID}` }])
  t.regex(JSON.stringify(undecided), /cannot evaluate its conditions on aws:VpcSourceIp\./)
})

const STORE = {
  storeId: 'cks-11111111111111111',
  clusterId: CLUSTER,
  name: 'store',
  sealedPassword: 'AAAA',
  trustAnchor: 'CA',
}

check(['key-store'], [kms('KeyStoreCreated', STORE), kms('KeyStoreConnecting', STORE)], {
  'a connecting key store': [[]],
  'a connected key store': [[kms('KeyStoreConnected', STORE)]],
  'a disconnected key store': [[kms('KeyStoreDisconnected', STORE)], 'medium key-store-disconnected'],
  'a failed key store': [
    [kms('KeyStoreFailed', { ...STORE, errorCode: 'USER_NOT_FOUND' })],
    'medium key-store-disconnected',
  ],
})

const alarm = (more: object): Step =>
  step('cloudwatch', 'AlarmPut', {
    ...PLACE,
    arn: 'arn:aws:cloudwatch:us-east-1:000000000000:alarm:health',
    settings: {
      AlarmName: 'health',
      ActionsEnabled: true,
      AlarmActions: [],
      InsufficientDataActions: [],
      OKActions: [],
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmUnhealthy',
      Dimensions: [{ Name: 'ClusterId', Value: CLUSTER }],
      Statistic: 'Maximum',
      ComparisonOperator: 'GreaterThanOrEqualToThreshold',
      Threshold: 1,
      Period: 60,
      EvaluationPeriods: 1,
      ...more,
    },
  })

check(['alarm'], [], {
  'a correct alarm': [[alarm({})]],
  'an alarm on a mistyped metric': [[alarm({ MetricName: 'HsmUnhealty' })], 'high alarm-without-metric'],
  'an alarm that always fires': [[alarm({ Threshold: 0 })], 'high alarm-with-wrong-rule'],
})

test('the fix for an inconsistent user repeats the command that missed an HSM', async (t) => {
  for (const [missed, command] of [
    [hsm('UserCreated', user('bob')), /user create --username bob .* --approval/],
    [hsm('UserDeleted', { ...user('user1'), changedAt: 5 }), /user delete --username user1/],
    [hsm('PasswordChanged', { ...user('user1'), changedAt: 5 }), /user change-password --username user1/],
  ] as const) {
    const { findings } = evaluateFacts(right(await factsIn(logsOf([...BEST_PRACTICE, missed]))))
    t.regex(findings[0]?.mend.typed?.at(-1) ?? '', command)
  }
})

test('the findings at a past moment include its event, and no later one', async (t) => {
  const all = logsOf([KEY, use(1), createKey(), call('Encrypt')])
  const unusedAt = async (index: number) =>
    evaluateFacts(right(await factsIn(all, { at: pointAt(index) }))).findings.flatMap(({ rule, subject }) =>
      rule === 'unused-key' ? subject.name : [],
    )
  t.deepEqual(await Promise.all([-1, 0, 1, 2, 3].map(unusedAt)), [[], ['key'], [], [KEY_ID], []])
})

test('a damaged log is reported, and makes SARIF and CycloneDX incomplete', async (t) => {
  const script = [
    KEY,
    createKey(),
    call('DescribeKey'),
    alarm({}),
    step('s3', 'BucketCreated', { ...PLACE, bucket: 'pay', owner: PLACE.account }),
  ]
  for (const damaged of [undefined, SECOND, 'kms', 'key-uses', 'cloudtrail-events', 'cloudwatch', 's3']) {
    const facts = right(await factsIn(logsOf(script, damaged)))
    const [report, isWhole] = [evaluateFacts(facts), damaged === undefined]
    t.deepEqual(
      report.broken.map(({ log }) => log),
      isWhole ? [] : [damaged],
    )
    t.is(
      report.findings.some(({ subject }) => subject.name === 'key'),
      damaged !== 'key-uses' && damaged !== SECOND,
    )
    t.like(findingsSarif(report, { version: '', uri: '' }), {
      runs: [{ invocations: [{ executionSuccessful: isWhole }] }],
    })
    t.like(inventoryCycloneDx(inventoryOf(facts), { version: '', uuid: '' }), {
      compositions: [{ aggregate: isWhole ? 'complete' : 'incomplete' }],
    })
  }
  t.like(await factsIn(logsOf(script, 'controller')), { left: DAMAGE })
})

test('the inventory lists the existing keys with their algorithms, ages and last uses', async (t) => {
  const script = [
    KEY,
    use(1),
    use(1),
    generate(2, 'gone'),
    destroy(2),
    createKey({ spec: 'RSA_2048' }),
    kms('KeyDisabled'),
  ]
  const { keys } = inventoryOf(right(await factsIn(logsOf(script), { at: pointAt(86_400) })))
  t.deepEqual(
    keys.map(({ name, type, algorithm, state, ageDays, lastUse }) => [
      name,
      type,
      algorithm.name,
      algorithm.isQuantumVulnerable,
      state,
      ageDays,
      lastUse?.atMicros,
    ]),
    [
      ['key', 'secret-key', 'AES-256', false, 'Enabled', 1, timeOf(2)],
      [KEY_ID, 'private-key', 'RSA-2048', true, 'Disabled', 0, undefined],
    ],
  )
})

test('a key that was extractable in another cluster is reported in the cluster that received it', async (t) => {
  const source = 'hsm-ccccccccccc' as typeof FIRST
  const script = [
    step(source, 'HsmProvisioned', { ...provisioned(source, 3), clusterId: 'cluster-bbbbbbbbbbb' }),
    hsm('KeyGenerated', { record: record(1, 'key', OPEN) }, source),
    hsm('KeyChanged', { what: 'attributes', record: record(1, 'key', {}, 2) }, source),
    replicate(1, 'key'),
  ]
  const { findings } = evaluateFacts(right(await factsIn(logsOf(script))))
  t.is(findings.find(({ rule }) => rule === 'once-extractable-key')?.subject.clusterId, CLUSTER)
})
