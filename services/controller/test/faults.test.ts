import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { canonicalControlPlane, hsmsOf, stateOf } from '@hsmlab/domain/cluster'
import { type FoldEnd, startReplay } from '@hsmlab/event-store'
import { controllerFold } from '../src/controller-fold.ts'
import { LAB_REGION, scriptedCertificates } from './lab/controller-lab.ts'
import { openController } from '../src/open-controller.ts'
import { payloadOf } from '@hsmlab/event-store'
import { interfering } from '@hsmlab/event-store/testing'
import {
  activeCluster,
  createCluster,
  createHsm,
  right,
  type VirtualLab,
  virtualLab,
  zoneA,
  zoneB,
  zoneC,
} from './lab.ts'

test('a second controller on the same log is refused by its lock', async (t) => {
  const lab = await virtualLab()
  const second = await openController({ ...lab.env, certificates: scriptedCertificates }, lab.identity)
  t.is(E.isLeft(second) ? second.left._tag : 'opened', 'StoreLocked')
  await lab.close()
})

test('a restarted controller has all acknowledged changes, and finishes interrupted work', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const { hsmId } = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneA }))
  await lab.close()
  await lab.open()
  t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'CREATE_IN_PROGRESS')
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
  await lab.close()
})

test('a missing hsm-node delays the creation of an HSM', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  lab.hsmNode(zoneB).down()
  const { hsmId } = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
  await lab.clock.advance(30_000)
  t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'CREATE_IN_PROGRESS')
  lab.hsmNode(zoneB).up()
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
  await lab.close()
})

for (const name of ['provisionHsm', 'takeBackup', 'writeBackup', 'restoreBackup', 'installMembership'] as const) {
  test(`an HSM is created although ${name} is refused at first`, async (t) => {
    const lab = await virtualLab()
    const { clusterId } = await activeCluster(lab)
    for (const zone of [zoneA, zoneB]) lab.hsmNode(zone).refuse(name, { code: 'unready', message: 'Not yet.' }, 3)
    const hsmId = await createHsm(lab, clusterId, zoneB)
    t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'ACTIVE')
    await lab.close()
  })
}

test('an HSM whose hsm-node is silent is DEGRADED, and ACTIVE again when it answers', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  lab.hsmNode(zoneB).down()
  await lab.until(() => lab.cluster(clusterId).hsms[second]?.state === 'DEGRADED')
  t.is(stateOf(lab.cluster(clusterId)), 'DEGRADED')
  t.true(lab.controller().sighting(second)?.isSilent)
  lab.hsmNode(zoneB).up()
  await lab.until(() => lab.cluster(clusterId).hsms[second]?.state === 'ACTIVE')
  t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
  await lab.close()
})

test('a refresh finds that a DEGRADED HSM is back, before the next poll', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  lab.hsmNode(zoneB).down()
  await lab.until(() => lab.cluster(clusterId).hsms[second]?.state === 'DEGRADED')
  lab.hsmNode(zoneB).up()
  await Promise.all([lab.controller().refreshAll(), lab.clock.advance(50)])
  t.is(lab.cluster(clusterId).hsms[second]?.state, 'ACTIVE')
  t.false(lab.controller().sighting(second)?.isSilent)
  await lab.close()
})

test('an HSM is silent only after it has missed a regular poll', async (t) => {
  const lab = await virtualLab({ settings: { pollMillis: 60_000 } })
  const { clusterId, first } = await activeCluster(lab)
  const seen = () => [lab.cluster(clusterId).hsms[first]?.state, lab.controller().sighting(first)?.isSilent]
  await lab.clock.advance(10_000)
  lab.hsmNode(zoneA).down()
  await Promise.all([lab.controller().refreshAll(), lab.clock.advance(5000)])
  t.deepEqual(seen(), ['ACTIVE', false])
  await lab.clock.advance(60_000)
  t.deepEqual(seen(), ['DEGRADED', true])
  await lab.close()
})

test('a zeroized HSM is replaced by a new HSM at a new address, restored from a live peer', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  const { place, lane } = lab.cluster(clusterId).hsms[second] ?? {}
  const hsm = lab.hsmNode(zoneB).hsms.get(second)
  if (hsm !== undefined) hsm.condition = 'zeroized'
  lab.hsmNode(zoneB).notify({ hsmId: second, what: 'failed' })
  await lab.until(() => lab.cluster(clusterId).gone[second]?.decommissioned === true)
  await lab.until(() => hsmsOf(lab.cluster(clusterId)).every(({ state }) => state === 'ACTIVE'))
  const replacement = hsmsOf(lab.cluster(clusterId)).find(({ isReplacement }) => isReplacement)
  t.not(replacement?.hsmId, second)
  t.like(replacement?.place, { subnetId: place?.subnetId, eniIp: '10.0.2.11' })
  t.not(replacement?.place.eniId, place?.eniId)
  t.not(replacement?.lane, lane)
  t.false(lab.hsmNode(zoneB).hsms.has(second))
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a cluster that loses its only HSM falls back to its newest backup, and reports the loss', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  const backupId = lab.cluster(clusterId).backups[0]?.backupId ?? 'none'
  const hsm = lab.hsmNode(zoneA).hsms.get(first)
  if (hsm !== undefined) hsm.condition = 'zeroized'
  lab.hsmNode(zoneA).notify({ hsmId: first, what: 'failed' })
  await lab.until(() =>
    hsmsOf(lab.cluster(clusterId)).some(({ hsmId, state }) => hsmId !== first && state === 'ACTIVE'),
  )
  const [problem] = lab.controller().problems()
  t.regex(problem?.message ?? '', new RegExp(`restored from ${backupId}\\. Keys and users .* are lost`))
  await lab.close()
})

test('an HSM that is zeroized before it has joined is replaced too, and does not delay others', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const create = (availabilityZone: typeof zoneA) =>
    lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone })
  const { hsmId: broken } = right(await create(zoneB))
  const { hsmId: next } = right(await create(zoneC))
  const { hsms } = lab.hsmNode(zoneB)
  await lab.until(() => hsms.get(broken)?.condition === 'provisioned')
  hsms.get(broken)!.condition = 'zeroized'
  await lab.until(() => lab.cluster(clusterId).hsms[next]?.state === 'ACTIVE')
  await lab.until(() => hsmsOf(lab.cluster(clusterId)).every(({ state }) => state === 'ACTIVE'))
  t.false(broken in lab.cluster(clusterId).hsms)
  t.is(hsmsOf(lab.cluster(clusterId)).length, 3)
})

test('an unresponsive HSM is replaced only if a replacement timeout is configured', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  lab.hsmNode(zoneB).down()
  await lab.clock.advance(45_000)
  t.is(lab.cluster(clusterId).hsms[second]?.state, 'DEGRADED')
  await lab.close()
})

test('an HSM is deleted while its zone is down, and its storage is cleared when the zone returns', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  lab.hsmNode(zoneB).down()
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: second } }))
  await lab.clock.advance(10_000)
  t.is(lab.cluster(clusterId).hsms[second]?.state, 'DELETE_IN_PROGRESS')
  await lab.clock.advance(60_000)
  t.is(lab.cluster(clusterId).hsms[second], undefined)
  t.true(lab.hsmNode(zoneB).hsms.has(second))
  lab.hsmNode(zoneB).up()
  await lab.until(() => !lab.hsmNode(zoneB).hsms.has(second))
  await lab.close()
})

test('a replaced HSM that returns is cleared only after its peers have replicated its keys', async (t) => {
  const lab = await virtualLab({ settings: { replaceAfterMillis: 20_000 } })
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  lab.hsmNode(zoneB).down()
  await lab.until(() => lab.cluster(clusterId).gone[second] !== undefined)
  lab.hsmNode(zoneA).refuse('takeInHsm', { code: 'unready', message: 'not yet' }, 3)
  lab.hsmNode(zoneB).up()
  await lab.until(() => lab.hsmNode(zoneA).commands.filter((name) => name === 'takeInHsm').length === 3)
  t.true(lab.hsmNode(zoneB).hsms.has(second))
  t.is(lab.hsmNode(zoneB).hsms.get(second)?.membershipVersion, lab.cluster(clusterId).membership.version, 'it was told')
  await lab.until(() => !lab.hsmNode(zoneB).hsms.has(second))
  t.is(lab.hsmNode(zoneA).commands.filter((name) => name === 'takeInHsm').length, 4)
  await lab.until(() => hsmsOf(lab.cluster(clusterId)).every(({ state }) => state === 'ACTIVE'))
  t.is(hsmsOf(lab.cluster(clusterId)).length, 2)
  await lab.close()
})

test('deleting the last HSM waits while it is unresponsive, because no other HSM has its content', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  lab.hsmNode(zoneA).down()
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: first } }))
  await lab.clock.advance(45_000)
  t.is(lab.cluster(clusterId).hsms[first]?.state, 'DELETE_IN_PROGRESS')
  lab.hsmNode(zoneA).up()
  await lab.until(() => lab.cluster(clusterId).hsms[first] === undefined)
  t.is(lab.cluster(clusterId).backups.length, 2)
  await lab.close()
})

test('a backup that is not on the log is kept, because the log may be an older copy', async (t) => {
  const lab = await virtualLab()
  await lab.close()
  const store = right(await lab.vault.open(false))
  const key = Buffer.from('backup-zzzzzzzzzzz/00000000')
  right(await store.batch([{ type: 'put', key, value: Uint8Array.of(1) }]))
  right(await store.close())
  await lab.open()
  await lab.close()
  const again = right(await lab.vault.open(false))
  t.deepEqual([...(right(await again.get(key)) ?? [])], [1])
  right(await again.close())
})

test('after a failed write the log is reopened, and no acknowledged change is lost', async (t) => {
  let isFull = false
  const lab = await virtualLab({}, 1, (disk) => interfering(disk, () => (isFull ? { _tag: 'StoreFull' } : undefined)))
  const { clusterId } = await activeCluster(lab)
  isFull = true
  const request = { clusterId, availabilityZone: zoneB }
  const refused = await lab.controller().createHsm(LAB_REGION, request)
  t.deepEqual(refused, E.left({ _tag: 'ControllerUnavailable' as const }))
  await lab.clock.advance(1000)
  t.is(lab.cluster(clusterId).phase, 'ACTIVE')
  isFull = false
  await lab.clock.advance(10_000)
  const hsmId = await createHsm(lab, clusterId, zoneB)
  t.is(lab.cluster(clusterId).hsms[hsmId]?.state, 'ACTIVE')
  t.is(hsmsOf(lab.cluster(clusterId)).length, 2)
  await lab.close()
})

const payloads = async (lab: VirtualLab): Promise<ReadonlyArray<Uint8Array>> => {
  const found: Uint8Array[] = []
  const { store, state } = lab.controller()
  right(await store.read(0, state().position, (_, record) => void found.push(payloadOf(record).slice())))
  return found
}

const foldControllerLog = (log: ReadonlyArray<Uint8Array>, end?: FoldEnd) => {
  const { apply, result } = startReplay(controllerFold, end)
  log.forEach(apply)
  return result()
}

test('folding the raw log gives the live state and every earlier one, byte for byte', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  await createHsm(lab, clusterId, zoneB)
  const { plane, position } = lab.controller().state()
  const log = await payloads(lab)
  t.is(log.length, position)
  const folded = right(foldControllerLog(log))
  t.is(canonicalControlPlane(folded.state), canonicalControlPlane(plane))
  const early = right(foldControllerLog(log, { length: 2 }))
  t.is(early.state.clusters[clusterId]?.phase, 'UNINITIALIZED')
  t.deepEqual(right(foldControllerLog(log, { atMicros: 0 })).state.clusters, {})
  t.deepEqual(
    foldControllerLog([...log, Uint8Array.of(1)]),
    E.left({
      _tag: 'RecordUnreadable' as const,
      position: log.length,
      cause: { _tag: 'Malformed' as const, type: 'ControlFact', paths: [] },
    }),
  )
  await lab.close()
})

testProp(
  'three HSMs are created no matter when the controller crashes',
  [fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 4 }), fc.integer()],
  async (t, deaths, seed) => {
    const lab = await virtualLab({}, seed)
    const clusterId = await createCluster(lab)
    const { hsmId } = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneA }))
    const die = async (after: number): Promise<void> => {
      for (let step = 0; step < after; step++) await lab.clock.advanceToNext()
      await lab.close()
      await lab.open()
    }
    for (const after of deaths) await die(after)
    await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
    right(await lab.controller().initializeCluster(LAB_REGION, { clusterId, signedCert: 'cert', trustAnchor: 'ca' }))
    for (const after of deaths) await die(after)
    await lab.until(() => lab.cluster(clusterId).phase === 'INITIALIZED')
    lab.hsmNode(zoneA).activate(hsmId)
    await lab.until(() => lab.cluster(clusterId).phase === 'ACTIVE')
    const second = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
    for (const after of deaths) await die(after)
    await lab.until(() => hsmsOf(lab.cluster(clusterId)).every(({ state }) => state === 'ACTIVE'))
    t.deepEqual([...lab.hsmNode(zoneA).hsms.keys(), ...lab.hsmNode(zoneB).hsms.keys()], [hsmId, second.hsmId])
    await lab.close()
  },
  { numRuns: 5 },
)

test('a controller whose log lacks the newest membership issues a newer one, once for each start', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const { version, members } = lab.cluster(clusterId).membership
  const [hsm] = lab.hsmNode(zoneA).hsms.values()
  if (hsm === undefined) return t.fail('the cluster has no HSM')
  hsm.membershipVersion = version + 2
  await lab.until(() => hsm.membershipVersion > version + 2)
  const issued = lab.cluster(clusterId).membership
  t.deepEqual(issued, { version: hsm.membershipVersion, members })
  hsm.membershipVersion += 1
  await lab.clock.advance(30_000)
  t.deepEqual(lab.cluster(clusterId).membership, issued)
  await lab.close()
})
