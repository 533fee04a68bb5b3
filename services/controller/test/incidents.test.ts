import test from 'ava'
import type { ClusterId } from '@hsmlab/domain'
import { hsmsOf, isMember, successorOf } from '@hsmlab/domain/cluster'
import { STRICT } from '@hsmlab/ports'
import { DEFAULT_CONTROLLER_SETTINGS, REAL_TIME_CONTROLLER_SETTINGS, withOpenWindows } from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import {
  activeCluster,
  createCluster,
  createHsm,
  initialize,
  right,
  type VirtualLab,
  virtualLab,
  zoneA,
  zoneB,
} from './lab.ts'

const REAL = REAL_TIME_CONTROLLER_SETTINGS.delays
const withDelays = (delays: Partial<typeof REAL>) =>
  virtualLab({ settings: { pollMillis: 2500, delays: { ...DEFAULT_CONTROLLER_SETTINGS.delays, ...delays } } })

const statesIn = (lab: VirtualLab, clusterId: ClusterId): string =>
  hsmsOf(lab.cluster(clusterId))
    .map(({ state }) => state)
    .join(' ')

const startHsm = async (lab: VirtualLab, clusterId: ClusterId) =>
  right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB })).hsmId

/** A cluster whose only HSM has just been activated. */
const activated = async (lab: VirtualLab) => {
  const clusterId = await createCluster(lab)
  const hsmId = await createHsm(lab, clusterId)
  await initialize(lab, clusterId)
  lab.hsmNode(zoneA).activate(hsmId)
  return { clusterId, which: { by: 'HsmId', value: hsmId } as const }
}

const secondsUntil = async (lab: VirtualLab, sinceMillis: number, holds: () => boolean): Promise<number> => {
  await lab.until(holds)
  return Math.floor((lab.clock.monotonicMillis() - sinceMillis) / 1000)
}

test('the only HSM of a cluster is replaced without a moment with no ACTIVE HSM, although the controller restarts', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  right(await lab.controller().retireHsm(clusterId, first))
  await lab.close()
  await lab.open()
  const seen = new Set<string>()
  await lab.until(
    () => seen.add(statesIn(lab, clusterId)) && lab.cluster(clusterId).gone[first]?.decommissioned === true,
  )
  t.deepEqual([...seen], ['ACTIVE CREATE_IN_PROGRESS', 'DELETE_IN_PROGRESS ACTIVE', 'ACTIVE'])
  t.like(successorOf(lab.cluster(clusterId), first)?.place, { availabilityZone: zoneA, eniIp: '10.0.1.11' })
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

for (const deletesFirst of [false, true]) {
  const call = deletesFirst ? 'DeleteHsm' : 'CreateHsm'
  test(`a new HSM has a user who was created before ${call}, while an earlier backup was running`, async (t) => {
    const lab = await virtualLab()
    const node = lab.hsmNode(zoneA)
    const release = node.holdBackups()
    const { clusterId, which } = await activated(lab)
    await lab.until(() => node.commands.includes('takeBackup'))
    for (const hsm of node.hsms.values()) hsm.content = 'with user1'
    if (deletesFirst) {
      right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which }))
      await lab.until(() => lab.cluster(clusterId).hsms[which.value]?.handedOver === true)
      release()
      await lab.until(() => statesIn(lab, clusterId) === '')
    }
    const hsmId = await startHsm(lab, clusterId)
    release()
    await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
    t.is(lab.hsmNode(zoneB).hsms.get(hsmId)?.content, 'restored: with user1')
    await lab.close()
  })
}

test('a restarted HSM that has joined is seen serving before the next poll', async (t) => {
  const lab = await virtualLab()
  const { first } = await activeCluster(lab)
  const seen = () => lab.controller().sighting(first)?.description?.condition
  for (const hsm of lab.hsmNode(zoneA).hsms.values()) hsm.condition = 'joining'
  await lab.until(() => seen() === 'joining')
  for (const hsm of lab.hsmNode(zoneA).hsms.values()) hsm.condition = 'serving'
  await Promise.all([lab.controller().refreshJoining(), lab.clock.advance(1)])
  t.is(seen(), 'serving')
  await lab.close()
})

test('slow-join restores every new HSM, and neither enrols nor fails it until the fault ends', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  lab.controller().setFaults([{ fault: 'slow-join' }])
  await startHsm(lab, clusterId)
  await startHsm(lab, clusterId)
  await lab.clock.advance(DEFAULT_CONTROLLER_SETTINGS.hindranceMillisMax + 5000)
  t.is(statesIn(lab, clusterId), 'ACTIVE CREATE_IN_PROGRESS CREATE_IN_PROGRESS')
  t.deepEqual(
    [...lab.hsmNode(zoneB).hsms.values()].map(({ condition }) => condition),
    ['restored', 'restored'],
  )
  t.deepEqual(lab.cluster(clusterId).membership.members, [first])
  lab.controller().setFaults([])
  await lab.until(() => statesIn(lab, clusterId) === 'ACTIVE ACTIVE ACTIVE')
  await lab.close()
})

test('the last ACTIVE HSM is not deleted before a held HSM can take its keys', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  lab.controller().setFaults([{ fault: 'slow-join' }])
  const hsmId = await startHsm(lab, clusterId)
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.restoredFrom !== undefined)
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: first } }))
  await lab.clock.advance(5000)
  t.false(lab.hsmNode(zoneA).commands.includes('handOverHsm'))
  lab.controller().setFaults([])
  await lab.until(() => statesIn(lab, clusterId) === 'ACTIVE')
  await lab.close()
})

test('in real time a new HSM is restored after 50 seconds, and becomes a member after 313', async (t) => {
  const lab = await withDelays({ createHsm: REAL.createHsm, backUpForHsm: REAL.backUpForHsm })
  const { clusterId } = await activeCluster(lab)
  const begin = lab.clock.monotonicMillis()
  const hsmId = await startHsm(lab, clusterId)
  t.is(await secondsUntil(lab, begin, () => lab.cluster(clusterId).hsms[hsmId]?.restoredFrom !== undefined), 50)
  t.is(await secondsUntil(lab, begin, () => isMember(lab.cluster(clusterId), hsmId)), 313)
  t.is(await secondsUntil(lab, begin, () => statesIn(lab, clusterId) === 'ACTIVE ACTIVE'), 313)
  await lab.close()
})

test('in real time a cluster becomes ACTIVE 80 seconds after its activation', async (t) => {
  const lab = await withDelays({ activate: REAL.activate })
  const { clusterId } = await activated(lab)
  t.is(await secondsUntil(lab, lab.clock.monotonicMillis(), () => lab.cluster(clusterId).phase === 'ACTIVE'), 80)
  await lab.close()
})

test('during slow-activation a cluster stays INITIALIZED, until DeleteHsm needs a backup of it', async (t) => {
  const lab = await virtualLab()
  lab.controller().setFaults([{ fault: 'slow-activation' }])
  const { clusterId, which } = await activated(lab)
  await lab.clock.advance(5000)
  t.is(lab.cluster(clusterId).phase, 'INITIALIZED')
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which }))
  await lab.until(() => statesIn(lab, clusterId) === '')
  await createHsm(lab, clusterId)
  t.is(lab.cluster(clusterId).phase, 'ACTIVE')
  await lab.close()
})

test('the fault backup takes one backup each time that it begins', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const counts: number[] = []
  for (const isOn of [true, true, false, true]) {
    lab.controller().setFaults(isOn ? [{ fault: 'backup' }] : [])
    await lab.clock.advance(2000)
    counts.push(lab.cluster(clusterId).backups.length)
  }
  t.deepEqual(counts, [2, 2, 2, 3])
  await lab.close()
})

test('hurry ends the running transitions of a cluster, and later ones take their full time', async (t) => {
  const lab = await withDelays({ createHsm: 20_000 })
  const { clusterId } = await activeCluster(lab)
  const begin = lab.clock.monotonicMillis()
  await startHsm(lab, clusterId)
  await lab.clock.advance(1000)
  lab.controller().hurry(clusterId)
  t.is(await secondsUntil(lab, begin, () => statesIn(lab, clusterId) === 'ACTIVE ACTIVE'), 1)
  await lab.clock.advance(1)
  const later = lab.clock.monotonicMillis()
  await createHsm(lab, clusterId)
  t.is(await secondsUntil(lab, later, () => true), 20)
  await lab.close()
})

test("in strict mode, an activation and a user's further HSM take five seconds, and other HSMs join at once", async (t) => {
  const lab = await withDelays(withOpenWindows(DEFAULT_CONTROLLER_SETTINGS, STRICT).delays)
  const { clusterId } = await activated(lab)
  const seconds = (holds: () => boolean) => secondsUntil(lab, lab.clock.monotonicMillis(), holds)
  t.is(await seconds(() => lab.cluster(clusterId).phase === 'ACTIVE'), 5)
  const hsmId = await startHsm(lab, clusterId)
  lab.controller().delayJoin(hsmId)
  await lab.clock.advance(4000)
  t.truthy(lab.cluster(clusterId).hsms[hsmId]?.restoredFrom)
  t.false(isMember(lab.cluster(clusterId), hsmId))
  await lab.until(() => statesIn(lab, clusterId) === 'ACTIVE ACTIVE')
  await startHsm(lab, clusterId)
  t.is(await seconds(() => statesIn(lab, clusterId) === 'ACTIVE ACTIVE ACTIVE'), 0)
  await lab.close()
})
