import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, BackupId, ClusterId, HsmId } from '@hsmlab/domain'
import { failing, interfering, IO_ERROR } from '@hsmlab/event-store/testing'
import { openController } from '../src/open-controller.ts'
import { vaultProblem } from '../src/vault.ts'
import { LAB_REGION, scriptedCertificates } from './lab/controller-lab.ts'
import {
  activeCluster,
  createCluster,
  createHsm,
  initialize,
  right,
  subnetIds,
  type VirtualLab,
  virtualLab,
  zoneA,
  zoneB,
  zoneC,
} from './lab.ts'

const tagOf = (result: E.Either<Readonly<{ _tag: string }>, unknown>): string =>
  E.isLeft(result) ? result.left._tag : 'accepted'

/** Opens another controller on the lab's log, with these changes to its ports and its identity. */
const reopen = async (lab: VirtualLab, ports: object, identity: Partial<VirtualLab['identity']> = {}) => {
  await lab.close()
  const env = { ...lab.env, certificates: scriptedCertificates, ...ports }
  return openController(env, { ...lab.identity, ...identity })
}

test('requests for an unknown cluster, HSM or backup are refused, and change nothing', async (t) => {
  const lab = await virtualLab()
  const { clusterId: known } = await activeCluster(lab)
  const controller = lab.controller()
  const { position } = controller.state()
  const [clusterId, hsmId] = ['cluster-aaaaaaaaaaa' as ClusterId, 'hsm-aaaaaaaaaaa' as HsmId]
  const backupId = 'backup-aaaaaaaaaaa' as BackupId
  const results = [
    await controller.createHsm(LAB_REGION, { clusterId, availabilityZone: zoneA }),
    await controller.initializeCluster(LAB_REGION, { clusterId, signedCert: 'cert', trustAnchor: 'ca' }),
    await controller.deleteHsm(LAB_REGION, { clusterId: known, which: { by: 'HsmId', value: hsmId } }),
    await controller.retireHsm(known, hsmId),
    await controller.changeHsmType(LAB_REGION, { clusterId, hsmType: 'hsm2m.medium' }),
    await controller.createCluster(LAB_REGION, { hsmType: 'hsm2m.medium', subnetIds: ['subnet-unknown'] }),
    controller.tags(LAB_REGION, clusterId),
    controller.resourcePolicy(LAB_REGION, { backupId }),
  ]
  t.false(results.map(tagOf).includes('accepted'))
  t.deepEqual([controller.state().position, controller.membership(clusterId)], [position, undefined])
  await lab.close()
})

test('no cluster and no HSM is created in a zone whose hsm-node cannot start', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const inZoneB = subnetIds(lab).slice(1, 2)
  const hsmNodes = new Map([...lab.identity.hsmNodes].filter(([zone]) => zone === zoneA))
  const alone = right(await reopen(lab, {}, { hsmNodes }))
  const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: inZoneB } as const
  t.true(E.isLeft(await alone.createCluster(LAB_REGION, request)))
  t.is(tagOf(await alone.createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB })), 'ZoneWithoutHsmNode')
  await alone.close()

  const started: AvailabilityZone[] = []
  const startHsmNode = async (zone: AvailabilityZone) =>
    started.push(zone) && zone === zoneB ? E.right(lab.identity.hsmNodes.get(zone)!) : E.left('no room')
  const controller = right(await reopen(lab, {}, { hsmNodes, startHsmNode }))
  const create = (availabilityZone: AvailabilityZone) =>
    controller.createHsm(LAB_REGION, { clusterId, availabilityZone })
  t.like(await create(zoneC), { left: { _tag: 'ZoneWithoutHsmNode', why: 'no room' } })
  t.deepEqual((await Promise.all([create(zoneB), create(zoneB)])).map(tagOf), ['accepted', 'accepted'])
  t.deepEqual(started, [zoneC, zoneB])
  await controller.close()
})

test('a controller does not start without its vault, and leaves its log unlocked', async (t) => {
  const lab = await virtualLab()
  const vault = failing(lab.vault, () => IO_ERROR)
  t.deepEqual(await reopen(lab, { vault }), E.left({ _tag: 'VaultUnavailable', cause: IO_ERROR }))
  await t.notThrowsAsync(lab.open)
  await lab.close()
})

test('backups that cannot be read are neither called intact, nor used for a new cluster', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const { backupId } = lab.cluster(clusterId).backups[0]!
  const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: subnetIds(lab), source: { backupId } } as const
  let isBroken = false
  const controller = right(await reopen(lab, { vault: failing(lab.vault, () => (isBroken ? IO_ERROR : undefined)) }))
  t.deepEqual(await controller.verifyBackups(), E.right({ checked: 1, damaged: [] }))
  isBroken = true
  t.like(await controller.verifyBackups(), { left: { code: 'StoreUnavailable' } })
  t.is(tagOf(await controller.createCluster(LAB_REGION, request)), 'ControllerUnavailable')
  await controller.close()
})

/** Reopens the controller of an active cluster on a vault whose disk can be filled. */
const withSmallVault = async (settings: Partial<VirtualLab['identity']['settings']> = {}) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const disk = { isFull: false, isLow: false }
  const vault = interfering(lab.vault, () => (disk.isFull ? { _tag: 'StoreFull' } : undefined))
  const identity = { settings: { ...lab.identity.settings, ...settings } }
  const controller = right(await reopen(lab, { vault, isVaultLow: () => disk.isLow }, identity))
  const taken = (): number => lab.hsmNode(zoneA).commands.filter((name) => name === 'takeBackup').length - 1
  const backUp = async (): Promise<string> => {
    let result = 'no answer in time'
    void controller.backUp(clusterId).then((backup) => (result = E.isLeft(backup) ? backup.left : 'stored'))
    await lab.clock.advance(2000)
    return result
  }
  return { lab, controller, disk, taken, backUp }
}

test('a backup request on a full disk fails quickly, and succeeds once there is room', async (t) => {
  const { controller, disk, taken, backUp } = await withSmallVault()
  disk.isLow = true
  t.deepEqual([await backUp(), taken()], ['disk-full', 0])
  Object.assign(disk, { isLow: false, isFull: true })
  t.deepEqual([await backUp(), await backUp(), taken()], ['disk-full', 'disk-full', 1])
  disk.isFull = false
  t.deepEqual([await backUp(), taken()], ['stored', 2])
  t.deepEqual(await controller.verifyBackups(), E.right({ checked: 2, damaged: [] }))
  await controller.close()
})

test('a daily backup that cannot be stored is not taken again until there is room', async (t) => {
  const { lab, controller, disk, taken } = await withSmallVault({ backupDayMillis: 20_000 })
  disk.isFull = true
  await lab.clock.advance(60_000)
  t.is(taken(), 1)
  disk.isFull = false
  await lab.clock.advance(10_000)
  t.is(taken(), 2)
  await controller.close()
})

test('a check of backups on a full disk gives that cause', (t) => {
  t.regex(vaultProblem({ _tag: 'StoreFull' }).message, /its disk is full\. Make room/)
  t.notRegex(vaultProblem({ _tag: 'StoreUnavailable' }).message, /Store/)
})

test('an initialization is retried if the HSM is only temporarily unable to store its certificate', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  await createHsm(lab, clusterId)
  lab.hsmNode(zoneA).refuse('installClusterCertificate', { code: 'unready', message: 'Not yet.' }, 2)
  t.is((await initialize(lab, clusterId)).phase, 'INITIALIZED')
  await lab.close()
})

test('a new HSM is not told to restore a backup that it has not received', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const node = lab.hsmNode(zoneB)
  node.refuse('writeBackup', { code: 'unready', message: 'Not yet.' }, 1)
  await createHsm(lab, clusterId, zoneB)
  t.deepEqual(node.commands.slice(1, 4), ['writeBackup', 'writeBackup', 'restoreBackup'])
  await lab.close()
})

test('a new HSM waits while its backup cannot be read from the vault, and is restored afterwards', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  let isBroken = false
  const vault = failing(lab.vault, (call) => (isBroken && call === 'iterate' ? IO_ERROR : undefined))
  const controller = right(await reopen(lab, { vault }))
  isBroken = true
  const { hsmId } = right(await controller.createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
  await lab.clock.advance(1000)
  t.deepEqual(lab.hsmNode(zoneB).commands, ['provisionHsm'])
  isBroken = false
  await lab.until(() => lab.hsmNode(zoneB).hsms.get(hsmId)?.content === `restored: made by ${first}`)
  await controller.close()
})
