import test from 'ava'
import { isMember } from '@hsmlab/domain/cluster'
import { DEFAULT_CONTROLLER_SETTINGS } from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import type { LabOptions } from './lab/index.ts'
import { activeCluster, createHsm, deleteHsm, right, virtualLab, zoneA, zoneB, zoneC } from './lab.ts'

const UNREADY = { code: 'unready', message: 'Not yet.' } as const
/** Long enough for several retries of a step. */
const RETRIES_MILLIS = 3000

/** An active cluster with the HSM `first` in zone A, and `second` in zone B. */
const twoHsms = async (options?: LabOptions) => {
  const lab = await virtualLab(options)
  const { clusterId, first } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  const [nodeA, nodeB] = [lab.hsmNode(zoneA), lab.hsmNode(zoneB)]
  return { lab, clusterId, first, second, nodeA, nodeB, cluster: () => lab.cluster(clusterId) }
}

/** The second HSM was deleted while its zone was down, so it may have keys that the first one lacks. */
const deletedWhileDown = async () => {
  const hsms = await twoHsms()
  const { lab, clusterId, second, nodeB, cluster } = hsms
  nodeB.down()
  await deleteHsm(lab, clusterId, second)
  await lab.until(() => cluster().gone[second] !== undefined)
  return { ...hsms, isCleared: () => cluster().gone[second]?.decommissioned === true }
}

for (const command of ['handOverHsm', 'takeBackup'] as const) {
  test(`a leaving HSM stays a member, and keeps its keys, while it refuses ${command}`, async (t) => {
    const { lab, clusterId, second, nodeB, cluster } = await twoHsms()
    nodeB.refuse(command, UNREADY, Infinity)
    await deleteHsm(lab, clusterId, second)
    await lab.clock.advance(RETRIES_MILLIS)
    t.is(cluster().hsms[second]?.handedOver, command !== 'handOverHsm')
    t.deepEqual([isMember(cluster(), second), nodeB.hsms.has(second)], [true, true])
    nodeB.refuse(command, UNREADY, 0)
    await lab.until(() => !nodeB.hsms.has(second))
    await lab.close()
  })
}

test('an HSM that refuses to hand over gets the current membership, because it may wait for a peer that has left', async (t) => {
  const { lab, clusterId, first, second, nodeA, nodeB, cluster } = await twoHsms()
  await createHsm(lab, clusterId, zoneC)
  nodeB.refuse('handOverHsm', UNREADY, Infinity)
  await deleteHsm(lab, clusterId, second)
  await deleteHsm(lab, clusterId, first)
  await lab.until(() => !nodeA.hsms.has(first))
  await lab.clock.advance(RETRIES_MILLIS)
  t.is(nodeB.hsms.get(second)?.membershipVersion, cluster().membership.version)
  await lab.close()
})

test('the deletion of an HSM does not complete at once when its zone fails before the HSM is destroyed', async (t) => {
  const delays = { ...DEFAULT_CONTROLLER_SETTINGS.delays, deleteHsm: 1000 }
  const { lab, clusterId, second, nodeB, cluster } = await twoHsms({ settings: { delays } })
  await deleteHsm(lab, clusterId, second)
  await lab.until(() => !isMember(cluster(), second))
  nodeB.down()
  await lab.clock.advance(DEFAULT_CONTROLLER_SETTINGS.commandMillis + RETRIES_MILLIS)
  t.is(cluster().hsms[second]?.state, 'DELETE_IN_PROGRESS')
  nodeB.up()
  await lab.until(() => cluster().gone[second]?.decommissioned === true)
  await lab.close()
})

for (const [state, changes] of [
  ['stopped', { condition: 'stopped' }],
  ['switched off', { isOff: true }],
] as const) {
  test(`a deleted HSM that returns is not destroyed while it is ${state}, because it cannot send its keys`, async (t) => {
    const { lab, second, nodeA, nodeB, isCleared } = await deletedWhileDown()
    const hsm = nodeB.hsms.get(second)!
    Object.assign(hsm, changes)
    nodeB.up()
    await lab.clock.advance(20_000)
    t.deepEqual([nodeB.hsms.has(second), nodeA.commands.includes('takeInHsm')], [true, false])
    Object.assign(hsm, { condition: 'serving', isOff: false })
    await lab.until(isCleared)
    t.true(nodeA.commands.includes('takeInHsm'))
    await lab.close()
  })
}

test('the keys of a deleted HSM that returns are replicated only after it has stopped serving clients', async (t) => {
  const { lab, second, nodeA, nodeB, isCleared } = await deletedWhileDown()
  nodeB.refuse('installMembership', UNREADY, Infinity)
  nodeB.up()
  await lab.clock.advance(20_000)
  t.deepEqual([nodeB.hsms.has(second), nodeA.commands.includes('takeInHsm')], [true, false])
  nodeB.refuse('installMembership', UNREADY, 0)
  await lab.until(isCleared)
  t.true(nodeA.commands.includes('takeInHsm'))
  await lab.close()
})

test('a deleted HSM that returns is kept while no ACTIVE HSM can take its keys', async (t) => {
  const { lab, first, second, nodeA, nodeB, cluster, isCleared } = await deletedWhileDown()
  nodeA.hsms.get(first)!.condition = 'stopped'
  await lab.until(() => cluster().hsms[first]?.state === 'DEGRADED')
  nodeB.up()
  await lab.clock.advance(20_000)
  t.true(nodeB.hsms.has(second))
  nodeA.hsms.get(first)!.condition = 'serving'
  await lab.until(isCleared)
  await lab.close()
})

test('a cluster that has fallen back to a backup gets the keys of a deleted HSM that returns', async (t) => {
  const { lab, first, nodeA, nodeB, cluster, isCleared } = await deletedWhileDown()
  nodeA.hsms.get(first)!.condition = 'failed'
  await lab.until(() => Object.values(cluster().hsms).some(({ hsmId, state }) => hsmId !== first && state === 'ACTIVE'))
  nodeB.up()
  await lab.until(isCleared)
  t.true(nodeA.commands.includes('takeInHsm'))
  await lab.close()
})

test('a new HSM does not become ACTIVE while a running peer has not accepted it as a member', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  lab.hsmNode(zoneA).refuse('installMembership', UNREADY, Infinity)
  const { hsmId } = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
  await lab.clock.advance(RETRIES_MILLIS)
  t.true(isMember(lab.cluster(clusterId), hsmId))
  t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'CREATE_IN_PROGRESS')
  lab.hsmNode(zoneA).refuse('installMembership', UNREADY, 0)
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
  await lab.close()
})

test('a broken HSM is not replaced while another HSM is being created', async (t) => {
  const { lab, clusterId, second, nodeB, cluster } = await twoHsms()
  lab.controller().setFaults([{ fault: 'slow-join' }])
  right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneC }))
  nodeB.hsms.get(second)!.condition = 'failed'
  await lab.clock.advance(RETRIES_MILLIS)
  t.is(cluster().hsms[second]?.state, 'DEGRADED')
  lab.controller().setFaults([])
  await lab.until(() => cluster().hsms[second] === undefined)
  await lab.close()
})

test('a broken HSM is deleted without a handover and a backup, which it could never give', async (t) => {
  const { lab, clusterId, second, nodeB, cluster } = await twoHsms()
  nodeB.refuse('handOverHsm', UNREADY, Infinity)
  await deleteHsm(lab, clusterId, second)
  nodeB.hsms.get(second)!.condition = 'failed'
  await lab.clock.advance(RETRIES_MILLIS)
  t.is(cluster().hsms[second], undefined)
  await lab.close()
})
