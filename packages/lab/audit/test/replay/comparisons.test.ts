import { rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { replayDiff } from '../../src/diff/diff.ts'
import { keyIndexIn } from '../../src/keys/key-index.ts'
import { verifyLogs } from '../../src/replay/verify.ts'
import { encryptedOf } from '../../src/resources/encrypted.ts'
import { resourcesOf } from '../../src/resources/resources.ts'
import { dataFolder } from '../support/data-folder.ts'
import { FIRST, logs, memoryLog, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  ALIAS,
  ARN,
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
  PLACE,
  pointAt,
  replicate,
  type Script,
  type Step,
  step,
  user,
} from '../support/script.ts'

test('a damaged log fails the verification of a replay, unless its HSM has left the cluster', async (t) => {
  for (const [script, same] of [
    [[], false],
    [[control('HsmDeleted', { hsmId: FIRST })], false],
    [[control('HsmDeleted', { hsmId: SECOND })], true],
    [
      [
        control('HsmReplacementStarted', {
          hsmId: SECOND,
          lane: 3,
          origin: 'backup',
          replacementId: 'hsm-ccccccccccc',
        }),
      ],
      true,
    ],
  ] as const) {
    const sources = logsOf(script, SECOND).sources.filter(({ log }) => log !== 'key-uses')
    t.like(await verifyLogs(logs(sources)), { right: { same } })
  }
})

test('a live state that is truncated or cannot be fetched fails the verification, and a stopped HSM does not', async (t) => {
  for (const [answer, state] of [
    [E.right({ length: 0, bytes: new Uint8Array(0) }), 'different'],
    [E.left(DAMAGE), 'broken'],
    [E.left({ code: 'SwitchedOff', message: '' }), 'unchecked'],
  ] as const)
    t.like(right(await verifyLogs(logs([{ ...memoryLog(FIRST, []), live: async () => answer }]))).logs, [{ state }])
})

test('a diff shows the effect of each event, also if only one HSM has it', async (t) => {
  const cases: ReadonlyArray<readonly [Step, ...ReadonlyArray<string>]> = [
    [generate(1, 'key'), 'added key'],
    [replicate(1, 'key')],
    [change(1, 'key', { CKA_SIGN: false }, 2), 'key sign false'],
    [destroy(1), 'removed key'],
    [hsm('UserDeleted', user('user1')), 'user cluster-coverage inconsistent'],
    [
      hsm('QuorumValueSet', { ...user('admin', 'admin'), service: 'user', value: 2 }),
      'cluster user-quorum inconsistent',
    ],
    [createKey(), 'added kms-key'],
    [kms('KeyDisabled'), 'kms-key state Disabled'],
    [kms('AliasPointed', ALIAS), 'added alias'],
    [
      kms('GrantCreated', {
        keyArn: ARN,
        grantId: '1'.repeat(64),
        grantee: CAROL,
        issuer: CAROL,
        operations: ['Decrypt'],
      }),
      'added grant',
    ],
    [step('s3', 'BucketCreated', { ...PLACE, bucket: 'pay', owner: PLACE.account }), 'added bucket'],
  ]
  const root = await dataFolder(
    t,
    cases.map(([event]) => event),
  )
  for (const [index, [, ...expected]] of cases.entries()) {
    const { changes } = right(await replayDiff(root, pointAt(index - 1), pointAt(index)))
    const texts = changes.flatMap(({ change: how, kind, fields }) =>
      how === 'changed' ? fields.map(({ name, to }) => `${kind} ${name} ${String(to)}`) : `${how} ${kind}`,
    )
    t.deepEqual(texts, expected)
  }
  const overall = right(await replayDiff(root, pointAt(-1), undefined)).changes.map(({ kind }) => kind)
  t.deepEqual(overall, ['cluster', 'user', 'kms-key', 'alias', 'grant', 'bucket'])
  t.like(await replayDiff(root, pointAt(1), pointAt(0)), { left: { code: 'InvalidArgument' } })
  rmSync(join(root, 'kms'), { recursive: true })
  t.like(right(await replayDiff(root, pointAt(0), undefined)).broken, [{ log: 'kms' }])
})

test('the resources for a search tell deleted keys from renamed ones, and need every log', async (t) => {
  const root = await dataFolder(t, [
    generate(1, 'old'),
    change(1, 'new', {}, 2),
    generate(2, 'gone'),
    destroy(2),
    createKey(),
    kms('KeyDeletionScheduled', { days: 7 }),
  ])
  const read = () => resourcesOf(root, { contents: new Map(), files: new Map([['locked', undefined]]) })
  const { present, destroyed, lostKmsKeys, unread } = right(await read())
  t.deepEqual(
    [present, destroyed].map((list) => list.flatMap(({ kind, title }) => (kind.endsWith(' key') ? title : []))),
    [['secret key "new"'], ['secret key "gone"']],
  )
  t.deepEqual([lostKmsKeys, unread], [1, ['file locked']])
  rmSync(join(root, 'kms'), { recursive: true })
  t.true(E.isLeft(await read()))
})

test('encrypted data is lost with its key, but a replica can still decrypt a ciphertext', async (t) => {
  const names = { kind: 'file', name: '', title: '' } as const
  const candidates = [
    { ...names, keyArn: ARN, keyIds: [] },
    { ...names, keyIds: [KEY_ID] },
    { ...names, keyIds: [] },
  ]
  const replica = createKey({ region: 'eu-west-1', arn: ARN.replace('us-east-1', 'eu-west-1') })
  const lostAfter = async (...script: Script) => {
    const index = await keyIndexIn(logsOf([createKey(), ...script]))
    const deleted = index.kmsKeys.flatMap(({ key, deletedAtMicros }) => (deletedAtMicros === undefined ? [] : key))
    return encryptedOf(candidates, index.kms, deleted).map(({ lostKeys }) => lostKeys.length)
  }
  t.deepEqual(await lostAfter(kms('KeyDisabled')), [0, 0])
  t.deepEqual(await lostAfter(kms('KeyDeletionScheduled', { days: 7 })), [1, 1])
  t.deepEqual(await lostAfter(kms('KeyDeleted')), [1, 1])
  t.deepEqual(await lostAfter(replica, kms('KeyDeleted')), [1, 0])
})
