import test from 'ava'
import { CLUSTER, memoryOperator, ZONE_B } from './support/memory-operator.ts'

test('the status has no unchecked items when all services respond', async (t) => {
  const status = await memoryOperator().status()
  t.is(status.unchecked, undefined)
  t.like(status, { keysInOneZone: 0, clusters: [{ hsms: [{ keys: 2 }, { keys: 2 }] }] })
})

test('the status counts the keys that exist in only one zone', async (t) => {
  const status = await memoryOperator([1, 2, 3], [1]).status()
  t.is(status.keysInOneZone, 2)
  t.is(status.unchecked, undefined)
})

test('keys are not counted as single-zone when the other zone is unreachable', async (t) => {
  const { status, unreachable } = memoryOperator()
  unreachable.add('hsm-node-us-east-1b')
  const { keysInOneZone, unchecked } = await status()
  t.is(keysInOneZone, 0)
  t.deepEqual(unchecked, [
    { service: 'hsm-node-us-east-1b', subject: 'the HSMs in us-east-1b and their keys' },
    { service: 'hsm-node-us-east-1b', subject: `whether each key of ${CLUSTER} is in two zones` },
  ])
})

test('a zone that a fault has killed counts as off, not as unchecked', async (t) => {
  const { status, chaos, unreachable } = memoryOperator()
  t.like(await chaos.inject({ fault: 'kill-az', zone: ZONE_B }), { _tag: 'Right' })
  unreachable.add('hsm-node-us-east-1b')
  const { keysInOneZone, unchecked } = await status()
  t.is(keysInOneZone, 2)
  t.is(unchecked, undefined)
})

for (const service of ['controller', 'audit-sink', 'region', 'client-proxy-2']) {
  test(`the status lists ${service} as unchecked only while it is unreachable`, async (t) => {
    const { status, unreachable } = memoryOperator()
    unreachable.add(service)
    const { unchecked = [], controllerAway = false } = await status()
    t.deepEqual(new Set(unchecked.map((each) => each.service)), new Set([service]))
    t.is(controllerAway, service === 'controller')
    unreachable.clear()
    t.is((await status()).unchecked, undefined)
  })
}

test('the status asks the first proxy for the clusters of its clients, but only if there are several', async (t) => {
  const { status, addCluster, unreachable } = memoryOperator()
  t.is((await status()).clientClusters, undefined)
  addCluster()
  t.deepEqual((await status()).clientClusters, [{ tool: 'client-proxy', clusterIds: [CLUSTER] }])
  unreachable.add('client-proxy')
  const { clientClusters, unchecked = [] } = await status()
  t.is(clientClusters, undefined)
  t.true(unchecked.some(({ subject }) => subject === 'which cluster the clients use'))
})
