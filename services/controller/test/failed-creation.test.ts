import test from 'ava'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import { hsmsOf, isMember, stateOf } from '@hsmlab/domain/cluster'
import { interfering } from '@hsmlab/event-store/testing'
import { LAB_REGION } from './lab/controller-lab.ts'
import { activeCluster, createCluster, createHsm, right, type VirtualLab, virtualLab, zoneA, zoneB } from './lab.ts'

const FAILED = 'HSM creation failed. Please delete this HSM and try again.'
const FULL = { code: 'damaged', message: 'The disk is full.' } as const

/** Starts a fault, and returns a function that stops it. */
type Fault = (lab: VirtualLab) => () => void

const down =
  (zone: typeof zoneA): Fault =>
  (lab) => {
    lab.hsmNode(zone).down()
    return lab.hsmNode(zone).up
  }

const refusing =
  (zone: typeof zoneA, command: Parameters<ReturnType<VirtualLab['hsmNode']>['refuse']>[0]): Fault =>
  (lab) => {
    lab.hsmNode(zone).refuse(command, FULL, Infinity)
    return () => lab.hsmNode(zone).refuse(command, FULL, 0)
  }

/** New HSMs in the zone never finish the comparison with their peers. */
const isolated: Fault = (lab) => {
  const { hsms } = lab.hsmNode(zoneB)
  const set = hsms.set.bind(hsms)
  hsms.set = (hsmId, hsm) =>
    set(hsmId, Object.defineProperty(hsm, 'condition', { get: () => 'joining', set: () => {} }))
  return () => (hsms.set = set)
}

const CAUSES: ReadonlyArray<readonly [string, Fault, RegExp]> = [
  ['its zone is down', down(zoneB), /us-east-1b does not answer/],
  ['its disk is full', refusing(zoneB, 'provisionHsm'), /disk is full/],
  ['its backup cannot be restored', refusing(zoneB, 'restoreBackup'), /disk is full/],
  ['it cannot take its membership', refusing(zoneB, 'installMembership'), /disk is full/],
  ['the other HSM cannot be backed up', refusing(zoneA, 'takeBackup'), /disk is full/],
  ['the other HSM is down', down(zoneA), /none of them is ACTIVE/],
  ['it cannot reach the other HSM', isolated, /cannot reach the other HSMs/],
]

const begin = async (lab: VirtualLab, clusterId: ClusterId): Promise<HsmId> =>
  right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB })).hsmId

const remove = async (lab: VirtualLab, clusterId: ClusterId, hsmId: HsmId): Promise<void> => {
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: hsmId } }))
  await lab.clock.advance(1000)
}

const viewOf = (lab: VirtualLab, clusterId: ClusterId) => lab.controller().viewOf(lab.cluster(clusterId))

for (const [cause, fault, message] of CAUSES) {
  test(`a new HSM becomes DEGRADED when ${cause}, and can be deleted and created again`, async (t) => {
    const lab = await virtualLab()
    const { clusterId } = await activeCluster(lab)
    const heal = fault(lab)
    const hsmId = await begin(lab, clusterId)
    await lab.clock.advance(55_000)
    const { state, stateMessage = '' } = lab.cluster(clusterId).hsms[hsmId] ?? {}
    t.is(state, 'DEGRADED')
    t.true(stateMessage.startsWith(FAILED))
    t.regex(stateMessage, message)
    t.is(stateOf(lab.cluster(clusterId)), 'DEGRADED')
    t.false(isMember(lab.cluster(clusterId), hsmId))

    await remove(lab, clusterId, hsmId)
    t.false(hsmId in lab.cluster(clusterId).hsms, 'the deletion does not wait for the end of the fault')
    heal()
    await createHsm(lab, clusterId, zoneB)
    await lab.until(() => lab.cluster(clusterId).gone[hsmId]?.decommissioned === true)
    t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
    await lab.close()
  })
}

test('an HSM whose creation failed stays DEGRADED after the fault and a restart, and is not replaced', async (t) => {
  const lab = await virtualLab({ settings: { replaceAfterMillis: 5000 } })
  const { clusterId } = await activeCluster(lab)
  const heal = refusing(zoneB, 'restoreBackup')(lab)
  const hsmId = await begin(lab, clusterId)
  await lab.clock.advance(55_000)
  heal()
  await lab.close()
  await lab.open()
  await lab.clock.advance(10_000)
  lab.hsmNode(zoneB).down()
  await lab.clock.advance(20_000)
  t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'DEGRADED')
  await lab.close()
})

test('the first HSM of a cluster can be created again after it failed', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const heal = refusing(zoneB, 'installMembership')(lab)
  const hsmId = await begin(lab, clusterId)
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'DEGRADED')
  await remove(lab, clusterId, hsmId)
  heal()
  const second = await createHsm(lab, clusterId, zoneB)
  t.is(lab.cluster(clusterId).identity?.hsmId, second)
  await lab.close()
})

test('a blocked replacement HSM is reported as DEGRADED, and is created once the fault ends', async (t) => {
  const lab = await virtualLab({ settings: { replaceAfterMillis: 5000 } })
  const { clusterId } = await activeCluster(lab)
  await createHsm(lab, clusterId, zoneB)
  const heal = down(zoneB)(lab)
  await lab.clock.advance(70_000)
  t.is(stateOf(viewOf(lab, clusterId)), 'DEGRADED')
  t.regex(hsmsOf(viewOf(lab, clusterId))[1]?.stateMessage ?? '', /is tried again.*us-east-1b does not answer/)
  heal()
  await lab.until(() => stateOf(viewOf(lab, clusterId)) === 'ACTIVE')
  await lab.close()
})

test("a new HSM is reported as DEGRADED when the controller's disk is full", async (t) => {
  let isFull = false
  const lab = await virtualLab({}, 1, (disk) => interfering(disk, () => (isFull ? { _tag: 'StoreFull' } : undefined)))
  const { clusterId } = await activeCluster(lab)
  const hsmId = await begin(lab, clusterId)
  isFull = true
  await lab.clock.advance(55_000)
  t.is(viewOf(lab, clusterId).hsms[hsmId]?.state, 'DEGRADED')
  t.regex(viewOf(lab, clusterId).hsms[hsmId]?.stateMessage ?? '', /disk .* is full/)
  isFull = false
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'DEGRADED')
  await lab.close()
})

test('the keys of an HSM whose creation failed are replicated before it is destroyed, because it may have served clients', async (t) => {
  const lab = await virtualLab({ settings: { hindranceMillisMax: 1000 } })
  const { clusterId } = await activeCluster(lab)
  isolated(lab)
  const hsmId = await begin(lab, clusterId)
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'DEGRADED')
  await remove(lab, clusterId, hsmId)
  t.deepEqual([lab.hsmNode(zoneA).commands.includes('takeInHsm'), lab.hsmNode(zoneB).hsms.size], [true, 0])
  await lab.close()
})
