import test from 'ava'
import type { BackupId, ClusterId } from '@hsmlab/domain'
import { DEFAULT_LIMITS, type Hsm, hsmsOf, rollbackBackup, stateOf } from '@hsmlab/domain/cluster'
import {
  type ControllerSettings,
  DEFAULT_CONTROLLER_SETTINGS,
  REAL_TIME_CONTROLLER_SETTINGS,
} from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import {
  activeCluster,
  createHsm,
  deleteHsm,
  harm,
  right,
  type VirtualLab,
  virtualLab,
  zoneA,
  zoneB,
  zoneC,
} from './lab.ts'

const ZONES = [zoneA, zoneB, zoneC]
const limits = { ...DEFAULT_LIMITS, allowsRetiredTypes: true }

/** Three HSMs of the old type, one in each zone. */
const oldCluster = async (settings: Partial<ControllerSettings> = {}) => {
  const lab = await virtualLab({ settings: { ...settings, limits } })
  const { clusterId } = await activeCluster(lab, 'hsm1.medium')
  await createHsm(lab, clusterId, zoneB)
  await createHsm(lab, clusterId, zoneC)
  return { lab, clusterId }
}

const modify = async (lab: VirtualLab, clusterId: ClusterId, hsmType: string) =>
  right(await lab.controller().changeHsmType(LAB_REGION, { clusterId, hsmType }))

const placesOf = (hsms: ReadonlyArray<Hsm>) => Object.fromEntries(hsms.map(({ place }) => [place.eniId, place]))

const isActive = (lab: VirtualLab, clusterId: ClusterId) => () => stateOf(lab.cluster(clusterId)) === 'ACTIVE'
const inHsmNodes = (lab: VirtualLab) => ZONES.flatMap((zone) => [...lab.hsmNode(zone).hsms.values()])
const typesIn = (lab: VirtualLab) => inHsmNodes(lab).map(({ hsmType }) => hsmType)
const isCleared = (lab: VirtualLab, clusterId: ClusterId) => () =>
  Object.values(lab.cluster(clusterId).gone).every(({ decommissioned }) => decommissioned)

test('the HSMs are replaced one after the other by HSMs of the new type at the same addresses', async (t) => {
  const { lab, clusterId } = await oldCluster()
  const before = hsmsOf(lab.cluster(clusterId))
  const ofAll = ZONES.map((zone) => lab.hsmNode(zone).commands.length)
  t.is(stateOf(await modify(lab, clusterId, 'hsm2m.medium')), 'MODIFY_IN_PROGRESS')
  let absent = 0
  await lab.until(() => {
    absent = Math.max(absent, hsmsOf(lab.cluster(clusterId)).filter(({ state }) => state !== 'ACTIVE').length)
    return isActive(lab, clusterId)()
  })
  await lab.until(isCleared(lab, clusterId))
  const after = hsmsOf(lab.cluster(clusterId))
  t.is(absent, 1)
  t.is(lab.cluster(clusterId).hsmType, 'hsm2m.medium')
  t.deepEqual(typesIn(lab), ['hsm2m.medium', 'hsm2m.medium', 'hsm2m.medium'])
  t.deepEqual(placesOf(after), placesOf(before))
  t.true(after.every(({ hsmId }) => !before.some((old) => old.hsmId === hsmId)))
  for (const [i, zone] of ZONES.entries()) {
    const done = lab.hsmNode(zone).commands.slice(ofAll[i])
    t.true(done.indexOf('handOverHsm') < done.indexOf('takeBackup'), zone)
    t.true(done.indexOf('takeBackup') < done.indexOf('provisionHsm'), zone)
  }
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('memberships forbid writing during the change, and allow it afterwards', async (t) => {
  const { lab, clusterId } = await oldCluster()
  const limited = () =>
    inHsmNodes(lab).map(({ membership }) => (JSON.parse(membership ?? '{}') as { limitedWrite?: true }).limitedWrite)
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(() => lab.hsmNode(zoneA).commands.includes('handOverHsm'))
  t.deepEqual(limited(), [true, true, true])
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  await lab.until(() => limited().every((each) => each === undefined))
  t.deepEqual(limited(), [undefined, undefined, undefined])
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a restarted controller continues the change', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(() => typesIn(lab).includes('hsm2m.medium'))
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
  await lab.open()
  t.is(stateOf(lab.cluster(clusterId)), 'MODIFY_IN_PROGRESS')
  await lab.until(isActive(lab, clusterId))
  t.is(lab.cluster(clusterId).hsmType, 'hsm2m.medium')
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a type change that takes too long is rolled back, and the cluster reports the reason', async (t) => {
  const { lab, clusterId } = await oldCluster({ typeChangeMillisMax: 60_000 })
  lab.hsmNode(zoneB).refuse('provisionHsm', { code: 'unready', message: 'No device is free.' }, Infinity)
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(() => stateOf(lab.cluster(clusterId)) === 'ROLLBACK_IN_PROGRESS')
  t.regex(lab.cluster(clusterId).stateMessage ?? '', /could not be changed in time/)
  lab.hsmNode(zoneB).refuse('provisionHsm', { code: 'unready', message: '' }, 0)
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  t.is(lab.cluster(clusterId).hsmType, 'hsm1.medium')
  t.deepEqual(typesIn(lab), ['hsm1.medium', 'hsm1.medium', 'hsm1.medium'])
  t.true(inHsmNodes(lab).every(({ condition }) => condition === 'serving'))
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a rollback replaces an HSM that was already draining', async (t) => {
  const { lab, clusterId } = await oldCluster({ typeChangeMillisMax: 60_000 })
  for (const zone of ZONES) lab.hsmNode(zone).refuse('takeBackup', { code: 'damaged', message: 'No.' }, Infinity)
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(() => stateOf(lab.cluster(clusterId)) === 'ROLLBACK_IN_PROGRESS')
  t.true(inHsmNodes(lab).some(({ condition }) => condition === 'draining'))
  for (const zone of ZONES) lab.hsmNode(zone).refuse('takeBackup', { code: 'damaged', message: '' }, 0)
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  t.true(inHsmNodes(lab).every(({ condition }) => condition === 'serving'))
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a rollback restores the keys from before the change, and no later ones', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  for (const hsm of inHsmNodes(lab)) hsm.content = 'what came later'
  const asked = () => ZONES.flatMap((zone) => lab.hsmNode(zone).commands).filter((name) => name === 'takeInHsm').length
  const before = asked()
  t.is(stateOf(await modify(lab, clusterId, 'hsm1.medium')), 'ROLLBACK_IN_PROGRESS')
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  t.deepEqual(typesIn(lab), ['hsm1.medium', 'hsm1.medium', 'hsm1.medium'])
  t.false(inHsmNodes(lab).some(({ content }) => content.includes('what came later')))
  t.is(asked(), before, 'nobody takes in what the others held')
  t.is(lab.cluster(clusterId).typeChange, undefined)
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a rollback without its backup is refused before an HSM is replaced', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  const backupOf = () => lab.cluster(clusterId).typeChange?.backupId
  await lab.until(() => backupOf() !== undefined)
  const deletion = () => lab.controller().deleteBackup(LAB_REGION, { backupId: backupOf() as BackupId })
  t.like(await deletion(), { left: { _tag: 'ClusterStateForbids' } }, 'the change needs it')
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  right(await deletion())
  const before = hsmsOf(lab.cluster(clusterId))
  const back = await lab.controller().changeHsmType(LAB_REGION, { clusterId, hsmType: 'hsm1.medium' })
  t.like(back, { left: { _tag: 'HsmTypeRollbackImpossible', backupId: backupOf() } })
  await lab.clock.advance(60_000)
  t.deepEqual(hsmsOf(lab.cluster(clusterId)), before)
  t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a cluster whose rollback is blocked can be deleted', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  for (const zone of ZONES) lab.hsmNode(zone).refuse('restoreBackup', { code: 'damaged', message: 'No.' }, Infinity)
  await modify(lab, clusterId, 'hsm1.medium')
  await lab.until(() => hsmsOf(lab.cluster(clusterId)).some(({ state }) => state === 'CREATE_IN_PROGRESS'))
  await lab.clock.advance(60_000)
  t.is(stateOf(lab.cluster(clusterId)), 'ROLLBACK_IN_PROGRESS')
  for (const { hsmId } of hsmsOf(lab.cluster(clusterId))) {
    right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: hsmId } }))
  }
  await lab.until(() => hsmsOf(lab.cluster(clusterId)).length === 0)
  right(await lab.controller().deleteCluster(LAB_REGION, { clusterId }))
  await lab.until(() => stateOf(lab.cluster(clusterId)) === 'DELETED')
  t.pass()
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})

test('a rollback whose backup is damaged is refused before an HSM is replaced', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(isActive(lab, clusterId))
  const { backupId } = rollbackBackup(lab.cluster(clusterId))!
  await harm(lab, backupId)
  const refused = await lab.controller().changeHsmType(LAB_REGION, { clusterId, hsmType: 'hsm1.medium' })
  t.like(refused, { left: { _tag: 'BackupDamaged', backupId } })
  t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
  await lab.close()
})

test('after a rollback, a deleted HSM that returns does not bring back the keys that the rollback has dropped', async (t) => {
  const { lab, clusterId } = await oldCluster()
  await modify(lab, clusterId, 'hsm2m.medium')
  await lab.until(isActive(lab, clusterId))
  await lab.until(isCleared(lab, clusterId))
  const [hsmId] = lab.hsmNode(zoneC).hsms.keys()
  lab.hsmNode(zoneC).down()
  await deleteHsm(lab, clusterId, hsmId!)
  await lab.until(() => lab.cluster(clusterId).gone[hsmId!] !== undefined)
  await modify(lab, clusterId, 'hsm1.medium')
  await lab.until(isActive(lab, clusterId))
  const before = lab.hsmNode(zoneA).commands.length
  lab.hsmNode(zoneC).up()
  await lab.until(isCleared(lab, clusterId))
  t.false(lab.hsmNode(zoneA).commands.slice(before).includes('takeInHsm'))
  await lab.close()
})

test('in real time the change of an HSM takes half an hour and shows its state', async (t) => {
  const { delays, typeChangeMillisMax } = REAL_TIME_CONTROLLER_SETTINGS
  const { changeHsmType } = delays
  const { lab, clusterId } = await oldCluster({
    delays: { ...DEFAULT_CONTROLLER_SETTINGS.delays, changeHsmType },
    typeChangeMillisMax,
    // A poll in each second of 90 minutes would take seconds of processor time.
    pollMillis: 60_000,
    silenceMillis: 180_000,
    giveUpMillis: 300_000,
  })
  await modify(lab, clusterId, 'hsm2m.medium')
  const started = lab.clock.monotonicMillis()
  for (let half = 0; half < 3; half++) {
    await lab.clock.advance(15 * 60_000)
    const coming = hsmsOf(lab.cluster(clusterId)).filter(({ state }) => state === 'CREATE_IN_PROGRESS')
    t.is(coming.length, 1)
    t.is(stateOf(lab.cluster(clusterId)), 'MODIFY_IN_PROGRESS')
    await lab.clock.advance(16 * 60_000)
  }
  await lab.until(isActive(lab, clusterId))
  t.true(lab.clock.monotonicMillis() - started > 90 * 60_000)
  t.deepEqual(lab.controller().problems(), [])
  await lab.close()
})
