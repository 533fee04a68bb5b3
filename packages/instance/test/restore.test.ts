import test from 'ava'
import type { Item } from '@hsmlab/audit'
import { type ClientConfiguration, unnamedCluster } from '@hsmlab/client'
import type { ClusterId } from '@hsmlab/domain'
import { chooseKeys } from '../src/restore/choose-keys.ts'
import { withSuccessor } from '../src/restore/follow-cluster.ts'
import { loginOf } from '../src/restore/hsm-login.ts'

const key = (handle: number, name: string, kind: string, material: string, owner = 'user1'): Item => ({
  kind: 'key',
  id: `0x${handle.toString(16).padStart(16, '0')}`,
  name,
  material,
  fields: { class: `${kind}-key`, owner, algorithm: 'any' },
})

const KEYS = [
  key(1, 'imported', 'public', 'a'),
  key(10, 'release.pub', 'public', 'a'),
  key(11, 'release', 'private', 'a'),
  key(20, 'both', 'public', 'b'),
  key(21, 'both', 'private', 'b'),
  key(30, 'twice', 'secret', 'c'),
  key(31, 'twice', 'secret', 'c'),
  key(40, 'alone', 'private', 'd'),
  key(41, 'of another user', 'public', 'd', 'user2'),
  key(50, '0xff', 'secret', 'e'),
]
const chosen = (name: string) => chooseKeys(KEYS, 'backup-a', name).map(({ id }) => Number(id))

test('a label or a reference chooses one key, or both halves of its pair', (t) => {
  const names = ['release', 'release.pub', '0XB', 'cluster-a/0xb', 'both', '0x000000000000001f', 'alone', '0xff']
  t.deepEqual(names.map(chosen), [[11, 10], [11, 10], [11, 10], [11, 10], [21, 20], [31], [40], [50]])
})

test('an ambiguous label is refused with the references, and an unknown one with the way to find it', (t) => {
  t.throws(() => chosen('twice'), { code: 'AmbiguousKey', message: /0x0+1e .*\n.*0x0+1f/ })
  t.throws(() => chosen('Release'), { code: 'NoKey', message: /hsmlab backup show backup-a/ })
})

const [FROM, TO, OTHER] = ['a', 'b', 'c'].map((letter) => `cluster-${letter.repeat(11)}`) as [
  ClusterId,
  ClusterId,
  ClusterId,
]

const entry = (id?: ClusterId, ...addresses: ReadonlyArray<string>) => {
  const { type, cluster } = unnamedCluster('customerCA.crt')
  const servers = addresses.map((hostname) => ({ hostname, port: 2223, enable: true }))
  return { type, cluster: { ...cluster, ...(id && { cluster_id: id }), servers } }
}
const followed = (clusters: ClientConfiguration['clusters'], isDefault = false) =>
  withSuccessor(
    { clusters, logging: {} },
    { from: { clusterId: FROM, addresses: ['10.0.1.10'] }, to: { clusterId: TO, addresses: ['10.0.1.11'] }, isDefault },
  ).clusters

test('settings that name the replaced cluster by id or address follow it, and all others stay', (t) => {
  const others = [entry(OTHER, '10.0.1.10'), entry(undefined, '10.0.2.10'), entry()]
  t.deepEqual(followed([entry(FROM, '10.0.9.9'), entry(undefined, '10.0.1.10'), entry(FROM), ...others]), [
    entry(TO, '10.0.1.11'),
    entry(TO, '10.0.1.11'),
    entry(TO),
    ...others,
  ])
  t.deepEqual(followed([]), [])
})

test('settings that name no cluster get the successor if they would otherwise turn to another cluster', (t) => {
  t.deepEqual([followed([], true), followed([entry()], true)], [[entry(TO)], [entry(TO)]])
})

test('the running cluster gets the login of the backup, unless it has its own', (t) => {
  const environment = { CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: 'user1:old:one' }
  const old = { username: 'user1', role: 'crypto-user', password: 'old:one' }
  const both = { ...environment, DESTINATION_CLOUDHSM_PIN: 'user1:new' }
  t.deepEqual([loginOf(environment, 'running'), loginOf(both, 'backup')], [old, old])
  t.deepEqual(loginOf(both, 'running'), { ...old, password: 'new' })
  t.is(loginOf({ ...environment, CLOUDHSM_PIN: 'user1' }, 'backup'), undefined)
})
