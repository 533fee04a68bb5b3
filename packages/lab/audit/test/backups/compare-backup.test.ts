import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { DAY_MICROS } from '@hsmlab/base'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import type { HsmBase } from '../../src/backups/backup-contents.ts'
import { obstacleOf } from '../../src/backups/choose-backup.ts'
import { compareIn } from '../../src/backups/compare-backup.ts'
import { catalogueIn } from '../../src/backups/list-backups.ts'
import type { LogSource } from '../../src/logs/log-source.ts'
import { foldLog, hsmFold } from '../../src/replay/fold.ts'
import { CLUSTER, FIRST, logs, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import {
  control,
  destroy,
  generate,
  hsm,
  logsOf,
  onBoth,
  replicate,
  type Script,
  stampOf,
  timeOf,
  user,
} from '../support/script.ts'
import {
  BACKUP,
  backUp,
  clusterOf,
  compared,
  hsmOf,
  instanceOf,
  LATER,
  OF_RESTORE,
  related,
  removeCluster,
  removeHsm,
} from './scripts.ts'

const COPY = 'backup-ccccccccccc'
const COPYING = control('BackupCopyStarted', {
  backupId: COPY,
  sourceBackup: BACKUP,
  destinationRegion: 'eu-west-1',
  tags: [],
})
const COPIED = [COPYING, control('BackupCopied', { backupId: COPY })]
const pending = (backupId: string) => control('BackupDeletionStarted', { backupId, deletesAt: 7 })
const key = (handle: number): Script => [generate(handle, `k${handle}`), replicate(handle, `k${handle}`)]
const REMOVE_ORIGINAL = removeCluster('a', 'ab')

const changes = async (...args: Parameters<typeof compared>) =>
  (await compared(...args)).effects?.changes.map(({ change, kind, id, name = id }) => `${change} ${kind} ${name}`)

/** The backup and the cluster, or the refusal. */
const choice = async (script: Script, name: string, clusterId?: string): Promise<string> => {
  const result = await compareIn(instanceOf(script), undefined, name, clusterId)
  return E.isLeft(result) ? result.left.message : `${result.right.backup.backupId} ${result.right.original?.clusterId}`
}

test('the changes lead from the cluster to the backup', async (t) => {
  const script = [
    ...key(1),
    ...key(2),
    ...backUp(),
    destroy(1),
    destroy(1, SECOND),
    ...key(3),
    ...key(4),
    ...backUp(LATER),
  ]
  t.deepEqual(await changes(script), ['added key k1', 'removed key k3', 'removed key k4'])
  t.like(await compared(script), {
    backup: { keys: 2, users: 3 },
    hsmsDisagree: false,
    lastBackupId: undefined,
    unchecked: [],
  })
})

test('a certificate returns with its class, even if an HSM has missed its deletion', async (t) => {
  const entry = { handle: 5, generation: 1, maskingKeyId: '0'.repeat(16), mac: 'AAAA' }
  const certificate = { CKA_SUBJECT: '', CKA_VALUE: '', CKA_LABEL: btoa('ca') }
  const saved = [
    ...onBoth('CertificateStored', { record: { ...entry, certificate, changed: stampOf(1) } }),
    ...backUp(),
  ]
  const deleted = [...saved, hsm('CertificateDeleted', { tombstone: { ...entry, stamp: stampOf(2) } })]
  t.deepEqual(await changes(saved), [])
  t.deepEqual((await compared(deleted)).effects?.changes[0]?.fields, [
    { name: 'label', to: 'ca' },
    { name: 'class', to: 'certificate' },
  ])
})

test('HSMs disagree about keys and users, but not about failed logins', async (t) => {
  const disagree = async (...script: Script) => (await compared([...backUp(), ...script])).hsmsDisagree
  t.true(await disagree(generate(1, 'k')))
  t.true(await disagree(hsm('PasswordChanged', { ...user('user1'), changedAt: 5 })))
  t.false(await disagree(hsm('LoginRefused', { ...user('user1'), hsmReturn: HSM_RETURN.loginFailure })))
})

test('the last backup stands for a cluster without HSMs', async (t) => {
  const script = [...backUp(), ...key(1), ...backUp(LATER), ...key(2), ...removeHsm(FIRST), ...removeHsm(SECOND)]
  t.deepEqual([await changes(script), (await compared(script)).lastBackupId], [['removed key k1'], LATER])
})

test('each log that cannot be read is reported', async (t) => {
  t.like(await compared(backUp(), FIRST), {
    unchecked: [`The log of ${FIRST} cannot be read, so its state is left out.`],
  })
  t.like(await compared(backUp(), 'kms'), { unchecked: ['The log of KMS cannot be read, so its state is left out.'] })
  t.deepEqual((await compared(backUp().slice(1))).unchecked, [
    `The backup's content is unknown, because the log of ${FIRST} cannot be read.`,
  ])
  const lost = await compared([...backUp(), ...backUp(LATER).slice(1), ...REMOVE_ORIGINAL])
  t.deepEqual([lost.effects, lost.unchecked], [undefined, [`The content of ${CLUSTER} is unknown.`]])
  const unverified = right(await compareIn(logsOf(backUp()), undefined, BACKUP))
  t.deepEqual(
    [unverified.backup.integrity, unverified.unchecked[0]],
    ['unchecked', 'The backup was not checked for damage. The backups cannot be read.'],
  )
  for (const each of [logs([]), logsOf(backUp(), 'controller')])
    t.true(E.isLeft(await compareIn(each, undefined, BACKUP)))
})

test('latest is the newest READY backup of the cluster, or else of a deleted one', async (t) => {
  const both = [...backUp(), ...backUp(LATER)]
  const other = [...backUp(), ...related('c'), ...backUp(LATER, hsmOf('c'), clusterOf('c'))]
  t.is(await choice(both, 'latest'), `${LATER} ${CLUSTER}`)
  t.is(await choice([...both, pending(LATER), ...COPIED], 'latest'), `${BACKUP} ${CLUSTER}`)
  t.is(await choice([...both, ...REMOVE_ORIGINAL, ...related('c')], 'latest'), `${LATER} ${clusterOf('c')}`)
  t.is(await choice([...other, ...removeCluster('c')], 'latest'), `${BACKUP} ${CLUSTER}`)
  t.is(await choice(other, 'latest', CLUSTER), `${BACKUP} ${CLUSTER}`)
  t.is(
    await choice(
      [...backUp(), ...related('c', [], OF_RESTORE), ...backUp(LATER, hsmOf('c'), clusterOf('c')), ...REMOVE_ORIGINAL],
      'latest',
    ),
    `${BACKUP} ${CLUSTER}`,
  )
  t.regex(await choice(other, 'latest'), /^There are several clusters/)
  t.regex(await choice([], 'latest'), /^There is no READY backup\./)
  t.regex(
    await choice([...backUp(), ...related('c')], 'latest', clusterOf('c')),
    /^There is no READY backup of cluster-c/,
  )
})

test('an unknown backup differs from one that is gone', async (t) => {
  t.regex(await choice([], BACKUP), /^There is no backup "/)
  t.regex(await choice([...backUp(), control('BackupDeleted', { backupId: BACKUP })], BACKUP), /recovery are over/)
})

test("a restore changes the backup's own cluster, or the only related one", async (t) => {
  const [c, d] = [clusterOf('c'), clusterOf('d')]
  const replaced = [...backUp(), ...REMOVE_ORIGINAL, ...related('c')]
  t.is(await choice([...backUp(), ...related('c')], BACKUP), `${BACKUP} ${CLUSTER}`)
  t.is(await choice([...replaced, ...removeCluster('c')], BACKUP), `${BACKUP} ${c}`)
  for (const more of [OF_RESTORE, { source: undefined }, { account: '111111111111' }, { region: 'eu-west-1' }])
    t.is(await choice([...replaced, ...related('d', [], more)], BACKUP), `${BACKUP} ${c}`)
  t.is(await choice([...replaced, ...related('d', [], OF_RESTORE)], BACKUP, d), `${BACKUP} ${d}`)
  t.is(
    await choice([...replaced, ...related('d')], BACKUP),
    `${BACKUP} fits these clusters: ${c}, ${d}. Name one with --cluster.`,
  )
  t.is(await choice(replaced, BACKUP, d), `${BACKUP} fits these clusters: ${c}. Name one with --cluster.`)
  t.is(
    await choice([...backUp(), ...REMOVE_ORIGINAL], BACKUP, CLUSTER),
    `${CLUSTER} is deleted. ${BACKUP} fits no running cluster. Leave out --cluster.`,
  )
})

test('a copy in another Region has the content of its source, and no cluster', async (t) => {
  const copy = right(await compareIn(instanceOf([...key(1), ...backUp(), ...COPIED]), undefined, COPY))
  t.like(copy, { backup: { keys: 1, keptAs: 'copy' }, original: undefined, effects: undefined, unchecked: [] })
})

test('the list has the end, the integrity and the obstacle of each backup', async (t) => {
  const listed = async (script: Script, damaged: ReadonlyArray<string> = []) =>
    right(await catalogueIn(instanceOf([...backUp(), ...script], undefined, damaged), undefined)).backups
  const [ready] = await listed([])
  t.like(ready, { takenAtMicros: timeOf(1), integrity: 'intact', isOfClone: false, deletesAtMicros: undefined })
  t.true((ready?.expiresAtMicros ?? 0) >= timeOf(1) + 90 * DAY_MICROS)
  t.like(await listed([pending(BACKUP)]), [{ deletesAtMicros: 7, expiresAtMicros: undefined }])
  t.like(await listed([COPYING]), [{ integrity: 'intact' }, { integrity: 'unchecked' }])
  const obstacles = async (...args: Parameters<typeof listed>) =>
    (await listed(...args)).map((each) => obstacleOf(each)?.message).join()
  t.is(await obstacles([]), '')
  t.regex(await obstacles([], [BACKUP]), /is damaged/)
  t.regex(await obstacles([pending(BACKUP)]), /restore-backup/)
  t.regex(await obstacles([COPYING]), /still being copied/)
})

test('a comparison from the states before the backup finds the same changes, without the earlier records', async (t) => {
  const before = [...key(1), ...key(2)]
  const script = [...before, ...key(3), ...backUp(), destroy(1), destroy(1, SECOND), ...key(4)]
  const bases = new Map<string, HsmBase>()
  for (const source of logsOf(before).sources.filter(({ log }) => log === FIRST || log === SECOND))
    bases.set(source.log, right(await foldLog(hsmFold, source)))
  const instance = instanceOf(script)
  const sources = instance.sources.map((source): LogSource => {
    const read: LogSource['read'] = (length, visit, from = 0) => {
      t.is(from, bases.get(source.log)?.length ?? 0, source.log)
      return source.read(length, visit, from)
    }
    return { ...source, read }
  })
  const { effects, backup } = right(await compareIn({ ...instance, sources }, undefined, BACKUP, undefined, bases))
  t.deepEqual(effects?.changes, (await compared(script)).effects?.changes)
  t.like([effects?.changes.length, backup], [2, { keys: 3 }])
})

test("the catalogue has the controller's counts of a backup, also for its copy", async (t) => {
  const counts = { keys: 7, users: 4 }
  const taken = control('BackupTaken', { hsmId: FIRST, backupId: BACKUP, size: 1, digest: 'AAAA', position: 1, counts })
  t.like(right(await catalogueIn(instanceOf([taken, ...COPIED]), undefined)).backups, [counts, counts])
})
