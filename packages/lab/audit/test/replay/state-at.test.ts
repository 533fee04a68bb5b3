import test from 'ava'
import { stateIn } from '../../src/diff/state-at.ts'
import { CLUSTER, FIRST, logs, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import { destroy, generate, hsm, logsOf, pointAt, record, replicate, type Script, user } from '../support/script.ts'

const shares = { bob: { shared: true, stamp: `${'2'.padStart(17, '0')}-${FIRST}` } }
const KEY: Script = [generate(1, 'orders'), replicate(1, 'orders')]
const SHARE = hsm('KeyChanged', { what: 'share', record: { ...record(1, 'orders', {}, 2), shares, mac: 'BBBB' } })

const contentsAt = async (script: Script, index = script.length) =>
  right(await stateIn(logsOf(script), pointAt(index))).contents[0]

const differences = async (script: Script) =>
  (await contentsAt(script))?.differences.map(({ hsmId, kind, difference, fields }) => [
    hsmId,
    kind,
    difference === 'different' ? fields : difference,
  ])

test('a replicated key appears once, with the shares of that moment', async (t) => {
  const script = [...KEY, SHARE, destroy(1)]
  const sharesAt = async (index: number) =>
    (await contentsAt(script, index))?.keys.map(({ fields }) => fields['shared-users'])
  t.deepEqual(await Promise.all([1, 2, 3].map(sharesAt)), [[[]], [['bob']], []])
})

test('a key has its quorums', async (t) => {
  const plain = record(1, 'orders')
  const script = [
    hsm('KeyGenerated', { record: { ...plain, fixed: { ...plain.fixed, quorum: { use: 2, manage: 3 } } } }),
  ]
  t.like((await contentsAt(script))?.keys[0]?.fields, { 'use-quorum': 2, 'manage-quorum': 3 })
})

test('the differences name each change that an HSM has missed, and nothing else', async (t) => {
  t.deepEqual(await differences(KEY), [])
  t.deepEqual(await differences(KEY.slice(0, 1)), [[SECOND, 'key', 'missing']])
  t.deepEqual(await differences([...KEY, SHARE]), [[SECOND, 'key', { 'shared-users': [] }]])
  t.deepEqual(await differences([...KEY, destroy(1)]), [[SECOND, 'key', 'undeleted']])
  t.deepEqual(await differences([hsm('UserCreated', user('bob'))]), [[SECOND, 'user', 'missing']])
  t.deepEqual(await differences([hsm('PasswordChanged', { ...user('user1'), changedAt: 5 })]), [
    [SECOND, 'user', { password: 'older' }],
  ])
  t.deepEqual(await differences([hsm('QuorumValueSet', { ...user('admin', 'admin'), service: 'user', value: 2 })]), [
    [FIRST, 'settings', { 'user-quorum': 2 }],
    [SECOND, 'settings', { 'user-quorum': 1 }],
  ])
})

test('a cluster without a readable HSM is unknown, and one without the controller still has its keys', async (t) => {
  const unreadable = logs(logsOf(KEY, FIRST).sources.filter(({ log }) => log !== SECOND))
  const { contents, unknown } = right(await stateIn(unreadable))
  t.deepEqual([contents, unknown], [[], [CLUSTER]])
  t.like(right(await stateIn(logsOf(KEY, 'controller'))).contents, [{ clusterId: CLUSTER, keys: [{ name: 'orders' }] }])
})
