import test from 'ava'
import { hsmsOf } from '@hsmlab/domain/cluster'
import { isSettled, placementsOf } from '../../src/cluster/cluster.ts'
import { drive, pass } from '../../src/cluster/drive.ts'
import { ZONES } from '../../src/cluster/places.ts'
import { newWorld } from '../../src/cluster/world.ts'
import { ground } from '../../src/ground.ts'
import { openNew } from '../../src/history/opening.ts'

const [A, B, C] = ZONES
const SETTLED_MILLIS = 30_000

const open = async (seed: string) => {
  const world = newWorld(ground, seed, 'stand-in')
  const options = { syncPeriodMillis: 500, waivedFor: [], hasSecondProxy: false, snapshots: true }
  const { cluster } = await drive(world, openNew(world, options))
  const members = () => {
    const described = cluster.controller.cluster()
    return described === undefined ? [] : hsmsOf(described)
  }
  const settle = () => pass(world, SETTLED_MILLIS, () => cluster.operator.isIdle() && isSettled(cluster))
  return { world, cluster, members, settle, advance: (millis: number) => world.clock.advance(millis) }
}

test('HSMs are created and deleted although the controller loses power meanwhile', async (t) => {
  const { cluster, members, settle, advance } = await open('come and go')
  const [first] = members()
  cluster.operator.createHsm(C)
  await advance(30)
  cluster.controller.losePower()
  await advance(50)
  cluster.controller.start()
  cluster.operator.deleteHsm(A)
  t.true(await settle())
  t.deepEqual(
    members()
      .map(({ place }) => place.availabilityZone)
      .sort(),
    [B, C, C],
  )
  t.false(members().some(({ hsmId }) => hsmId === first?.hsmId))
  const { created, deleted } = cluster.operator.acknowledged()
  t.deepEqual([created.length, deleted], [1, first === undefined ? [] : [first.hsmId]])
  t.deepEqual(cluster.findings, [])
})

test('an HSM that loses power while it restores a backup is created with all its content', async (t) => {
  const conditions = new Set<string | undefined>()
  for (const delay of [1, 5, 10, 20, 40, 80]) {
    const { cluster, members, settle, advance } = await open(`while made ${delay}`)
    cluster.operator.createHsm(C)
    // The controller has sent the request to the hsm-node by now.
    t.true(await pass(cluster.world, SETTLED_MILLIS, () => members().length === 4))
    await advance(delay)
    const machine = cluster.machines[2]
    conditions.add(placementsOf(cluster).at(-1)?.hsm()?.describe().condition)
    machine?.losePower()
    await advance(50)
    machine?.start()
    t.true(await settle())
    t.is(members().length, 4)
    t.is(new Set(placementsOf(cluster).map(({ hsm }) => hsm()?.describe().digest)).size, 1)
    t.deepEqual(cluster.findings, [])
  }
  t.true(conditions.size > 1, [...conditions].join(', '))
})

test('the controller replaces a broken HSM, and the operator replaces an HSM that lost its storage', async (t) => {
  const { cluster, members, settle } = await open('replaced')
  const before = members().map(({ hsmId }) => hsmId)
  void placementsOf(cluster)[1]?.hsm()?.zeroize()
  t.true(await pass(cluster.world, SETTLED_MILLIS, () => !members().some(({ hsmId }) => hsmId === before[1])))
  const [machine] = cluster.machines
  machine?.damage('gone')
  machine?.start()
  const [lost] = before
  if (lost !== undefined) cluster.operator.replaceHsm(lost, A)
  t.true(await settle())
  const after = members()
  t.deepEqual(after.map(({ place }) => place.availabilityZone).sort(), [A, B, C])
  t.false(after.some(({ hsmId }) => hsmId === before[0] || hsmId === before[1]))
})

test('a second controller cannot open the log of a paused controller, which then resumes normally', async (t) => {
  const { cluster, advance } = await open('second')
  const goOn = cluster.controller.pause()
  const end = cluster.controller.startSecond()
  await advance(1000)
  goOn()
  end()
  await advance(1000)
  t.deepEqual(cluster.findings, [])
  t.not(cluster.controller.controller(), undefined)
  t.true(cluster.controller.refusedSecondControllers() > 5)
})

test('all HSMs of a cluster are deleted, however quickly the requests follow each other', async (t) => {
  for (const gap of [0, 2, 5, 10, 15, 20, 30, 50]) {
    const { world, cluster, members, advance } = await open(`all go ${gap}`)
    for (const zone of ZONES) {
      cluster.operator.deleteHsm(zone)
      await advance(gap)
    }
    t.true(await pass(world, SETTLED_MILLIS, () => members().length === 0), `${gap} ms apart`)
  }
})
