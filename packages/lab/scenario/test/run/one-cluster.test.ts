import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { InstanceStatus } from '@hsmlab/operator-api'
import type { Scenario } from '../../src/file/scenario.ts'
import type { RunningInstance } from '../../src/ports/instance.ts'
import { clusterPlaces } from '../../src/run/cluster-places.ts'
import { followCluster, requireOneCluster } from '../../src/run/one-cluster.ts'

/** Each letter is a cluster with one HSM. `tools` has the letters of each tool's clusters. */
const statusWith = (letters: string, tools?: Readonly<Record<string, string>>): InstanceStatus =>
  ({
    clusters: [...letters].map((clusterId) => ({
      clusterId,
      state: 'ACTIVE',
      availabilityZones: ['zone'],
      hsms: [{ hsmId: `hsm-of-${clusterId}`, availabilityZone: 'zone' }],
    })),
    clientClusters: tools && Object.entries(tools).map(([tool, ids]) => ({ tool, clusterIds: [...ids] })),
  }) as unknown as InstanceStatus

test('a run sees only the cluster of PKCS#11 programs, and keeps it while the proxy is down', async (t) => {
  const { narrow } = followCluster()
  const seen = async (status: InstanceStatus): Promise<string> => {
    const narrowed = await narrow(Promise.resolve(E.right(status)))
    return E.isLeft(narrowed) ? narrowed.left.message : narrowed.right.clusters.map(({ clusterId }) => clusterId).join()
  }
  t.regex(await seen(statusWith('ab')), /does not say which/)
  t.is(await seen(statusWith('ab', { cli: 'a', pkcs11: 'ba' })), 'b')
  t.is(await seen(statusWith('')), '')
  t.is(await seen(statusWith('ab')), 'b')
  t.is(await seen(statusWith('abc', { pkcs11: 'c' })), 'c')
  t.is(await seen(statusWith('d')), 'd')
})

test('hsm-1 is an HSM of the cluster that has replaced the first one', async (t) => {
  const places = clusterPlaces({} as RunningInstance, 1, (key) => key)
  for (const letters of ['a', '', 'b']) places.number(statusWith(letters))
  t.deepEqual(await places.hsm('hsm-1'), E.right('hsm-of-b'))
})

test('a run is refused if its clients, its key store or its faults would use different clusters', async (t) => {
  const check = async (more: object, tools: Readonly<Record<string, string>>, ofStore = 'a'): Promise<string> => {
    const answer = { KeyMetadata: { CustomKeyStoreId: 'cks' }, CustomKeyStores: [{ CloudHsmClusterId: ofStore }] }
    const instance = { status: async () => E.right(statusWith('ab', tools)), aws: async () => E.right(answer) }
    const scenario = { name: 'it', duration: 1, ...more } as Scenario
    const checked = await requireOneCluster(scenario, instance as unknown as RunningInstance, false)
    return E.isLeft(checked) ? checked.left.message : 'runs'
  }
  const loadOf = (kind: string) => ({ load: [{ kind }] })
  const step = { timeline: [{ _tag: 'action', action: { do: 'create-user', user: 'bob' } }] }
  const apart = { pkcs11: 'b', cli: 'a' }
  const together = { pkcs11: 'b', cli: 'b', jce: 'a' }
  t.is(await check(loadOf('sign-p256'), together), 'runs')
  const fault = { timeline: [{ _tag: 'fault', fault: { fault: 'kill-hsm', hsm: 'hsm-abcdefghijk' } }] }
  t.regex(await check(fault, together), /hsm-abcdefghijk is none of its HSMs/)
  for (const scenario of [
    loadOf('sign-p256'),
    step,
    loadOf('create-users'),
    { setup: { users: [] } },
    loadOf('command'),
  ])
    t.regex(await check(scenario, apart), /use b, and cloudhsm-cli uses a\. .*configure-cli --cluster-id b$/)
  t.regex(await check(step, { pkcs11: 'b', cli: 'ab' }), /configure-cli remove-cluster --cluster-id a$/)
  t.is(await check(loadOf('command'), { pkcs11: 'b', cli: 'ab', dyn: '' }), 'runs')
  t.regex(await check(loadOf('http'), { pkcs11: 'b', jce: 'a' }), /configure-jce --cluster-id b$/)
  t.regex(await check({}, { pkcs11: '' }), /configure-pkcs11 --cluster-id ID$/)
  for (const scenario of [loadOf('encrypt-kms'), { setup: { keys: [{ name: 'k', type: 'kms' }] } }]) {
    t.regex(await check(scenario, together), /key store of alias\/hsmlab uses a\. .*configure-pkcs11 --cluster-id a$/)
    t.is(await check(scenario, together, 'b'), 'runs')
  }
})
