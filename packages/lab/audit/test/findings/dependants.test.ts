import * as E from 'fp-ts/lib/Either.js'
import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import type { LogName } from '@hsmlab/operator-api'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import type { Logs } from '../../src/logs/log-source.ts'
import { dependantTable } from '../../src/report/key-history-tables.ts'
import { logs, memoryLog } from '../support/memory-logs.ts'

type StoredEvent = readonly [log: LogName, type: string, data: object]

const PLACE = { account: '000000000000', region: 'us-east-1' }
const arnOf = (resource: string): string => `arn:aws:kms:us-east-1:000000000000:${resource}`
const [ID, OTHER_ID] = ['11111111-1111-4111-8111-111111111111', '22222222-2222-4222-8222-222222222222']
const [KEY, OTHER] = [arnOf(`key/${ID}`), arnOf(`key/${OTHER_ID}`)]
const GROUP = 'arn:aws:logs:us-east-1:000000000000:log-group:/app'
const materialId = '1'.repeat(64)

const key = (keyId: string): StoredEvent => {
  const kind = { manager: 'CUSTOMER', origin: 'EXTERNAL', spec: 'SYMMETRIC_DEFAULT', usage: 'ENCRYPT_DECRYPT' }
  const content = { description: '', policy: '{}', tags: [], materials: [{ materialId, sealed: 'c2VhbGVk' }] }
  return ['kms', 'KeyCreated', { ...PLACE, ...kind, ...content, keyId, arn: arnOf(`key/${keyId}`) }]
}
const alias = (keyArn: string): StoredEvent => [
  'kms',
  'AliasPointed',
  { ...PLACE, aliasArn: arnOf('alias/pay'), name: 'alias/pay', keyArn },
]
const bucket = (
  name: string,
  KMSMasterKeyID: string,
  { account: owner, region } = PLACE,
): ReadonlyArray<StoredEvent> => {
  const Rules = [{ ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'aws:kms', KMSMasterKeyID } }]
  return [
    ['s3', 'BucketCreated', { bucket: name, owner, region }],
    ['s3', 'BucketSet', { bucket: name, setting: 'encryption', value: { Rules } }],
  ]
}
const EBS: StoredEvent = ['ebs', 'DefaultsSet', { ...PLACE, isEncrypted: false, keyId: KEY }]
const settings = { keyArn: KEY, retentionDays: 0, isProtected: false }
const LOG_GROUP: StoredEvent = [
  'log-groups',
  'LogGroupCreated',
  { arn: GROUP, name: '/app', groupClass: 'STANDARD', tags: [], settings },
]

const logsWith = (...more: ReadonlyArray<StoredEvent>): Logs => {
  const all = [key(ID), key(OTHER_ID), alias(KEY), ...more]
  const payloadsOf = (name: LogName) =>
    all.flatMap(([log, type, data], at) =>
      log === name ? [utf8Bytes(JSON.stringify({ at, data, type, version: 1 }))] : [],
    )
  return logs([...new Set(all.map(([log]) => log))].map((log) => memoryLog(log, payloadsOf(log))))
}

const rightOf = <A>(result: E.Either<Readonly<{ message: string }>, A>): A => {
  if (E.isLeft(result)) throw new Error(result.left.message)
  return result.right
}

test("a key's dependants include the settings that name it in any form, and no others", async (t) => {
  const stored = logsWith(
    ...Object.entries({
      arn: KEY,
      id: ID,
      alias: 'alias/pay',
      'alias-arn': arnOf('alias/pay'),
      other: OTHER,
      none: 'alias/none',
    }).flatMap(([name, keyId]) => bucket(name, keyId)),
    ...bucket('other-account', 'alias/pay', { ...PLACE, account: '111122223333' }),
    ...bucket('other-region', KEY, { ...PLACE, region: 'eu-west-1' }),
    EBS,
    LOG_GROUP,
  )
  const history = rightOf(await keyHistoryIn(stored, ID, {}))
  t.deepEqual(
    dependantTable(history, history.dependants).rows.map((row) => row.slice(1, 3)),
    [
      ...['arn', 'id', 'alias', 'alias-arn'].map((name) => [`s3://${name}`, 'uploads with the default key fail']),
      ['000000000000/us-east-1', 'new volumes with the default key fail'],
      [GROUP, 'would be lost'],
    ],
  )
})

test('a bucket leads to the key that its alias names now', async (t) => {
  const keyOf = async (...more: ReadonlyArray<StoredEvent>) =>
    rightOf(await keyHistoryIn(logsWith(...bucket('pay', 'alias/pay'), ...more), 's3://pay', {})).keys[0]?.name
  t.is(await keyOf(), KEY)
  t.is(await keyOf(alias(OTHER)), OTHER)
  await t.throwsAsync(keyOf(['kms', 'AliasDeleted', { aliasArn: arnOf('alias/pay') }]), {
    message: /has no default KMS key/,
  })
})

const STATES: Readonly<Record<string, readonly [ReadonlyArray<StoredEvent>, ...ReadonlyArray<string | undefined>]>> = {
  enabled: [[], 'low unused-key', undefined, undefined],
  disabled: [
    [['kms', 'KeyDisabled', { arn: KEY }]],
    undefined,
    'medium disabled-key-with-dependants',
    'medium disabled-key-with-dependants',
  ],
  'pending deletion': [
    [['kms', 'KeyDeletionScheduled', { arn: KEY, days: 7 }]],
    undefined,
    'medium deleting-key-in-setting',
    'high deleting-key-with-data',
  ],
  deleted: [
    [['kms', 'KeyDeleted', { arn: KEY }]],
    undefined,
    'medium missing-key-material',
    'high missing-key-material',
  ],
  'pending import': [
    [['kms', 'KeyMaterialExpired', { arn: KEY, materialId }]],
    undefined,
    'medium missing-key-material',
    'high missing-key-material',
  ],
}

for (const [state, [changes, ...expected]] of Object.entries(STATES)) {
  test(`a key that is ${state} is evaluated by its dependants: none, a setting, or data`, async (t) => {
    for (const [index, dependants] of [bucket('pay', OTHER), [EBS], [LOG_GROUP]].entries()) {
      const { findings } = evaluateFacts(rightOf(await factsIn(logsWith(...dependants, ...changes))))
      const own = findings.filter(({ subject }) => subject.id === KEY)
      t.deepEqual(
        own.map(({ severity, rule }) => `${severity} ${rule}`),
        [expected[index] ?? []].flat(),
      )
      if (index === 1) t.notRegex(own[0]?.message ?? '', /lost|decrypted/)
    }
  })
}
