import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { replay } from '@hsmlab/event-sourcing'
import { type ClusterCommand, clusterDecider, hsmsOf } from '../../src/cluster/index.ts'
import type { ClusterFact } from '../../src/cluster/messages.ts'
import type { ClusterId, HsmId } from '../../src/index.ts'
import {
  active,
  backupId,
  clusterId,
  createCluster,
  createHsm,
  deleteHsm,
  first,
  initialized,
  report,
  second,
  third,
  zoneA,
} from './samples.ts'

type Log = ReadonlyArray<ClusterFact>

const decider = clusterDecider({ clustersPerRegion: 4, hsmsPerRegion: 2 })
const fourth = 'hsm-ddddddddddd' as HsmId

const after = (log: Log, ...commands: ReadonlyArray<ClusterCommand>): Log =>
  commands.reduce((before, command) => {
    const decision = decider.decide(command, replay(decider, before))
    if (E.isLeft(decision)) throw new Error(`${command.type}: ${decision.left._tag}`)
    return [...before, ...decision.right]
  }, log)

/** Each HSM as its id's first letter, address and state. */
const hsmsIn = (log: Log): ReadonlyArray<string> =>
  Object.values(replay(decider, log).clusters)
    .flatMap(hsmsOf)
    .map(({ hsmId, place, state }) => `${hsmId[4]} ${place.eniIp} ${state}`)

const retire = (hsmId: HsmId, replacementId: HsmId, lane: number) =>
  ({ type: 'RetireHsm', at: 1, clusterId, hsmId, replacementId, eniId: `eni-${lane}`, lane }) as const
const provision = (hsmId: HsmId) => report('RecordHsmProvisioning', { hsmId, serialNumber: '1', identityKey: 'AAAA' })
const join = (hsmId: HsmId) => [
  provision(hsmId),
  report('RecordRestore', { hsmId, backupId }),
  report('CompleteHsmCreation', { hsmId }),
]
const remove = (hsmId: HsmId) => [
  deleteHsm(hsmId),
  report('DismissHsm', { hsmId }),
  report('CompleteHsmDeletion', { hsmId }),
]

const retiring = after(active, retire(first, second, 2))

test('a retired HSM stays ACTIVE until its successor is, and is then deleted', (t) => {
  t.deepEqual(hsmsIn(retiring), ['a 10.0.1.10 ACTIVE', 'b 10.0.1.11 CREATE_IN_PROGRESS'])
  t.deepEqual(hsmsIn(after(retiring, ...join(second))), ['a 10.0.1.10 DELETE_IN_PROGRESS', 'b 10.0.1.11 ACTIVE'])
})

test('a repeated retirement creates no second successor', (t) => {
  t.deepEqual(after(retiring, retire(first, third, 3)), retiring)
})

test("a successor is created although the customer's quota is reached", (t) => {
  t.is(hsmsIn(after(active, createHsm(second, 2), retire(first, third, 3))).length, 3)
})

test('an HSM cannot be retired before the activation, or while it is created or deleted', (t) => {
  t.throws(() => after(initialized, retire(first, second, 2)), { message: /ClusterStateForbids/ })
  t.throws(() => after(retiring, retire(second, third, 3)), { message: /HsmStateForbids/ })
  t.throws(() => after(active, deleteHsm(first), retire(first, second, 2)), { message: /HsmStateForbids/ })
})

test('the old HSM stays if its successor is deleted, and can be retired again', (t) => {
  const again = after(retiring, ...remove(second), retire(first, third, 3))
  t.deepEqual(hsmsIn(again), ['a 10.0.1.10 ACTIVE', 'c 10.0.1.12 CREATE_IN_PROGRESS'])
})

test('the replacement of a successor that broke during its creation completes the retirement', (t) => {
  const replace = report('ReplaceHsm', { hsmId: second, replacementId: third, eniId: 'eni-3', lane: 3 })
  t.deepEqual(hsmsIn(after(retiring, replace, ...join(third))), [
    'a 10.0.1.10 DELETE_IN_PROGRESS',
    'c 10.0.1.11 ACTIVE',
  ])
})

test('DeleteHsm and CreateHsm give a new address, unless the request names the old one', (t) => {
  const empty = after(active, ...remove(first))
  t.deepEqual(hsmsIn(after(empty, createHsm(second, 2))), ['b 10.0.1.11 CREATE_IN_PROGRESS'])
  t.deepEqual(hsmsIn(after(empty, createHsm(second, 2, { ipAddress: '10.0.1.10' }))), [
    'b 10.0.1.10 CREATE_IN_PROGRESS',
  ])
})

test('a request for an old address does not make later HSMs reuse the addresses after it', (t) => {
  const empty = after(active, createHsm(second, 2), ...remove(second), ...remove(first))
  const pinned = after(empty, createHsm(third, 3, { ipAddress: '10.0.1.10' }), ...join(third))
  t.is(hsmsIn(after(pinned, retire(third, fourth, 4)))[1], 'd 10.0.1.12 CREATE_IN_PROGRESS')
})

test('an HSM that joins later cannot become ACTIVE before it is enrolled', (t) => {
  const restored = after(
    retiring,
    provision(second),
    report('RecordRestore', { hsmId: second, backupId, joinsLater: true }),
  )
  const complete = report('CompleteHsmCreation', { hsmId: second })
  t.deepEqual(after(restored, complete), restored)
  t.is(hsmsIn(after(restored, report('EnrolHsm', { hsmId: second }), complete))[1], 'b 10.0.1.11 ACTIVE')
})

test('an HSM in another VPC gets an IPv4 and an IPv6 address of its own, unless the user asks for a taken one', (t) => {
  const other = { account: '111111111111', clusterId: 'cluster-bbbbbbbbbbb' as ClusterId }
  for (const [networkPrefix, networkType, ipAddress, expected] of [
    ['10.0.1.', 'IPV4', undefined, '10.0.1.11'],
    ['10.0.1.', 'IPV4', '10.0.1.10', '10.0.1.10'],
    ['172.16.1.', 'IPV4', undefined, '172.16.1.10'],
    ['172.16.1.', 'DUALSTACK', undefined, '172.16.1.11'],
  ] as const) {
    const vpc = { vpcId: 'vpc-1', subnets: [{ subnetId: 'subnet-1', availabilityZone: zoneA, networkPrefix }] }
    const log = after(
      initialized,
      { ...createCluster, ...other, networkType, vpc, subnetIds: ['subnet-1'] },
      report('CompleteClusterCreation', other),
      createHsm(fourth, 9, { ...other, ipAddress }),
    )
    t.is(hsmsIn(log).at(-1), `d ${expected} CREATE_IN_PROGRESS`)
  }
})
