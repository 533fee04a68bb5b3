import { fc, testProp } from '@fast-check/ava'
import { allBackups, neededBackups } from '@hsmlab/domain/cluster'
import type { BackupId, ClusterId } from '@hsmlab/domain'
import { LAB_REGION } from './lab/controller-lab.ts'
import { openVault } from '../src/vault.ts'
import { activeCluster, right, subnetIds, type VirtualLab, virtualLab } from './lab.ts'

const action = fc.record({
  what: fc.constantFrom('delete', 'restore', 'keep', 'copy', 'clone', 'die', 'wait'),
  index: fc.nat(20),
  millis: fc.constantFrom(1, 100, 2000),
})
type Action = Readonly<{ what: string; index: number; millis: number }>

const perform = async (lab: VirtualLab, { what, index, millis }: Action): Promise<void> => {
  const backups = allBackups(lab.controller().state().plane)
  const backup = backups[index % backups.length]
  if (backup === undefined) return
  const { backupId, account, region } = backup
  const [controller, accountRegion] = [lab.controller(), { account, region }]
  if (what === 'delete') await controller.deleteBackup(accountRegion, { backupId })
  if (what === 'restore') await controller.restoreBackup(accountRegion, { backupId })
  if (what === 'keep') await controller.modifyBackupAttributes(accountRegion, { backupId, neverExpires: true })
  if (what === 'copy') await controller.copyBackupToRegion(accountRegion, { backupId, destinationRegion: 'eu-west-1' })
  if (what === 'clone') {
    const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: subnetIds(lab), source: { backupId } } as const
    await controller.createCluster(LAB_REGION, request)
  }
  if (what === 'die') {
    await lab.close()
    await lab.open()
  }
  await lab.clock.advance(millis)
}

const readyBackups = (lab: VirtualLab, clusterId: ClusterId): number =>
  lab.cluster(clusterId).backups.filter(({ state, copy }) => state === 'READY' && copy === undefined).length

testProp(
  'the vault has every needed backup intact after any sequence of requests and controller crashes',
  [fc.array(action, { maxLength: 25, size: 'max' }), fc.integer()],
  async (t, actions, seed) => {
    const lab = await virtualLab({ settings: { backupDayMillis: 300 } }, seed)
    const { clusterId } = await activeCluster(lab)
    right(await lab.controller().modifyBackupRetention(LAB_REGION, { clusterId, backupRetentionDays: 7 }))
    for (const act of actions) await perform(lab, act)
    // An active cluster is never without a backup for longer than a day.
    await lab.until(() => readyBackups(lab, clusterId) > 0)
    const { plane } = lab.controller().state()
    await lab.close()
    const needed = neededBackups(plane)
    const vault = right(await openVault(lab.vault, lab.env.engine, needed))
    const whole = allBackups(plane).filter(({ state }) => state === 'READY' || state === 'PENDING_DELETION')
    const sources = Object.values(plane.clusters).flatMap(({ source }) => (source === undefined ? [] : [source]))
    for (const backup of [...whole, ...sources.filter(({ backupId }) => needed.has(backupId))]) {
      right(await vault.get(backup))
    }
    await vault.close()
    const store = right(await lab.vault.open(false))
    const kept = new Set<BackupId>()
    right(
      await store.iterate({ from: new Uint8Array(0), to: Uint8Array.of(0xff) }, (entries) => {
        for (const { key } of entries) kept.add(Buffer.from(key).toString().split('/')[0] as BackupId)
      }),
    )
    t.true([...kept].every((backupId) => needed.has(backupId)))
  },
  { numRuns: 10 },
)
