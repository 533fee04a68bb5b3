import test from 'ava'
import { userHistoryIn } from '../src/key-history/user-history.ts'
import { diffIn } from '../src/diff/diff.ts'
import { stateIn } from '../src/diff/state-at.ts'
import { evaluateFacts } from '../src/findings/evaluate-facts.ts'
import { factsIn } from '../src/findings/facts-in.ts'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { FIRST, SECOND } from './support/memory-logs.ts'
import { right } from './support/results.ts'
import {
  change,
  control,
  destroy,
  generate,
  hsm,
  logsOf,
  NEW,
  onBoth,
  pointAt,
  record,
  replicate,
  restore,
  type Script,
  share,
  stampOf,
  timeOf,
  user,
} from './support/script.ts'

const ADMIN = user('admin', 'admin')
const bob = (changedAt: number, role?: string) => ({ ...user('bob', role), changedAt })
const CREATION = onBoth('UserCreated', bob(1))
const DELETION = onBoth('UserDeleted', bob(2))

const shares = (shared: boolean, version: number) => ({ shares: { bob: { shared, stamp: stampOf(version) } } })
const OPEN = { ...record(1, 'pay', { CKA_EXTRACTABLE: true }), ...shares(true, 1) }
const CLOSED = { ...record(1, 'pay', {}, 2), ...shares(false, 2) }
const KEY = [hsm('KeyGenerated', { record: OPEN }), hsm('KeyInserted', { record: OPEN }, SECOND)]
const CLOSING = onBoth('KeyChanged', { what: 'share', record: CLOSED })
const TAMPERING = onBoth('HsmZeroized', {})
const LEAVING = [FIRST, SECOND].map((hsmId) => control('HsmDeleted', { hsmId }))
const RESTORE = restore([ADMIN], [OPEN])

const contentsOf = async (script: Script) => right(await stateIn(logsOf(script))).contents[0]
const historyOf = async (script: Script, damaged?: string) =>
  right(await keyHistoryIn(logsOf(script, damaged), '1', {}))
const findingsOf = async (script: Script) => evaluateFacts(right(await factsIn(logsOf(script)))).findings
const changesSince = async (script: Script, index: number) =>
  right(await diffIn(logsOf(script), pointAt(index), undefined)).changes
const linesOfBob = async (script: Script) =>
  right(await userHistoryIn(logsOf(script), 'bob', {})).lines.map(({ what, detail }) => `${what}: ${detail}`)

test('a cluster has the state that DescribeClusters gave', async (t) => {
  for (const [type, state] of [
    ['HsmDegraded', 'DEGRADED'],
    ['HsmDeletionStarted', 'UPDATE_IN_PROGRESS'],
  ] as const) {
    const script = [control(type, { hsmId: FIRST, reason: 'Silent.' })]
    t.like(right(await stateIn(logsOf(script))).history.clusters, [{ state }])
    t.like(await changesSince(script, -1), [{ kind: 'cluster', fields: [{ from: 'ACTIVE', to: state }] }])
  }
})

test('an HSM counts during its deletion while it is a member, and not after a failed creation', async (t) => {
  const script = [
    control('MembershipChanged', { version: 1, members: [FIRST, SECOND] }),
    control('HsmDeletionStarted', { hsmId: FIRST }),
    ...RESTORE.slice(0, -1),
    control('HsmCreationFailed', { hsmId: NEW, reason: 'Failed.' }),
  ]
  t.deepEqual((await contentsOf(script))?.hsmIds, [FIRST, SECOND])
})

test('a user is deleted although an HSM has missed that, until the user is created again', async (t) => {
  const script = [...CREATION, hsm('UserDeleted', bob(2))]
  const contents = await contentsOf(script)
  t.deepEqual(
    contents?.users.map(({ id }) => id),
    ['admin', 'app_user', 'user1'],
  )
  t.like(contents?.differences, [{ hsmId: SECOND, kind: 'user', id: 'bob', difference: 'undeleted' }])
  t.like(await changesSince(script, 1), [{ change: 'removed', id: 'bob' }])
  const again = await contentsOf([...CREATION, ...DELETION, hsm('UserCreated', bob(3))])
  t.like(again?.users[2], { id: 'bob', fields: { 'cluster-coverage': 'inconsistent' } })
})

test('an admin whose deletion one HSM has missed is no second admin', async (t) => {
  const script = [...onBoth('UserCreated', bob(1, 'admin')), hsm('UserDeleted', bob(2, 'admin'))]
  const messagesOf = async (steps: Script) => (await findingsOf(steps)).map(({ message }) => message).join()
  t.regex(await messagesOf(script), /bob is deleted, but still on hsm-b/)
  t.regex(await messagesOf(script), /1 admin who can log in/)
  t.regex(await messagesOf([...script, hsm('UserCreated', bob(3))]), /1 admin who can log in/)
})

test('a later label on the other side of a partition revives neither a share nor extractability', async (t) => {
  const relabelled = { ...record(1, 'new', { CKA_EXTRACTABLE: true }, 3), ...shares(true, 1) }
  const script = [...KEY, ...CLOSING.slice(0, 1), hsm('KeyChanged', { what: 'attributes', record: relabelled }, SECOND)]
  const { fields = {} } = (await contentsOf(script))?.keys[0] ?? {}
  t.deepEqual([fields['label'], fields['shared-users'], fields['extractable']], ['new', [], false])
  t.like((await historyOf(script)).keys, [{ label: 'new', sharedWith: [], attributes: { CKA_EXTRACTABLE: false } }])
})

test('a recovery brings back the key of the backup, whether the old HSMs are lost before or after the restore', async (t) => {
  for (const recovery of [
    [...TAMPERING, ...RESTORE],
    [...LEAVING, ...RESTORE],
    [...RESTORE, ...LEAVING],
  ]) {
    const script = [...KEY, ...CLOSING, ...recovery]
    t.like((await historyOf(script)).keys, [{ sharedWith: ['bob'], attributes: { CKA_EXTRACTABLE: true } }])
    t.true((await findingsOf(script)).some(({ rule }) => rule === 'extractable-key'))
    t.deepEqual(await linesOfBob(script), [
      'shared: with bob',
      'unshared: from bob',
      'restored: from backup, CKA_EXTRACTABLE from false to true, shared with bob',
    ])
  }
})

test('a recovery ends a share that the backup lacks', async (t) => {
  const script = [
    generate(1, 'pay'),
    replicate(1, 'pay'),
    ...share(1, 'pay', true, 2),
    ...TAMPERING,
    ...restore([ADMIN], [record(1, 'pay')]),
  ]
  t.deepEqual(await linesOfBob(script), ['shared: with bob', 'restored: from backup, no longer shared with bob'])
})

test('an older backup changes no key while another HSM has the newer state', async (t) => {
  const { keys, lines } = await historyOf([...KEY, ...CLOSING, hsm('HsmZeroized', {}), ...RESTORE])
  t.like([keys[0], lines.at(-1)], [{ attributes: { CKA_EXTRACTABLE: false } }, { what: 'unshared' }])
})

test('a change is lost with its only HSM, unless an unreadable log may have it', async (t) => {
  const script = [generate(1, 'pay'), replicate(1, 'pay'), change(1, 'new', {}, 2), hsm('HsmZeroized', {})]
  t.like((await historyOf(script)).keys, [{ label: 'pay' }])
  t.like((await historyOf(script, SECOND)).keys, [{ label: 'new' }])
})

test('a deleted key returns from a backup, and a second deletion has its own time', async (t) => {
  const script = [...KEY, destroy(1), destroy(1, SECOND), ...TAMPERING, ...RESTORE]
  for (const damaged of [undefined, NEW]) t.is((await historyOf(script, damaged)).keys[0]?.deletedAtMicros, undefined)
  t.is((await historyOf([...script, destroy(1, NEW)])).keys[0]?.deletedAtMicros, timeOf(script.length))
})

test('the creation of a user names the shares that the user inherits', async (t) => {
  const lastLine = async (before: Script, role?: string) =>
    (await linesOfBob([...CREATION, ...KEY, ...before, ...DELETION, ...onBoth('UserCreated', bob(3, role))])).at(-1)
  t.is(
    await lastLine([]),
    'created a user: bob, crypto-user, inherits the shares of this name: 0x0000000000000001 "pay"',
  )
  t.is(await lastLine(CLOSING), 'created a user: bob, crypto-user')
  t.is(await lastLine([], 'admin'), 'created a user: bob, admin')
})

test("a user's history has a restore only if it undid a change of the account", async (t) => {
  const lastLine = async (changes: Script, accounts = [bob(1)]) =>
    (await linesOfBob([...CREATION, ...changes, ...TAMPERING, ...restore([ADMIN, ...accounts])])).at(-1)
  t.is(await lastLine([]), 'created a user: bob, crypto-user')
  t.is(await lastLine([], [bob(2)]), 'created a user: bob, crypto-user')
  t.is(await lastLine(DELETION), 'restored a user: bob, from backup')
  t.is(await lastLine(DELETION, []), 'deleted a user: bob, crypto-user')
  t.is(
    await lastLine(onBoth('PasswordChanged', bob(2))),
    'restored a user: bob, from backup, with the password in that backup',
  )
  t.is(await lastLine([], []), 'restored a backup: backup, which lacks the user bob')
})

test('a deletion that is repeated after a recovery is another action', async (t) => {
  const script = [...CREATION, ...DELETION, ...restore([ADMIN, bob(1)]), hsm('LoginSucceeded', user('user1'), NEW)]
  t.is((await linesOfBob([...script, hsm('UserDeleted', bob(3), NEW)])).at(-1), 'deleted a user: bob, crypto-user')
})
