import test from 'ava'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { Fault } from '@hsmlab/operator-api'
import { type Action, EXERCISES, inOrder, progressOf, type ActionDetail } from '../src/index.ts'

const [A, B, C] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'] as unknown as readonly [HsmId, HsmId, HsmId]
const SECOND = 1_000_000

/** Builds one action per second. */
const inTurn = (...all: ReadonlyArray<ActionDetail | readonly [HsmId, ActionDetail]>): ReadonlyArray<Action> =>
  all.map((each, i) => {
    const atMicros = (i + 1) * SECOND
    return '_tag' in each ? { atMicros, what: each } : { atMicros, log: each[0], what: each[1] }
  })

const notesOf = (name: string, actions: ReadonlyArray<Action>): ReadonlyArray<string> => {
  const exercise = EXERCISES.find((each) => each.name === name)
  return exercise === undefined ? [] : progressOf(exercise, actions).done.map(({ note }) => note)
}

const stepsOf = (name: string): number => EXERCISES.find((each) => each.name === name)?.steps.length ?? 0

const made = (handle: number, label = 'k', isPrivate = false): ActionDetail => ({
  _tag: 'KeyMade',
  handle,
  label,
  isPrivate,
})
const copied = (handle: number): ActionDetail => ({ _tag: 'KeyCopied', handle, label: 'k', isPrivate: false })
const deleted = (handle: number): ActionDetail => ({ _tag: 'KeyDeleted', handle })
const signed = (handle: number, label: string, lastMicros = Infinity): ActionDetail => ({
  _tag: 'Signed',
  handle,
  label,
  lastMicros,
})
const steady = signed(9, 'steady-1')
const killed = (zone: string): Fault => ({ fault: 'kill-az', zone: zone as AvailabilityZone })
const began = (zone: string): ActionDetail => ({
  _tag: 'FaultBegan',
  id: zone,
  fault: killed(zone),
  text: `kill-az ${zone}`,
})
const ended = (zone: string): ActionDetail => ({ ...began(zone), _tag: 'FaultEnded' }) as ActionDetail
const cluster = { clusterId: 'cluster-1' }
const user = (username: string, role = 'crypto-user'): ActionDetail => ({ _tag: 'UserCreated', username, role })
const asked = (operation: string, ...ids: ReadonlyArray<string>): ActionDetail => ({
  _tag: 'Asked',
  operation,
  ids,
  isOwn: false,
})
const started = (name: string | undefined, hsmType: string, backupId?: string): ReadonlyArray<ActionDetail> => [
  asked('CreateCluster', cluster.clusterId),
  { _tag: 'ClusterStarted', ...cluster, name, hsmType, backupId },
]
const hsmCreated = (hsmId: HsmId, clusterId = cluster.clusterId): ReadonlyArray<ActionDetail> => [
  asked('CreateHsm', clusterId, hsmId),
  { _tag: 'HsmCreated', clusterId, hsmId },
]
const backupTaken: ActionDetail = { _tag: 'BackupTaken', ...cluster, backupId: 'backup-1' }
const disconnected = (storeId: string): ReadonlyArray<ActionDetail> => [
  asked('DisconnectCustomKeyStore', storeId),
  { _tag: 'StoreDisconnected', storeId },
]
const key = { arn: 'arn:1' }
const kmsKey = (description: string): ActionDetail => ({ _tag: 'KmsKeyMade', ...key, description, storeId: 'cks-1' })
const refused = (operation: string, arn = key.arn): ActionDetail => ({
  _tag: 'CallRefused',
  operation,
  code: 'KMSInvalidStateException',
  keyArns: [arn],
})

/** For each exercise, the actions that complete all its steps. */
const WHOLE: Readonly<Record<string, ReadonlyArray<Action>>> = {
  'make-a-cluster': inTurn(
    ...started('learn-cluster', 'hsm2m.medium'),
    ...hsmCreated(A),
    asked('InitializeCluster', cluster.clusterId),
    { _tag: 'ClusterInitialized', ...cluster },
    { _tag: 'ClusterActivated', ...cluster },
    user('alice'),
    ...hsmCreated(B),
  ),
  'sign-a-file': inTurn([A, made(1, 'contract-7', true)], [B, copied(1)], signed(1, 'contract'), [A, deleted(1)]),
  'lose-a-zone': inTurn(steady, began('us-east-1a'), steady, [A, made(2, 'away-7')], ended('us-east-1a'), [
    C,
    copied(2),
  ]),
  'key-on-one-hsm': inTurn(
    began('us-east-1b'),
    began('us-east-1c'),
    [A, made(4, 'lonely')],
    ended('us-east-1b'),
    ended('us-east-1c'),
    [B, copied(4)],
  ),
  quorum: inTurn(
    user('ben', 'admin'),
    { _tag: 'QuorumKeyRegistered', username: 'ben' },
    { _tag: 'QuorumValueSet', service: 'user', value: 2 },
    { _tag: 'TokenApproved', username: 'admin', approvals: 2 },
    user('carol'),
  ),
  'restore-a-backup': inTurn(
    [A, made(5, 'precious-7')],
    asked('CreateHsm', cluster.clusterId, B),
    backupTaken,
    [A, deleted(5)],
    ...started('learn-restored', 'hsm2m.medium', 'backup-1'),
    ...hsmCreated(C),
  ),
  'key-store-disconnected': inTurn(
    kmsKey('learn-letter'),
    ...disconnected('cks-1'),
    refused('Decrypt'),
    asked('ConnectCustomKeyStore', 'cks-1'),
    { _tag: 'StoreConnected', storeId: 'cks-1' },
    { _tag: 'KmsKeyUsed', ...key, operation: 'Decrypt' },
  ),
  'object-without-key': inTurn(
    kmsKey('learn-diary'),
    { _tag: 'ObjectStored', bucket: 'b', key: 'o', keyArn: key.arn },
    { _tag: 'KmsDeletionScheduled', ...key },
    refused('GetObject'),
    { _tag: 'KmsKeyEnabled', ...key },
    { _tag: 'KmsKeyUsed', ...key, operation: 'Decrypt' },
  ),
  'read-the-audit': inTurn(
    user('auditor'),
    [A, { _tag: 'LoginRefused', username: 'auditor' }],
    [A, made(6, 'trace-7')],
    deleted(6),
  ),
  'from-hsm1-to-hsm2m': inTurn(
    ...started('learn-hsm1', 'hsm1.medium'),
    { _tag: 'ClusterActivated', ...cluster },
    ...hsmCreated(B),
    asked('ModifyCluster', cluster.clusterId),
    { _tag: 'TypeChangeStarted', ...cluster, hsmType: 'hsm2m.medium' },
    { _tag: 'TypeChanged', ...cluster },
  ),
}

for (const { name, steps } of EXERCISES) {
  test(`${name} is complete after its last action, and not earlier`, (t) => {
    const actions = WHOLE[name] ?? []
    t.is(notesOf(name, actions).length, steps.length)
    t.is(notesOf(name, actions.slice(0, -1)).length, steps.length - 1)
  })
}

test('a continuously signing program completes the step that waits for a signature after a zone loss', (t) => {
  const until = (seconds: number): Action => ({
    atMicros: SECOND,
    untilMicros: (seconds + 3) * SECOND,
    what: signed(9, 'steady-1', seconds * SECOND),
  })
  const lost: Action = { atMicros: 10 * SECOND, what: began('us-east-1a') }
  t.is(notesOf('lose-a-zone', [until(60), lost]).length, 3)
  t.is(notesOf('lose-a-zone', [until(9), lost]).length, 2)
})

test('a zone that is already down completes the step that asks to stop it', (t) => {
  t.is(notesOf('lose-a-zone', inTurn(began('us-east-1a'), steady, steady)).length, 3)
  t.is(notesOf('lose-a-zone', inTurn(began('us-east-1a'), ended('us-east-1a'), steady, steady)).length, 1)
})

test('a key created before or after the zone outage does not count', (t) => {
  const actions = inTurn(steady, began('us-east-1a'), steady, ended('us-east-1a'), [A, made(2, 'away-7')])
  t.is(notesOf('lose-a-zone', actions).length, 3)
})

test('starting over with another key is not blocked by the first attempt', (t) => {
  const again = inTurn(
    [A, made(1, 'contract-11', true)],
    [B, copied(1)],
    [A, deleted(1)],
    [A, made(2, 'contract-22', true)],
  )
  const rest = inTurn([B, copied(2)], signed(2, 'contract-22'), [A, deleted(2)]).map((action) => ({
    ...action,
    atMicros: action.atMicros + 10 * SECOND,
  }))
  t.is(notesOf('sign-a-file', [...again, ...rest]).length, stepsOf('sign-a-file'))
  t.regex(notesOf('sign-a-file', [...again, ...rest])[0] ?? '', /contract-22/)
})

test("the shell rejects AWS commands when hsmlab's endpoint is not set", (t) => {
  const commands = EXERCISES.flatMap(({ steps }) => steps.flatMap(({ command, look = '' }) => [command, look]))
  const calls = commands.flatMap((command) => command.match(/(?<![\w./:-])aws +\S+( \S+)?/g) ?? [])
  t.true(calls.length > 10)
  t.deepEqual(new Set(calls), new Set(['aws --endpoint-url ${AWS_ENDPOINT_URL:?}']))
})

test('keys, users, signatures and clusters of other programs complete no step', (t) => {
  const others = inTurn(
    [A, made(1, 'tls', true)],
    kmsKey('payroll'),
    { _tag: 'KmsKeyUsed', ...key, operation: 'Encrypt' },
    { _tag: 'LoginRefused', username: 'kmsuser' },
    user('benchmark', 'admin'),
    made(2, 'contracts-of-2026', true),
    signed(1, 'tls'),
    ...started(undefined, 'hsm2m.medium'),
    ...started('production', 'hsm1.medium'),
    began('us-east-1a'),
    user('kmsuser'),
  )
  for (const { name } of EXERCISES) t.deepEqual(notesOf(name, others), [], name)
  t.deepEqual(notesOf('read-the-audit', inTurn(user('auditor'), { _tag: 'LoginRefused', username: 'user1' })), [
    'auditor',
  ])
})

test('a step waits for its own key, zone, cluster or key store', (t) => {
  const ticks = (name: string, ...all: ReadonlyArray<ActionDetail>): number => notesOf(name, inTurn(...all)).length
  t.is(ticks('sign-a-file', made(1, 'contract-7', true), copied(1), signed(2, 'contract-2')), 2)
  t.is(ticks('lose-a-zone', steady, began('us-east-1b'), began('us-east-1c')), 1)
  t.is(ticks('lose-a-zone', steady, began('us-east-1a'), signed(1, 'tls')), 2)
  t.is(ticks('key-on-one-hsm', began('us-east-1a'), began('us-east-1b')), 0)
  t.is(ticks('make-a-cluster', ...started('learn-cluster', 'hsm2m.medium'), ...hsmCreated(A, 'cluster-2')), 1)
  t.is(ticks('key-store-disconnected', kmsKey('learn-letter'), ...disconnected('cks-2')), 1)
  t.is(
    ticks('key-store-disconnected', kmsKey('learn-letter'), ...disconnected('cks-1'), refused('Decrypt', 'arn:2')),
    2,
  )
})

test('cluster and key store changes by hsmlab itself complete no step', (t) => {
  const own = (action: Action): Action =>
    action.what._tag === 'Asked' ? { ...action, what: { ...action.what, isOwn: true } } : action
  const ticks = (name: string): number => notesOf(name, (WHOLE[name] ?? []).map(own)).length
  t.deepEqual(['make-a-cluster', 'key-store-disconnected', 'restore-a-backup'].map(ticks), [0, 1, 1])
  const backupBefore = [asked('CreateHsm', cluster.clusterId, A), backupTaken]
  t.is(notesOf('restore-a-backup', inTurn(...backupBefore, made(5, 'precious-7'), backupTaken)).length, 1)
})

test('the faults of a scenario complete no step', (t) => {
  const faults = ['us-east-1b', 'us-east-1c'].map((id) => ({ id, fault: killed(id), text: id, sinceMicros: SECOND }))
  const scripted = faults.map((fault) => ({ ...fault, by: 'scenario' as const }))
  t.is(notesOf('key-on-one-hsm', inOrder([], faults)).length, 1)
  t.is(notesOf('key-on-one-hsm', inOrder([], scripted)).length, 0)
})

test("a key of the user with an exercise's word as its label completes no step", (t) => {
  t.is(notesOf('restore-a-backup', inTurn([A, made(5, 'precious')])).length, 0)
})

test('no command selects keys by a variable that may be empty in a new shell', (t) => {
  const commands = EXERCISES.flatMap(({ steps }) => steps.map(({ command }) => command))
  t.deepEqual(
    commands.filter((command) => /attr\.\w+=\$(?!\{\w+:\?\})/.test(command)),
    [],
  )
})
