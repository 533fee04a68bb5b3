import test from 'ava'
import { KMS, type KmsState } from '@hsmlab/aws-kms'
import { restoreEffects } from '../src/backups/restore-effects.ts'
import type { Item } from '../src/diff/item.ts'

const user = (id: string, fields: Item['fields'] = {}, changedAt = 1): Item => ({
  kind: 'user',
  id,
  fields: { role: 'crypto-user', locked: false, mfa: false, ...fields },
  passwordTimes: [changedAt],
})
const key = (shares: ReadonlyArray<string>, extractable = false): Item => ({
  kind: 'key',
  id: '0x1',
  name: 'k',
  fields: { 'shared-users': shares, extractable },
})
const access = (now: ReadonlyArray<Item>, backup: ReadonlyArray<Item>) =>
  restoreEffects(now, backup, KMS.empty(), 'cluster-a').access.map(
    (each) => `${each.kind} ${'user' in each ? each.user : each.key}`,
  )

/** Each row has a stricter state, a more open one, and the access between them. */
const OPENINGS: ReadonlyArray<readonly [ReadonlyArray<Item>, ReadonlyArray<Item>, ReadonlyArray<string>]> = [
  [[], [user('a')], ['user a']],
  [[user('a', { locked: true })], [user('a')], ['unlocked a']],
  [[user('a', { mfa: true })], [user('a')], ['no-mfa a']],
  [[user('a')], [user('a', { role: 'admin' })], ['admin a']],
  [[user('b'), key(['a'])], [user('b'), key(['a', 'b', 'deleted'])], ['share b']],
  [[user('a')], [user('a'), key(['a'], true)], ['share a']],
  [[key([])], [key([], true)], ['extractable 0x1']],
]

test('a restore reports the access that it opens, and none when it only closes some', (t) => {
  for (const [strict, open, expected] of OPENINGS)
    t.deepEqual([access(strict, open), access(open, strict), access(open, open)], [expected, [], []])
})

test('a password that has changed since the backup returns', (t) => {
  t.deepEqual(access([user('a', {}, 2)], [user('a')]), ['password a'])
})

test("a KMS key stops or returns with its backing key, if it is in this cluster's key store", (t) => {
  const inStore = (storeId: string) =>
    [storeId, { arn: storeId, backing: { storeId, handle: 1 }, tags: [], materials: [] }] as const
  const kms = {
    ...KMS.empty(),
    stores: new Map([['own', { storeId: 'own', clusterId: 'cluster-a', connection: 'CONNECTED' }]]),
    keys: new Map([inStore('own'), inStore('other')]),
  } as unknown as KmsState
  const [backing, expected] = [{ ...key([]), id: '0x0000000000000001' }, [{ arn: 'own', aliases: '' }]]
  const kmsKeys = (now: ReadonlyArray<Item>, backup: ReadonlyArray<Item>) => {
    const { kmsKeysStopping, kmsKeysReturning } = restoreEffects(now, backup, kms, 'cluster-a')
    return [kmsKeysStopping, kmsKeysReturning]
  }
  t.deepEqual(kmsKeys([backing], []), [expected, []])
  t.deepEqual(kmsKeys([], [backing]), [[], expected])
  t.deepEqual(kmsKeys([backing], [backing]), [[], []])
})
