import { chmodSync, cpSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { create } from 'tar/create'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { readRoster } from '../src/link/roster.ts'
import { FORMAT, MANIFEST_NAME } from '../src/saved-state/manifest.ts'
import { restore, settleKilledRestore } from '../src/saved-state/restore.ts'
import { saveState } from '../src/saved-state/save.ts'
import { type Files, filesIn, folderWith, namedFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const STATE = namedFiles(
  'keys/controller.json',
  'customerCA.crt',
  'customerCA.key',
  'ready-made',
  'resets.json',
  'etc/cloudhsm-cli.cfg',
  ...[
    'audit',
    'audit-log',
    'clusters',
    'controller',
    'hardware',
    'heads',
    'hsm',
    'key-uses',
    'kms',
    'operator',
    's3',
  ].map((name) => `${name}/file`),
)
const TRANSIENT = namedFiles(
  'hsmlab.log',
  'services/file',
  'jetstream/file',
  'reset-checkpoint/file',
  'endpoint-ca/file',
  'last-known/region',
)
const MANIFEST = { format: FORMAT, version: '1.0.0', dataDirectory: '/old' }

const restoreTo = async (dataDirectory: string, file: string) =>
  E.toUnion(await restore({ file, dataDirectory, isTemporary: true }, async () => E.right(undefined)))

/** Packs a manifest, `files` and `more`, which may name the entries `kms` (a link) and `keys/../outside`. */
const archiveOf = (t: ExecutionContext, files: Files, more: ReadonlyArray<string> = []): string => {
  const all = { [MANIFEST_NAME]: JSON.stringify(MANIFEST), ...files }
  const cwd = folderWith(t, { ...all, outside: '' })
  symlinkSync('keys', join(cwd, 'kms'))
  for (const name of Object.keys(all)) chmodSync(join(cwd, name), 0o700)
  const file = join(cwd, 'archive')
  create({ cwd, file, sync: true, gzip: true, preservePaths: true }, [...Object.keys(all), ...more])
  return file
}
const KEYS = namedFiles('keys/controller.json')

test('a saved state restores all state and nothing else, and only its owner can read it', async (t) => {
  const [dataDirectory, target] = [folderWith(t, { ...STATE, ...TRANSIENT, 'notes.txt': '' }), folderWith(t)]
  const { file } = right(await saveState({ dataDirectory, file: join(dataDirectory, 'saved') }))
  t.is(statSync(file).mode & 0o777, 0o600)
  t.false(readdirSync(dataDirectory).some((name) => name.startsWith('.hsmlab-save')))
  t.is(await restoreTo(target, file), undefined)
  t.deepEqual(filesIn(target), STATE)
})

const ROSTER = { port: 4582, joined: [], forgotten: ['client-proxy-2'], proxies: 2 }
const ACCESS = {
  'keys/console-token': 'SECRET',
  'keys/console-token.123': 'SECRET',
  'keys/console-ca.json': 'SECRET',
  'keys/operator.json': JSON.stringify({
    ...ROSTER,
    certificate: 'SECRET',
    privateKey: 'SECRET',
    invitations: [{ title: 'region', secretHash: 'SECRET', untilMicros: 1, isUsed: false }],
  }),
}

test('a saved state has no secret that controls the original', async (t) => {
  const others = { 'services/region/endpoint-ca.json': 'SECRET', 'jetstream/local/access.json': 'SECRET' }
  const files = { ...KEYS, ...ACCESS, ...others }
  const dataDirectory = folderWith(t, files)
  const { file } = right(await saveState({ dataDirectory, file: join(folderWith(t), 'saved') }))
  const archive = gunzipSync(readFileSync(file)).toString()
  t.false(archive.includes('SECRET'))
  t.true(archive.includes('client-proxy-2'))
  t.deepEqual(filesIn(dataDirectory), files)
})

test('each copy of a saved state of version 1.0.0 gets its own secrets, and keeps the history of its proxies', async (t) => {
  const [file, keys] = [archiveOf(t, { ...KEYS, ...ACCESS }), new Set<string>()]
  for (const copy of [folderWith(t), folderWith(t)]) {
    t.is(await restoreTo(copy, file), undefined)
    t.false(JSON.stringify(filesIn(copy)).includes('SECRET'))
    const roster = right(await readRoster(instancePaths(copy)))
    t.like(roster, ROSTER)
    keys.add(roster.privateKey)
  }
  t.is(keys.size, 2)
})

for (const [cause, files, name, code] of [
  ['the folder has no keys', {}, 'saved', 'NoDataFolder'],
  ['a service is on another host', { ...KEYS, 'keys/elsewhere': 'region\n' }, 'saved', 'KeptElsewhere'],
  ['the logs were lost with a process', { ...KEYS, 'logs-in-memory': '' }, 'saved', 'LogsLost'],
  ['the key of the operator cannot be replaced', { ...KEYS, 'keys/operator.json': '{' }, 'saved', 'NotSaved'],
  ['the file would replace state', KEYS, 'keys/controller.json', 'NotSaved'],
] as const) {
  test(`nothing is saved if ${cause}`, async (t) => {
    const dataDirectory = folderWith(t, files)
    t.like(await saveState({ dataDirectory, file: join(dataDirectory, name) }), refusedWith(code))
    t.deepEqual(filesIn(dataDirectory), files)
  })
}

test('a restore refuses a folder with any state, and accepts one with other files', async (t) => {
  const [file, used] = [archiveOf(t, KEYS), namedFiles('notes.txt', 's3/head')]
  const target = folderWith(t, used)
  t.like(await restoreTo(target, file), { code: 'DataFolderNotEmpty' })
  t.deepEqual(filesIn(target), used)
  t.is(await restoreTo(folderWith(t, namedFiles('notes.txt', 'restore.draft/left')), file), undefined)
})

const FAILED = E.left({ code: 'Failed', message: 'It failed.' })

for (const [how, fail] of [
  ['fails', async () => FAILED],
  ['throws', () => Promise.reject(new Error('It failed.'))],
] as const) {
  test(`a start that ${how} undoes the restore, and keeps the earlier files and its log`, async (t) => {
    const before = namedFiles(
      'notes.txt',
      'consoleCA.crt',
      'run/cloudhsm-cli.log',
      'jetstream/old',
      'last-known/region',
    )
    const added = namedFiles('hsmlab.log', 'new-notes.txt')
    const [file, dataDirectory] = [archiveOf(t, { ...KEYS, ...namedFiles('s3/file') }), folderWith(t, before)]
    const written = folderWith(t, {
      ...added,
      ...namedFiles('iam/head', 'services/refused.json', 'last-known/client-proxy'),
    })
    const result = await restore({ file, dataDirectory, isTemporary: false }, () => {
      t.false('last-known/region' in filesIn(dataDirectory))
      cpSync(written, dataDirectory, { recursive: true })
      return fail()
    }).catch(() => FAILED)
    t.like(result, refusedWith('Failed'))
    t.deepEqual(filesIn(dataDirectory), { ...before, ...added })
    t.is(await restoreTo(dataDirectory, file), undefined)
  })
}

for (const [how, takeOver] of [
  ['holds', (root: string) => writeFileSync(join(root, 'pid'), `${process.ppid}\n`)],
  ['has used', settleKilledRestore],
] as const) {
  test(`a failed start keeps the restored data if another start ${how} the folder`, async (t) => {
    const dataDirectory = folderWith(t)
    const result = await restore({ file: archiveOf(t, KEYS), dataDirectory, isTemporary: false }, async () => {
      await takeOver(dataDirectory)
      return FAILED
    })
    t.regex(E.isLeft(result) ? result.left.message : '', /start it without --from/)
    t.like(filesIn(dataDirectory), KEYS)
  })
}

test('a restore that was killed leaves none of the state or all of it', async (t) => {
  const unpacking = folderWith(t, namedFiles('notes.txt', 'restore.draft/keys/controller.json'))
  await settleKilledRestore(unpacking)
  t.deepEqual(readdirSync(unpacking), ['notes.txt'])
  for (const next of [settleKilledRestore, (root: string) => restoreTo(root, archiveOf(t, KEYS))]) {
    const moving = folderWith(t, { ...KEYS, 'restore.draft/complete': '', 'restore.draft/s3/file': 'object' })
    t.like(await saveState({ dataDirectory: moving, file: join(moving, 'saved') }), refusedWith('NotSaved'))
    await next(moving)
    t.deepEqual(filesIn(moving), { ...KEYS, 's3/file': 'object' })
  }
})

test("a restore moves the clients' paths into the new folder, and creates no executable file", async (t) => {
  const [target, name] = [folderWith(t), 'etc/cloudhsm-cli.cfg']
  t.is(
    await restoreTo(target, archiveOf(t, { ...KEYS, [name]: JSON.stringify(['/old/ca', '/older/ca', '/any/ca']) })),
    undefined,
  )
  t.is(filesIn(target)[name], JSON.stringify([join(target, 'ca'), '/older/ca', '/any/ca']))
  t.is(statSync(join(target, name)).mode & 0o777, 0o600)
})

for (const [defect, files, more, message] of [
  ['no keys', namedFiles('s3/file'), [], /no keys/],
  [
    'a newer format',
    { ...KEYS, [MANIFEST_NAME]: JSON.stringify({ ...MANIFEST, format: FORMAT + 1 }) },
    [],
    /newer hsmlab/,
  ],
  ['an invalid manifest', { ...KEYS, [MANIFEST_NAME]: '{}' }, [], /not a file of hsmlab/],
  ['an unknown entry', { ...KEYS, unknown: '' }, [], /not data of this version/],
  ['oversized settings', { ...KEYS, 'etc/a.cfg': ' '.repeat(2 ** 20 + 1) }, [], /larger than/],
  ['a link', KEYS, ['kms'], /is a link/],
  ['a path through a parent folder', KEYS, ['keys/../outside'], /leads out/],
] as const) {
  test(`a saved state with ${defect} is refused, and the folder stays empty`, async (t) => {
    const target = folderWith(t)
    t.regex((await restoreTo(target, archiveOf(t, files, more)))?.message ?? '', message)
    t.deepEqual(readdirSync(target), [])
  })
}

test('a saved state without its last bytes is refused', async (t) => {
  const file = archiveOf(t, KEYS)
  writeFileSync(file, readFileSync(file).subarray(0, -4))
  t.like(await restoreTo(folderWith(t), file), { code: 'SavedStateUnusable' })
})

test('a save replaces an empty file, and no file of another kind', async (t) => {
  const dataDirectory = folderWith(t, STATE)
  const file = join(folderWith(t, {}), 'release.pem')
  for (const contents of [Buffer.from('-----BEGIN PRIVATE KEY-----'), gzipSync('hsmlab-state.json.old')]) {
    writeFileSync(file, contents)
    const message = `${file} exists, and is not a saved state of hsmlab. Choose another path, or remove the file.`
    t.like(await saveState({ dataDirectory, file }), { left: { message } })
    t.deepEqual(readFileSync(file), contents)
  }
  writeFileSync(file, '')
  t.true(E.isRight(await saveState({ dataDirectory, file })))
})
