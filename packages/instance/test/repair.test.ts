import { chownSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { isLevelDamaged } from '@hsmlab/adapter-leveldb'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { verifyAudit } from '@hsmlab/audit'
import { repairLogs, type RepairOptions } from '../src/repair/repair-logs.ts'
import { protectUnnamedFiles } from '../src/services/protect-unnamed-files.ts'
import { countKeys, start, withFixtures } from './support/embedded.ts'
import { filesIn, folderWith, writeFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const repair = (dataDirectory: string, options: Partial<RepairOptions> = {}) =>
  repairLogs({ dataDirectory, log: undefined, isReset: false, confirm: async () => E.right(undefined), ...options })

/** The data folder of a stopped instance with two KMS keys and a bucket. */
const usedFolder = async (t: ExecutionContext): Promise<string> => {
  const root = folderWith(t)
  await right(await start(t, root, withFixtures({ kms: [{}, {}], buckets: ['pay'] }))).stop()
  return root
}

test('a repair needs a confirmation, keeps the intact records and the old files, and stays visible to an audit', async (t) => {
  const root = await usedFolder(t)
  for (const log of ['kms', 's3']) rmSync(join(root, log, 'head'))
  writeFiles(root, { 's3/objects/file': 'object' })
  t.like(
    await repair(root, { log: 'kms', confirm: async () => E.left({ code: 'Declined', message: '' }) }),
    refusedWith('Declined'),
  )
  t.false(readdirSync(join(root, 'kms')).some((name) => name.startsWith('damaged')))

  t.deepEqual(
    right(await repair(root, { log: 'kms' })).repaired.map(({ log, kept, lost }) => [log, kept, lost]),
    [['kms', 2, 0]],
  )
  const { repaired } = right(await repair(root))
  t.deepEqual(
    repaired.map(({ log }) => log),
    ['s3'],
  )
  t.like(filesIn(repaired[0]?.keptIn ?? root), { 'objects/file': 'object' })
  t.is(await countKeys(root), 2)
  t.like(right(await verifyAudit(root)), { sound: false, logRepairs: [{ log: 'kms' }, { log: 's3' }] })
})

test('only the named log of an AWS service is emptied, and emptying the trails keeps the record of that', async (t) => {
  const root = await usedFolder(t)
  for (const log of ['controller', 'key-uses', 'cloudtrail-events'])
    t.like(await repair(root, { log, isReset: true }), refusedWith('NotResettable'))
  t.like(await repair(root, { log: 'kmss' }), refusedWith('LogUnknown'))
  for (const log of ['kms', 'cloudtrail']) t.is(right(await repair(root, { log, isReset: true })).repaired.length, 1)
  t.like(right(await verifyAudit(root)), {
    kms: { records: 0 },
    logRepairs: [{ log: 'kms', isReset: true, dropped: 2 }, { log: 'cloudtrail' }],
  })
})

test('a log whose folder is missing is repaired, unless the logs were in memory', async (t) => {
  const root = await usedFolder(t)
  rmSync(join(root, 's3'), { recursive: true })
  // Containers run as the owner of the folder, so a repair by root must not leave files of root.
  if (process.getuid?.() === 0) chownSync(root, 1000, 1000)
  t.like(right(await repair(root)).repaired, [{ log: 's3', kept: 0 }])
  t.is(statSync(join(root, 's3/head')).uid, statSync(root).uid)

  writeFiles(root, { 'logs-in-memory': '' })
  t.like(await repair(root), refusedWith('LogsLost'))
})

test('files that a log does not name are protected only if the log has no current head copy', async (t) => {
  const root = await usedFolder(t)
  writeFiles(root, { 's3/objects/file': '' })
  for (const isProtected of [false, true]) {
    await protectUnnamedFiles(instancePaths(root))
    t.is(readdirSync(join(root, 's3')).includes('objects.unverified'), isProtected)
    rmSync(join(root, 'heads'), { recursive: true, force: true })
  }
})

test("a repair makes a damaged store of backups usable again, although the controller's log is intact", async (t) => {
  const root = await usedFolder(t)
  const { vault } = instancePaths(root)
  writeFiles(vault, { 'log/CURRENT': 'damaged' })
  t.true(await isLevelDamaged(vault))
  t.like(right(await repair(root)).repaired, [{ log: 'controller', lost: 0, isLossUnknown: undefined }])
  t.false(await isLevelDamaged(vault))

  rmSync(join(instancePaths(root).operatorLog, 'head'))
  t.like(right(await repair(root)).repaired, [{ log: 'operator' }])
  writeFiles(root, { 'keys/region.json': '' })
  t.like(await repair(root), refusedWith('KeysUnreadable'))
})
