import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { BackupId, ClusterId } from '@hsmlab/domain'
import { backupArn, findBackup, type AccountRegion } from '@hsmlab/domain/cluster'
import { LAB_REGION } from './lab/controller-lab.ts'
import { activeCluster, createHsm, harm, right, subnetIds, type VirtualLab, virtualLab, zoneA, zoneB } from './lab.ts'

const DAY_MILLIS = 2000
const elsewhere: AccountRegion = { ...LAB_REGION, region: 'eu-west-1' }

const newestOf = (lab: VirtualLab, clusterId: ClusterId): BackupId => {
  const backup = lab.cluster(clusterId).backups.at(-1)
  if (backup === undefined) throw new Error('the cluster has no backup')
  return backup.backupId
}
const backupIn = (lab: VirtualLab, backupId: BackupId) => findBackup(lab.controller().state().plane, backupId)

const clone = (lab: VirtualLab, backupId: BackupId) =>
  lab.controller().createCluster(LAB_REGION, {
    hsmType: 'hsm2m.medium',
    mode: 'FIPS',
    subnetIds: subnetIds(lab),
    source: { backupId },
  })

test('a cluster from a backup is ACTIVE without HSMs, and its first HSM gets the content of the backup', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  const { clusterId: copy } = right(await clone(lab, newestOf(lab, clusterId)))
  await lab.until(() => lab.cluster(copy).phase === 'ACTIVE')
  t.deepEqual(lab.cluster(copy).hsms, {})
  const hsmId = await createHsm(lab, copy, zoneB)
  t.is(lab.hsmNode(zoneB).hsms.get(hsmId)?.content, `restored: made by ${first}`)
  await lab.until(() => lab.cluster(copy).backups.length === 1)
  t.is(lab.cluster(copy).backups[0]?.hsmId, hsmId)
  await lab.close()
})

test("a request that needs a damaged backup is refused with the backup's id, and changes nothing", async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: first } }))
  await lab.until(() => Object.keys(lab.cluster(clusterId).hsms).length === 0)
  const backupId = newestOf(lab, clusterId)
  await harm(lab, backupId)
  const { position } = lab.controller().state()
  const refused = E.left({ _tag: 'BackupDamaged' as const, backupId })
  t.deepEqual(await clone(lab, backupId), refused)
  const comingBack = await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneA })
  t.deepEqual(comingBack, refused)
  t.is(lab.controller().state().position, position)
  await lab.close()
})

test('a copy in another Region survives the deletion of its source', async (t) => {
  const lab = await virtualLab({ settings: { backupDayMillis: DAY_MILLIS } })
  const { clusterId } = await activeCluster(lab)
  const backupId = newestOf(lab, clusterId)
  const request = { backupId, destinationRegion: elsewhere.region }
  const copy = right(await lab.controller().copyBackupToRegion(LAB_REGION, request))
  t.is(copy.state, 'CREATE_IN_PROGRESS')
  await lab.until(() => backupIn(lab, copy.backupId)?.state === 'READY')
  right(await lab.controller().deleteBackup(LAB_REGION, { backupId }))
  await lab.until(() => backupIn(lab, backupId)?.state === 'DELETED')
  t.deepEqual(
    lab
      .controller()
      .backups(elsewhere, 'own')
      .map(({ backupId: id }) => id),
    [copy.backupId],
  )
  // The vault has only the copy.
  const again = { backupId: copy.backupId, destinationRegion: LAB_REGION.region }
  const back = right(await lab.controller().copyBackupToRegion(elsewhere, again))
  await lab.until(() => backupIn(lab, back.backupId)?.state === 'READY')
  await lab.close()
})

test('a copy of a damaged backup is deleted', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const backupId = newestOf(lab, clusterId)
  await harm(lab, backupId)
  const request = { backupId, destinationRegion: elsewhere.region }
  const copy = right(await lab.controller().copyBackupToRegion(LAB_REGION, request))
  await lab.until(() => backupIn(lab, copy.backupId)?.state === 'DELETED')
  t.is(backupIn(lab, backupId)?.state, 'READY')
  await lab.close()
})

test('backups are made daily, expire, and leave the vault seven days later, across restarts', async (t) => {
  const lab = await virtualLab({ settings: { backupDayMillis: DAY_MILLIS } })
  const { clusterId } = await activeCluster(lab)
  right(await lab.controller().modifyBackupRetention(LAB_REGION, { clusterId, backupRetentionDays: 7 }))
  const first = newestOf(lab, clusterId)
  await lab.until(() => lab.cluster(clusterId).backups.length === 3)
  const kept = lab.cluster(clusterId).backups[1]?.backupId ?? first
  right(await lab.controller().modifyBackupAttributes(LAB_REGION, { backupId: kept, neverExpires: true }))
  await lab.close()
  await lab.open()
  await lab.until(() => backupIn(lab, first)?.state === 'PENDING_DELETION')
  await lab.close()
  await lab.open()
  await lab.until(() => backupIn(lab, first)?.state === 'DELETED')
  t.is(backupIn(lab, kept)?.state, 'READY')
  await lab.close()
  const store = right(await lab.vault.open(false))
  const seen = new Set<string>()
  const everything = { from: new Uint8Array(0), to: Uint8Array.of(0xff) }
  right(
    await store.iterate(everything, (entries) => {
      for (const { key } of entries) seen.add(Buffer.from(key).toString().split('/')[0] ?? '')
    }),
  )
  t.true(seen.has(kept))
  t.false(seen.has(first))
})

test('a cluster without HSMs keeps its last backup indefinitely', async (t) => {
  const lab = await virtualLab({ settings: { backupDayMillis: 10 } })
  const { clusterId, first } = await activeCluster(lab)
  right(await lab.controller().modifyBackupRetention(LAB_REGION, { clusterId, backupRetentionDays: 7 }))
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: first } }))
  await lab.until(() => Object.keys(lab.cluster(clusterId).hsms).length === 0)
  await lab.clock.advance(60_000)
  const ready = lab.cluster(clusterId).backups.filter(({ state }) => state === 'READY')
  t.is(ready.length, 1)
  t.is(ready[0]?.backupId, newestOf(lab, clusterId))
  await lab.close()
})

test('backups that AWS RAM shares are listed for the accounts that they are shared with', async (t) => {
  const consumer: AccountRegion = { ...LAB_REGION, account: '111111111111' }
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const backupId = newestOf(lab, clusterId)
  t.deepEqual(lab.controller().backups(consumer, 'shared'), [])
  const share = {
    type: 'CreateResourceShare',
    shareArn: 'arn:aws:ram:us-east-1:000000000000:resource-share/1',
    name: 'backups',
    resourceArns: [backupArn({ ...LAB_REGION, backupId })],
    principals: [consumer.account],
    tags: [],
  } as const
  right(await lab.controller().changeNetwork(LAB_REGION, share))
  t.is(lab.controller().backups(consumer, 'shared')[0]?.backupId, backupId)
  t.deepEqual(lab.controller().backups(consumer, 'own'), [])
  await lab.close()
})

test('a backup on request begins after the request, even while another one is in progress', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const node = lab.hsmNode(zoneA)
  const begun = (): number => node.commands.filter((name) => name === 'takeBackup').length
  const [before, release] = [begun(), node.holdBackups()]
  const ids: Array<BackupId | undefined> = []
  const request = (): void =>
    void lab
      .controller()
      .backUp(clusterId)
      .then((taken) => ids.push(right(taken)))
  request()
  await lab.until(() => begun() > before)
  request()
  release()
  await lab.until(() => ids.length === 2)
  t.deepEqual(
    ids,
    lab
      .cluster(clusterId)
      .backups.slice(1)
      .map(({ backupId }) => backupId),
  )
  await lab.close()
})

test('a request for a backup ends without one if no HSM answers, and is not carried out later', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  lab.hsmNode(zoneA).down()
  const ids: Array<E.Either<string, BackupId>> = []
  void lab
    .controller()
    .backUp(clusterId)
    .then((id) => ids.push(id))
  await lab.until(() => ids.length === 1)
  lab.hsmNode(zoneA).up()
  await lab.until(() => lab.cluster(clusterId).hsms[first]?.state === 'ACTIVE')
  const end = lab.clock.monotonicMillis() + 10_000
  await lab.until(() => lab.clock.monotonicMillis() > end)
  t.deepEqual([ids, lab.cluster(clusterId).backups.length], [[E.left('not-delivered')], 1])
  await lab.close()
})
