import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import { OWN_USER_AGENT } from '@hsmlab/operator-api'
import { joinedAcrossHsms } from '../../src/actions/across-hsms.ts'
import type { Action } from '../../src/actions/action.ts'
import { activityIn } from '../../src/actions/activity.ts'
import { personText } from '../../src/actions/person.ts'
import { userHistoryIn } from '../../src/key-history/user-history.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { findKey } from '../../src/keys/find-key.ts'
import { keyIndexIn } from '../../src/keys/key-index.ts'
import { countOf } from '../../src/report/counts.ts'
import { CLUSTER, FIRST, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import {
  ALIAS,
  ARN,
  call,
  CALLS_LOST,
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
  step,
  timeOf,
  use,
  user,
  USES_LOST,
  wrap,
} from '../support/script.ts'

const KEY = generate(1, 'key')
const lineOf = ({ kind, by, what }: Action): string => `${kind}: ${personText(by).replace(/.*\//, '')} ${what}`
const historyOf = async (script: Script, name: string, period = {}) =>
  right(await keyHistoryIn(logsOf(script), name, period))

for (const [title, script, name, expected] of [
  ['an existing key wins over a deleted one', [KEY, destroy(1), generate(2, 'key')], 'key', 2],
  ['a deleted key is found', [KEY, destroy(1)], 'key', 1],
  ['a former label is found', [KEY, change(1, 'new', {}, 2)], 'key', 1],
  ['a current label wins over a former one', [KEY, change(1, 'new', {}, 2), generate(2, 'key')], 'key', 2],
  ['a handle wins over a label', [KEY, generate(2, '0x1')], '0x1', 1],
  ['an id is found in hexadecimal', [generate(1, '', { CKA_ID: toBase64(Uint8Array.of(0xab, 1)) })], 'AB:01', 1],
  ['an id is found as text', [generate(1, '', { CKA_ID: toBase64(Buffer.from('pay')) })], 'pay', 1],
  ['two keys with one label are ambiguous', [KEY, generate(2, 'key')], 'key', 'KeyAmbiguous'],
  [
    'the halves of a pair are one key',
    [hsm('KeyPairGenerated', { privateRecord: record(1, 'key'), publicRecord: record(2, 'key') })],
    'key',
    1,
  ],
  ['a name may begin with its cluster', [KEY], `${CLUSTER}/key`, 1],
  ['another cluster does not match', [KEY], 'cluster-bbbbbbbbbbb/key', 'KeyUnknown'],
  ['a former alias is found', [createKey(), kms('AliasPointed', ALIAS), kms('AliasDeleted', ALIAS)], 'pay', ARN],
  ['a deleted KMS key is found', [createKey(), kms('KeyDeleted')], KEY_ID, ARN],
] as const) {
  test(`in a search by name, ${title}`, async (t) => {
    const found = findKey(await keyIndexIn(logsOf(script)), name)
    t.is(E.isLeft(found) ? found.left.code : (found.right.kms?.key.arn ?? found.right.hsm[0]?.handle), expected)
  })
}

test('the history of an HSM key has each of its actions once, and none of another key', async (t) => {
  const script = [
    KEY,
    replicate(1, 'key'),
    generate(2, 'other'),
    ...share(1, 'key', true, 2),
    use(1, { user: 'bob' }),
    ...share(1, 'key', false, 3),
    use(1, REFUSED),
    use(1, { clusterId: 'cluster-bbbbbbbbbbb' }),
    call('Encrypt'),
    wrap(1, 2),
    request(1, 'read in the clear'),
    request(1, 'export', { ...REFUSED, wrappingHandle: 2 }),
    destroy(1),
    destroy(1, SECOND),
  ]
  const [own, other] = [await historyOf(script, 'key'), await historyOf(script, 'other')]
  t.deepEqual(own.lines.map(lineOf), [
    'change: user1 generated',
    'change: user1 shared',
    'use: bob sign',
    'change: user1 unshared',
    'refusal: user1 sign',
    'export: user1 exported',
    'export: user1 read in the clear',
    'refusal: user1 export',
    'change: user1 deleted',
  ])
  t.like(own.keys, [{ deletedAtMicros: timeOf(script.length - 2) }])
  t.deepEqual(other.lines.map(lineOf), [
    'change: user1 generated',
    'export: user1 wrapped another key',
    'refusal: user1 wrap',
  ])
  t.like(other.dependants, [{ kind: 'wrapped key' }])
})

const [S3_CALL, CLUSTER_CALL] = [{ eventSource: 's3.amazonaws.com' }, { eventSource: 'cloudhsm.amazonaws.com' }]
const WRONG_PASSWORD = { ...user('eve'), hsmReturn: HSM_RETURN.loginFailure }

for (const [title, script, expected] of [
  ['a change after a logout has no actor', [hsm('LoggedOut', user('user1')), KEY], ['change: - generated']],
  ['a change after a restart has no actor', [hsm('HsmBooted', { bootCounter: 2 }), KEY], ['change: - generated']],
  ["a change on hsmlab's own session has no actor", [hsm('OwnChannelOpened', {}), KEY], ['change: - generated']],
  [
    'a reused session has an actor again',
    [hsm('OwnChannelOpened', {}), hsm('ChannelOpened', {}), KEY],
    ['change: user1 generated'],
  ],
  [
    'a refused login does not change the actor',
    [...onBoth('LoginRefused', WRONG_PASSWORD), KEY],
    ['refusal: - login', 'change: user1 generated'],
  ],
  [
    'commands about different users stay apart',
    [hsm('UserCreated', user('bob')), hsm('UserCreated', user('eve'), SECOND)],
    ['change: user1 created a user', 'change: user1 created a user'],
  ],
  ['a wrap is listed once', [wrap(1, 2)], ['export: user1 exported']],
  [
    'a KMS change and its call are one action',
    [createKey(), kms('KeyDisabled'), call('DisableKey')],
    ['change: - created', 'change: carol disabled'],
  ],
  [
    'a call without an effect is listed',
    [createKey(), call('EnableKey')],
    ['change: - created', 'change: carol EnableKey'],
  ],
  [
    'a call across accounts is listed once',
    [call('Encrypt', { sharedEventID: 'a' }), call('Encrypt', { sharedEventID: 'a' })],
    ['use: carol Encrypt'],
  ],
  ['a failed call is a refusal', [call('Decrypt', { errorCode: 'DisabledException' })], ['refusal: carol Decrypt']],
  ['a dry run is a read', [call('Decrypt', { errorCode: 'DryRunOperationException' })], ['read: carol Decrypt']],
  [
    'a failed read is a refusal only if it was denied',
    ['NoSuchBucketPolicy', 'AccessDenied'].map((errorCode) => call('GetBucketPolicy', { ...S3_CALL, errorCode })),
    ['read: carol GetBucketPolicy', 'refusal: carol GetBucketPolicy'],
  ],
  [
    "hsmlab's user agent hides the caller only of hsmlab's calls",
    ['CreateHsm', 'DeleteHsm'].map((name) => call(name, { ...CLUSTER_CALL, userAgent: OWN_USER_AGENT })),
    ['change: - CreateHsm', 'change: carol DeleteHsm'],
  ],
] as const) {
  test(`among all actions, ${title}`, async (t) => {
    const { actions } = right(await activityIn(logsOf(script), { from: timeOf(0) }, () => true))
    t.deepEqual(actions.map(lineOf), [...expected])
  })
}

test('equal records of two HSMs are one action within 30 seconds, or if they have the same stamp', (t) => {
  const action = { reference: '', kind: 'login', key: '', by: '', what: '', detail: '', count: 1 } as const
  const count = (apart: number, isStamped: boolean) =>
    joinedAcrossHsms(
      [FIRST, SECOND].map((through, index) => ({
        action: { ...action, through, atMicros: index * apart },
        identity: '',
        isStamped,
      })),
    ).length
  t.deepEqual([count(30e6 - 1, false), count(30e6, false), count(30e6, true)], [1, 2, 1])
})

test("a call that names a deleted key only in its request is in that key's history", async (t) => {
  const refused = call('Decrypt', {
    resources: [],
    requestParameters: { keyId: KEY_ID },
    errorCode: 'NotFoundException',
  })
  t.like(await historyOf([createKey(), kms('KeyDeleted'), call('ListKeys', { resources: [] }), refused], ARN), {
    keys: [{ state: 'Deleted' }],
    totals: [{ kind: 'refusal', reference: 'cloudtrail/1' }],
  })
})

test("totals add up the counts of each user and outcome, and a user's history has only that user", async (t) => {
  const script = [
    KEY,
    use(1, { count: 2 }),
    use(1, { user: 'bob' }),
    use(1, REFUSED),
    use(1, { count: 3 }),
    use(1, { user: 'bobby' }),
  ]
  const { totals, lines } = await historyOf(script, 'key')
  t.deepEqual(
    totals.map(({ kind, by, count }) => `${kind} ${by} ${count}`),
    ['use user1 5', 'use bob 1', 'refusal user1 1', 'use bobby 1'],
  )
  t.like(totals[0], { firstMicros: timeOf(1), lastMicros: timeOf(4) })
  t.is(countOf(lines, 'use'), 7)
  t.deepEqual(right(await userHistoryIn(logsOf(script), 'bob', {})).lines.map(lineOf), ['use: bob sign'])
})

test('a period includes its start and the counts that reach into it, and excludes its end', async (t) => {
  const script = [KEY, use(1, { lastMicros: timeOf(3) }), use(1, { lastMicros: timeOf(3) - 1 }), use(1), use(1)]
  const { lines } = await historyOf(script, 'key', { from: timeOf(3), to: timeOf(4) })
  t.deepEqual(
    lines.map(({ atMicros }) => atMicros),
    [timeOf(1), timeOf(3)],
  )
  t.like(await keyHistoryIn(logsOf(script), 'key', { from: 5, to: 5 }), { left: { code: 'InvalidArgument' } })
})

test("actions after a move of the clock have the Region's time", async (t) => {
  const moved = step('controller', 'TimeMoved', { aheadMicros: 1000 })
  const { lines } = await historyOf([KEY, moved, use(1), request(1, 'read in the clear'), destroy(1)], 'key')
  t.deepEqual(
    lines.map(({ atMicros }) => atMicros % 1e6),
    [0, 1000, 1000, 1000],
  )
})

test('a history states the gaps and the unreadable logs that concern its key and period', async (t) => {
  const script = [KEY, createKey(), call('Encrypt'), USES_LOST, CALLS_LOST, request(1, 'delete', { isExcess: true })]
  const gapsOf = async (name: string, from = 0) => (await historyOf(script, name, { from })).gaps.map(({ log }) => log)
  t.deepEqual(await gapsOf('key'), ['key-uses', 'key-uses'])
  t.deepEqual(await gapsOf(ARN, timeOf(4)), ['cloudtrail'])
  t.deepEqual(await gapsOf(ARN, timeOf(4) + 1), [])
  for (const [name, log] of [
    ['key', SECOND],
    ['key', 'key-uses'],
    [ARN, 'kms'],
  ] as const)
    t.like(await historyOf([...script, step(log, 'OfALaterRelease')], name), { broken: [{ log }] })
  t.like(right(await keyHistoryIn(logsOf(script, 'cloudtrail-events'), ARN, {})), { broken: [DAMAGE] })
})
