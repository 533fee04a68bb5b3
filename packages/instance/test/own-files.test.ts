import { existsSync, lstatSync, mkdirSync, readdirSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { prepareVolumes } from '../src/compose/prepare-volumes.ts'
import { clearDataFolder, resetProblem, userFilesIn } from '../src/data-folder/data-contents.ts'
import { dataFolderProblem, isDataFolder, releaseDataFolder } from '../src/data-folder/data-folder-problem.ts'
import { repairLogs } from '../src/repair/repair-logs.ts'
import { applyReset, dropCheckpoint, prepareReset, writeCheckpoint } from '../src/reset/checkpoint-folder.ts'
import { restore } from '../src/saved-state/restore.ts'
import { saveState } from '../src/saved-state/save.ts'
import { countKeys, start, withFixtures } from './support/embedded.ts'
import { filesIn, folderWith, namedFiles, writeFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const HSM = 'hsm/us-east-1a/hsm-abcdefghijk'
const DATABASE = `databases/files/db-${'A'.repeat(26)}`
const TIME = '2026-01-02T03-04-05.678Z'

/** Files that only a kill, a damaged disk or a long life leaves. The end-to-end tests cover the usual ones. */
const OURS = namedFiles(
  'hsmlab.log.3',
  'up-12.json',
  'hold-12',
  'pid.turn',
  'pid.probe-12',
  'logs-in-memory',
  'key-uses.open',
  'instance.json.0123456789ab',
  'keys/audit-log.pem.0123456789abcdef',
  'keys.draft/keys/region.json',
  'kms/new/head',
  `kms/ready-${TIME}/log/COPY.new`,
  `s3/damaged-${TIME}/objects/ab/${'c'.repeat(18)}`,
  'kms/log/000003.log.torn',
  'controller/backups/log/lost/000005.ldb.damaged',
  's3/objects.unverified',
  `ebs/blocks.unknown/ab/${'c'.repeat(18)}-1767225600000`,
  `${DATABASE}/base/1/1259`,
  `${HSM}/device.key`,
  'audit-log/key-uses-2/tile/0/x001/234.p/5',
  'audit-log/hsm-abcdefghijk-changes/checkpoint.2',
  `services/region/superseded-${TIME}/kms/head`,
  'services/region.outdated',
  'services/refused.json',
  'log/client-proxy-2.log.1',
  'run/cloudhsm-jce.log.2026-01-02-03',
  'last-known/region.draft',
  'bound/credentials',
  'reset-checkpoint/saved-2/kms/head',
  'restore.draft/hsmlab-state.json',
)
const USERS = namedFiles(
  'notes.txt',
  'my.sock',
  'pid.txt',
  'customerCA.key.bak',
  'customerCA.key.202601021200',
  'customerCAxkey',
  'keys/app.pem',
  'keys/controller.pem',
  'keys/rack-a.json',
  'audit/notes.txt',
  'services/app.js',
  'services/controller/index.js',
  'log/app.log',
  'hsm/us-east-1a/notes.txt',
  'kms/log/notes.txt',
  'kms/log/1.log',
  'etc/cloudhsm-cli.cfg.bak',
  'run/cloudhsm-cli.log.txt',
  's3/objects/notes.txt',
  'databases/files/dump.sql',
  'kms/ready-notes',
  'reset-checkpoint/notes.txt',
  'heads/notes',
  'ebs.txt',
)

test("clearing removes hsmlab's files, and keeps the user's files with similar names at any depth", async (t) => {
  const kept = { ...USERS, ...namedFiles('.gitignore', 'pid', 'audit/mine/head', 'ready-made/file', 'iam') }
  const root = folderWith(t, { ...OURS, ...kept })
  symlinkSync('app.pem', join(root, 'keys/region.json'))
  const foreign = [...Object.keys(USERS), 'audit/mine', 'ready-made', 'iam', 'keys/region.json']
  t.deepEqual(userFilesIn(root).toSorted(), foreign.toSorted())
  t.is(resetProblem(root), undefined)
  const { removed, kept: names } = await clearDataFolder(root)
  t.deepEqual(filesIn(root), { ...kept, 'keys/region.json': 'keys/app.pem' })
  t.deepEqual([removed.includes('bound'), removed.includes('keys'), names.includes('keys')], [true, false, true])
  t.false(existsSync(join(root, HSM)))
})

test('a reset is refused for a file in the folder of an HSM or a database, and for a link in place of a log', (t) => {
  const root = folderWith(t, namedFiles(`${HSM}/log/notes.txt`, `${DATABASE}/notes.txt`, 'kms/notes.txt'))
  for (const name of ['s3', 'etc', 'log', 'kms/link', 'customerCA.crt']) symlinkSync(folderWith(t), join(root, name))
  t.true(resetProblem(root)?.message.includes(`: ${DATABASE}/notes.txt, ${HSM}/log/notes.txt, s3. Move`))
})

for (const path of [
  'keys/prod.pem',
  'keys/controller.json',
  'log/app.log',
  'services/controller/app.js',
  'audit',
  's3/a',
  'customerCA.key',
  'hsmlab.log',
  'pid',
  'instance.json',
  'ready-made',
  'up.err',
  'services/app/credentials.json',
]) {
  test(`a first start refuses a folder with ${path}, and writes nothing`, async (t) => {
    const root = folderWith(t, namedFiles(path, 'notes.txt'))
    const problem = await dataFolderProblem(root)
    t.true(problem?.message.includes(`: ${path.split('/')[0] ?? ''}. Nothing was changed. Name a new or empty folder`))
    t.deepEqual(filesIn(root), namedFiles(path, 'notes.txt'))
    t.false(isDataFolder(root))
  })
}

test("Compose's first start refuses a project's folder, which a reset then refuses too", async (t) => {
  const root = folderWith(t, namedFiles('keys/prod.pem'))
  mkdirSync(join(root, 'nats/ca'), { recursive: true })
  t.true(E.isLeft(await prepareVolumes({ root, others: folderWith(t), isOneFolder: true, empty: true })))
  t.deepEqual(filesIn(root), namedFiles('keys/prod.pem'))
  t.false(isDataFolder(root))
})

test("a folder stays usable after a killed first start, and until it has none of hsmlab's names", async (t) => {
  const before = namedFiles('.gitignore', 'etc/cloudhsm-cli.cfg', 'run/app.pid', 'up-1.err', 'pid.probe-1', 'my.sock')
  const root = folderWith(t, before)
  t.is(await dataFolderProblem(root, false), undefined)
  t.false(isDataFolder(root))
  t.is(await dataFolderProblem(root), undefined)
  await releaseDataFolder(root)
  t.deepEqual(filesIn(root), before)
  t.is(await dataFolderProblem(root), undefined)
  writeFiles(root, namedFiles('hsmlab.log', 'pid'))
  await releaseDataFolder(root)
  t.is(await dataFolderProblem(root), undefined)
})

for (const path of [
  'keys/audit-sink.json',
  'hardware/AWS_CloudHSM_Root-G1.key',
  'services/joined.json',
  'services/hsm-node-eu-west-1a/credentials.json',
  'restore.draft/complete',
  'reset-checkpoint/filling/kms/head',
]) {
  test(`a folder without the marker is hsmlab's if it has ${path}`, async (t) => {
    t.is(await dataFolderProblem(folderWith(t, namedFiles(path, 'hsmlab.log'))), undefined)
  })
}

for (const isTemporary of [false, true]) {
  test(`a return to a checkpoint ${isTemporary ? "undoes a test's files in a temporary instance" : "neither restores nor removes the user's files"}`, async (t) => {
    const saved = namedFiles('keys/region.json', 'kms/log/CURRENT', 'kms/head')
    const earlier = namedFiles('keys/app.pem', 'kms/log/deleted.txt')
    const root = folderWith(t, { ...saved, ...earlier })
    t.true(
      await writeCheckpoint(
        root,
        1,
        () => true,
        (passes) => passes < 100,
        isTemporary,
      ),
    )
    renameSync(join(root, 'kms/log/deleted.txt'), join(root, 'kms/log/000009.log'))
    const later = { 'keys/app.pem': 'newer', ...namedFiles('kms/log/notes.txt', 's3/mine/head') }
    writeFiles(root, { ...later, 'kms/head': 'newer', 's3/head': '' })
    await prepareReset(root, 1)
    await applyReset(root, isTemporary)
    await dropCheckpoint(root)
    t.deepEqual(filesIn(root), { ...saved, ...(isTemporary ? earlier : later) })
  })
}

/** The data folder of a stopped instance with a KMS key. */
const usedFolder = async (t: ExecutionContext, root = folderWith(t)): Promise<string> => {
  await right(await start(t, root, withFixtures({ kms: [{}] }))).stop()
  return root
}

test("a first start among the user's files keeps them and their modes", async (t) => {
  const root = folderWith(t, USERS)
  mkdirSync(join(root, 'kms/log/mine'), { mode: 0o700 })
  await usedFolder(t, root)
  await usedFolder(t, root)
  t.like(filesIn(root), USERS)
  t.is(lstatSync(join(root, 'kms/log/mine')).mode & 0o700, 0o700)
})

test("a first start that was killed while it moved its keys beside the user's is completed", async (t) => {
  const root = await usedFolder(t)
  writeFiles(root, { 'keys/logs-to-make': '', 'keys/app.pem': '' })
  mkdirSync(join(root, 'keys.draft/keys'), { recursive: true })
  for (const name of ['keys/controller.json', 'keys/region.json'])
    renameSync(join(root, name), join(root, 'keys.draft', name))
  await right(await start(t, root)).stop()
  t.is(await countKeys(root), 1)
})

test('an instance starts with its keys behind a link', async (t) => {
  const [root, keys] = [await usedFolder(t), join(folderWith(t), 'keys')]
  renameSync(join(root, 'keys'), keys)
  symlinkSync(keys, join(root, 'keys'))
  await right(await start(t, root)).stop()
  t.is(await countKeys(root), 1)
})

test("a saved state is restored beside the user's files, which its older copies do not overwrite", async (t) => {
  const [origin, file] = [await usedFolder(t), join(folderWith(t), 'saved')]
  writeFiles(origin, { 'keys/app.pem': 'older' })
  right(await saveState({ dataDirectory: origin, file }))
  const options = { file, dataDirectory: folderWith(t, USERS), isTemporary: true }
  t.true(E.isLeft(await restore(options, async () => E.left({ code: 'Failed', message: '' }))))
  t.deepEqual(filesIn(options.dataDirectory), USERS)
  right(await restore(options, async () => E.right(undefined)))
  t.like(filesIn(options.dataDirectory), USERS)
  t.is(await countKeys(options.dataDirectory), 1)
})

test("a repair refuses to move the user's files, and ignores those of other logs", async (t) => {
  const dataDirectory = await usedFolder(t)
  const mine = namedFiles('kms/log/notes.txt', 'kms/new/notes.txt', 's3/notes.txt')
  writeFiles(dataDirectory, mine)
  const repair = (log: string) =>
    repairLogs({ dataDirectory, log, isReset: true, confirm: async () => E.right(undefined) })
  const refused = await repair('kms')
  t.like(refused, refusedWith('ForeignFile'))
  t.regex(E.isLeft(refused) ? refused.left.message : '', /: kms\/log\/notes\.txt, kms\/new\/notes\.txt\./)
  t.false(readdirSync(join(dataDirectory, 'kms')).some((name) => name.startsWith('damaged')))
  right(await repair('s3'))
  t.like(filesIn(dataDirectory), mine)
})
