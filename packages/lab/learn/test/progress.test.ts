import test from 'ava'
import { type Action, type ActionDetail, EXERCISES, inOrder } from '../src/index.ts'
import {
  A,
  asked,
  B,
  backupTaken,
  began,
  cluster,
  deleted,
  ended,
  copied,
  inTurn,
  killed,
  kmsKey,
  made,
  notesOf,
  pair,
  SECOND,
  signed,
  started,
  steady,
  user,
  disconnected,
  used,
} from './support/actions.ts'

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
  const again = inTurn([A, pair(1, 'contract-11')], [B, copied(1)], [A, deleted(1)], [A, pair(2, 'contract-22')])
  const rest = inTurn([B, copied(2)], signed(2, 'contract-22'), deleted(2), deleted(102)).map((action) => ({
    ...action,
    atMicros: action.atMicros + 10 * SECOND,
  }))
  t.is(notesOf('sign-a-file', [...again, ...rest]).length, 4)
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
    [A, pair(1, 'tls')],
    kmsKey('payroll'),
    used('Encrypt'),
    { _tag: 'LoginRefused', username: 'kmsuser', role: 'crypto-user' },
    user('benchmark', 'admin'),
    pair(2, 'contracts-of-2026'),
    signed(1, 'tls'),
    ...started(undefined, 'hsm2m.medium'),
    ...started('production', 'hsm1.medium'),
    began('us-east-1a'),
    user('kmsuser'),
  )
  for (const { name } of EXERCISES) t.deepEqual(notesOf(name, others), [], name)
})

test('cluster and key store changes by hsmlab itself complete no step', (t) => {
  const own = (what: ActionDetail): ActionDetail => (what._tag === 'Asked' ? { ...what, isOwn: true } : what)
  t.is(notesOf('make-a-cluster', inTurn(...started('learn-cluster', 'hsm2m.medium').map(own))).length, 0)
  const encrypted = [kmsKey('learn-letter'), used('Encrypt')]
  t.is(notesOf('key-store-disconnected', inTurn(...encrypted, ...disconnected('cks-1').map(own))).length, 1)
  const backupBefore = [asked('CreateHsm', cluster.clusterId, A), backupTaken()]
  t.is(notesOf('restore-a-backup', inTurn(...backupBefore, made(5, 'precious-7'), backupTaken('backup-2'))).length, 1)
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
