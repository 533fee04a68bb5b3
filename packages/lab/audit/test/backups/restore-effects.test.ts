import test from 'ava'
import { KMS, type KmsState } from '@hsmlab/aws-kms'
import { restoreEffects } from '../../src/backups/restore-effects.ts'
import type { Item } from '../../src/diff/item.ts'

const user = (id: string): Item => ({ kind: 'user', id, fields: { role: 'crypto-user' } })

test('the user of a key store is left out while the store is connected', (t) => {
  const access = [
    { kind: 'user', user: 'kmsuser' },
    { kind: 'user', user: 'bob' },
    { kind: 'share', user: 'kmsuser', key: '0x1', label: '' },
  ] as const
  const effectsIf = (connection: string, clusterId = 'cluster-a') => {
    const kms = {
      ...KMS.empty(),
      stores: new Map([['own', { storeId: 'own', clusterId, connection }]]),
    } as unknown as KmsState
    const effects = restoreEffects([], [user('bob'), user('kmsuser')], access, kms, 'cluster-a')
    return [effects.changes.map(({ id }) => id), effects.access]
  }
  t.deepEqual(effectsIf('CONNECTED'), [['bob'], access.slice(1)])
  t.deepEqual(effectsIf('DISCONNECTED'), [['bob', 'kmsuser'], access])
  t.deepEqual(effectsIf('CONNECTED', 'cluster-b'), [['bob', 'kmsuser'], access])
})

test("a KMS key stops or returns with its backing key, if it is in this cluster's key store", (t) => {
  const inStore = (storeId: string) =>
    [storeId, { arn: storeId, backing: { storeId, handle: 1 }, tags: [], materials: [] }] as const
  const kms = {
    ...KMS.empty(),
    stores: new Map([['own', { storeId: 'own', clusterId: 'cluster-a', connection: 'CONNECTED' }]]),
    keys: new Map([inStore('own'), inStore('other')]),
  } as unknown as KmsState
  const [backing, expected] = [
    { kind: 'key', id: '0x0000000000000001', fields: { label: '' } } as const,
    [{ arn: 'own', aliases: '' }],
  ]
  const kmsKeys = (now: ReadonlyArray<Item>, backup: ReadonlyArray<Item>) => {
    const { kmsKeysStopping, kmsKeysReturning } = restoreEffects(now, backup, [], kms, 'cluster-a')
    return [kmsKeysStopping, kmsKeysReturning]
  }
  t.deepEqual(kmsKeys([backing], []), [expected, []])
  t.deepEqual(kmsKeys([], [backing]), [[], expected])
  t.deepEqual(kmsKeys([backing], [backing]), [[], []])
})
