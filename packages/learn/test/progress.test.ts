import test from 'ava'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { Fault } from '@hsmlab/protocol/local'
import { type Action, EXERCISES, progressOf, type What } from '../src/index.ts'

const [A, B, C] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'] as unknown as readonly [HsmId, HsmId, HsmId]
const SECOND = 1_000_000

/** An action for each second. */
const inTurn = (...all: ReadonlyArray<What | readonly [HsmId, What]>): ReadonlyArray<Action> =>
  all.map((each, i) => {
    const atMicros = (i + 1) * SECOND
    return '_tag' in each ? { atMicros, what: each } : { atMicros, log: each[0], what: each[1] }
  })

const notesOf = (name: string, actions: ReadonlyArray<Action>): ReadonlyArray<string> => {
  const exercise = EXERCISES.find((each) => each.name === name)
  return exercise === undefined ? [] : progressOf(exercise, actions).done.map(({ note }) => note)
}

const stepsOf = (name: string): number => EXERCISES.find((each) => each.name === name)?.steps.length ?? 0

const made = (handle: number, label = 'k', isPrivate = false): What => ({ _tag: 'KeyMade', handle, label, isPrivate })
const copied = (handle: number): What => ({ _tag: 'KeyCopied', handle, label: 'k', isPrivate: false })
const deleted = (handle: number): What => ({ _tag: 'KeyDeleted', handle })
const signed: What = { _tag: 'Signed', signatures: 1 }
const killed = (zone: string): Fault => ({ fault: 'kill-az', zone: zone as AvailabilityZone })
const began = (zone: string): What => ({ _tag: 'FaultBegan', id: zone, fault: killed(zone), text: `kill-az ${zone}` })
const ended = (zone: string): What => ({ ...began(zone), _tag: 'FaultEnded' }) as What
const cluster = { clusterId: 'cluster-1' }
const user = (username: string, role = 'crypto-user'): What => ({ _tag: 'UserCreated', username, role })
const started = (hsmType: string, backupId?: string): What => ({
  _tag: 'ClusterStarted',
  ...cluster,
  hsmType,
  backupId,
})
const key = { arn: 'arn:1' }

/** What ticks all steps of each exercise. */
const WHOLE: Readonly<Record<string, ReadonlyArray<Action>>> = {
  'make-a-cluster': inTurn(
    started('hsm2m.medium'),
    { _tag: 'HsmCreated', ...cluster, hsmId: A },
    { _tag: 'ClusterInitialized', ...cluster },
    { _tag: 'ClusterActivated', ...cluster },
    user('alice'),
    { _tag: 'HsmCreated', ...cluster, hsmId: B },
  ),
  'sign-a-file': inTurn([A, made(1, 'contract', true)], [B, copied(1)], [A, signed], [A, deleted(1)]),
  'lose-a-zone': inTurn([A, signed], began('us-east-1c'), [B, signed], [A, made(2, 'away')], ended('us-east-1c'), [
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
    { _tag: 'QuorumKeyRegistered', username: 'anna' },
    { _tag: 'QuorumValueSet', value: 2 },
    { _tag: 'TokenApproved', approvals: 2 },
    user('carol'),
  ),
  'restore-a-backup': inTurn(
    [A, made(5, 'precious')],
    { _tag: 'BackupTaken', ...cluster, backupId: 'backup-1' },
    [A, deleted(5)],
    started('hsm2m.medium', 'backup-1'),
    [C, copied(5)],
  ),
  'key-store-disconnected': inTurn(
    { _tag: 'KmsKeyMade', ...key, description: 'learn-letter' },
    { _tag: 'StoreDisconnected', storeId: 'cks-1' },
    { _tag: 'CallRefused', operation: 'Decrypt', code: 'KMSInvalidStateException' },
    { _tag: 'StoreConnected', storeId: 'cks-1' },
    { _tag: 'KmsKeyUsed', ...key, operation: 'Decrypt' },
  ),
  'object-without-key': inTurn(
    { _tag: 'KmsKeyMade', ...key, description: 'learn-diary' },
    { _tag: 'ObjectStored', bucket: 'b', key: 'o', keyArn: key.arn },
    { _tag: 'KmsDeletionScheduled', ...key },
    { _tag: 'CallRefused', operation: 'GetObject', code: 'KMS.KMSInvalidStateException' },
    { _tag: 'KmsKeyEnabled', ...key },
    { _tag: 'KmsKeyUsed', ...key, operation: 'Decrypt' },
  ),
  'read-the-audit': inTurn(
    [A, { _tag: 'LoginRefused', username: 'user1' }],
    user('auditor'),
    [A, made(6, 'trace')],
    deleted(6),
  ),
  'from-hsm1-to-hsm2m': inTurn(
    started('hsm1.medium'),
    { _tag: 'ClusterActivated', ...cluster },
    { _tag: 'HsmCreated', ...cluster, hsmId: B },
    { _tag: 'TypeChangeStarted', ...cluster, hsmType: 'hsm2m.medium' },
    { _tag: 'TypeChanged', ...cluster },
  ),
}

for (const { name, steps } of EXERCISES) {
  test(`${name} is done when its steps have happened, and not one action earlier`, (t) => {
    const actions = WHOLE[name] ?? []
    t.is(notesOf(name, actions).length, steps.length)
    t.is(notesOf(name, actions.slice(0, -1)).length, steps.length - 1)
  })
}

test('a program that signs all the time is seen to go on when a zone is lost', (t) => {
  const program: Action = { atMicros: SECOND, untilMicros: 60 * SECOND, log: B, what: signed }
  const lost: Action = { atMicros: 10 * SECOND, what: began('us-east-1c') }
  t.is(notesOf('lose-a-zone', [program, lost]).length, 3)
  t.is(notesOf('lose-a-zone', [{ ...program, untilMicros: 9 * SECOND }, lost]).length, 2)
})

test('a zone that is away already need not be taken away again', (t) => {
  t.is(notesOf('lose-a-zone', inTurn(began('us-east-1c'), [A, signed], [B, signed])).length, 3)
  t.is(notesOf('lose-a-zone', inTurn(began('us-east-1c'), ended('us-east-1c'), [A, signed], [B, signed])).length, 1)
})

test('a key made before or after the zone was away does not count', (t) => {
  const actions = inTurn([A, signed], began('us-east-1c'), [B, signed], ended('us-east-1c'), [A, made(2, 'away')])
  t.is(notesOf('lose-a-zone', actions).length, 3)
})

test('whoever begins again with another key is not held up by the first one', (t) => {
  const again = inTurn(
    [A, made(1, 'contract-first', true)],
    [B, copied(1)],
    [A, deleted(1)],
    [A, made(2, 'contract-second', true)],
  )
  const rest = inTurn([B, copied(2)], [A, signed], [A, deleted(2)]).map((action) => ({
    ...action,
    atMicros: action.atMicros + 10 * SECOND,
  }))
  t.is(notesOf('sign-a-file', [...again, ...rest]).length, stepsOf('sign-a-file'))
  t.regex(notesOf('sign-a-file', [...again, ...rest])[0] ?? '', /second/)
})

test('commands for AWS stay with the product: the shell refuses them without its address', (t) => {
  const commands = EXERCISES.flatMap(({ steps }) => steps.flatMap(({ command, look = '' }) => [command, look]))
  const calls = commands.flatMap((command) => command.match(/(?<![\w./:-])aws +\S+( \S+)?/g) ?? [])
  t.true(calls.length > 10)
  t.deepEqual(new Set(calls), new Set(['aws --endpoint-url ${AWS_ENDPOINT_URL:?}']))
})

test('keys and users of other programs tick no step', (t) => {
  const others = inTurn(
    [A, made(1, 'tls', true)],
    { _tag: 'KmsKeyMade', ...key, description: 'payroll' },
    { _tag: 'KmsKeyUsed', ...key, operation: 'Encrypt' },
    { _tag: 'LoginRefused', username: 'kmsuser' },
    user('operator', 'admin'),
    user('kmsuser'),
  )
  for (const { name } of EXERCISES) t.deepEqual(notesOf(name, others), [], name)
  t.deepEqual(notesOf('read-the-audit', inTurn({ _tag: 'LoginRefused', username: 'user1' }, user('kmsuser'))), [
    'user1',
  ])
})
