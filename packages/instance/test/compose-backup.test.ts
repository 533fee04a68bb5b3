import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { Header, type HeaderData } from 'tar/header'
import { executeSync, leaveOut, requireProgram } from '@hsmlab/ports/programs'
import { composeBackupAt } from '../src/data-folder/compose-backup.ts'
import { dataFolderProblem } from '../src/data-folder/data-folder-problem.ts'
import { outputProblem } from '../src/evidence/output-problem.ts'
import { readableCopy } from '../src/evidence/readable-copy.ts'
import { unpackBackup } from '../src/evidence/unpack-backup.ts'
import { type Files, filesIn, folderWith, namedFiles } from './support/folders.ts'

const BLOCK = 512
const END = Buffer.alloc(2 * BLOCK)
const TITLES = 'region\nclient-proxy\naudit-sink\nhsm-node-eu-west-1b\n'
const VOLUMES: Files = {
  'data/keys/elsewhere': TITLES,
  ...namedFiles('data/keys/controller.json', 'data/heads/operator', 'data/instance.json', 'data/kms/stale'),
  ...namedFiles('services/region/kms/head', 'services/region/heads/kms', 'services/region/keys/controller.json'),
  ...namedFiles('services/client-proxy/key-uses.open', 'services/audit-sink/audit/head'),
  ...namedFiles('services/hsm-node-us-east-1b/hsm/eu-west-1b/head', 'nats/us-east-1a/nats.conf', 'notes.txt'),
}
const JOINED: Files = {
  'keys/elsewhere': '',
  'keys/controller.json': 'data/keys/controller.json',
  'heads/operator': 'data/heads/operator',
  'kms/head': 'services/region/kms/head',
  'heads/kms': 'services/region/heads/kms',
  'key-uses.open': 'services/client-proxy/key-uses.open',
  'audit/head': 'services/audit-sink/audit/head',
  'hsm/eu-west-1b/head': 'services/hsm-node-us-east-1b/hsm/eu-west-1b/head',
}

const entry = (header: HeaderData, text = ''): Buffer => {
  const bytes = Buffer.alloc(BLOCK + Math.ceil(text.length / BLOCK) * BLOCK)
  new Header({ type: 'File', mode: 0o400, size: text.length, ...header }).encode(bytes)
  bytes.write(text, BLOCK)
  return bytes
}

const entries = (files: Files, prefix = ''): Buffer =>
  Buffer.concat(Object.entries(files).map(([path, text]) => entry({ path: prefix + path }, text)))

const fileWith = (t: ExecutionContext, ...parts: ReadonlyArray<Buffer>): string => {
  const file = join(folderWith(t), 'backup.tar')
  writeFileSync(file, Buffer.concat(parts))
  return file
}

/** The data folder that readers get, or the message of the refusal. */
const read = async (source: string): Promise<Files | string> => {
  const copy = await readableCopy(source)
  if (E.isLeft(copy)) return copy.left.message
  if (copy.right === undefined) return 'It is read in place.'
  const files = Object.entries(filesIn(copy.right.path)).filter(([path]) => !/^(data|services)\//.test(path))
  copy.right.remove()
  return Object.fromEntries(files)
}

const refusalOf = async (source: string): Promise<string> => {
  const result = await read(source)
  return typeof result === 'string' ? result : 'It is accepted.'
}

test('each volume supplies the paths of its own service, in every form of the backup', async (t) => {
  const folder = folderWith(t, VOLUMES)
  for (const source of [
    fileWith(t, entries(VOLUMES), entry({ path: 'nats/link', type: 'SymbolicLink', linkpath: 'a' }), END),
    fileWith(t, gzipSync(Buffer.concat([entry({ path: './', type: 'Directory' }), entries(VOLUMES, './'), END]))),
    fileWith(t, entry({ path: 'my copy/', type: 'Directory' }), entries(VOLUMES, 'my copy/'), END),
    ...['', 'data', 'services/region'].map((name) => join(folder, name)),
  ])
    t.deepEqual(await read(source), JOINED, source)
  t.deepEqual(filesIn(folder), VOLUMES)
})

test('a service without a volume stays elsewhere, and one with an empty volume does not', async (t) => {
  const rest = entries(Object.fromEntries(Object.entries(VOLUMES).filter(([path]) => !/region|hsm-node/.test(path))))
  const empty = entry({ path: 'services/hsm-node-us-east-1b/services/', type: 'Directory' })
  t.like(await read(fileWith(t, rest, empty, END)), { 'keys/elsewhere': 'region', 'kms/stale': undefined })
})

const SPARSE = ['--sparse', '--hole-detection=raw']
const FORMATS = [
  ['--format=gnu', '--label=monday', ...SPARSE],
  ...['0.0', '0.1', '1.0'].map((version) => ['--format=pax', `--sparse-version=${version}`, ...SPARSE]),
  ['--format=gnu', '--listed-incremental=snapshot', ...SPARSE],
]

for (const options of FORMATS)
  test(`files with holes are read from tar ${options.join(' ')}`, async (t) => {
    const [tar, dd] = [requireProgram(t, 'tar'), requireProgram(t, 'dd')]
    if (tar === undefined || dd === undefined) return
    if (!executeSync(tar, ['--version']).includes('GNU')) return leaveOut(t, 'tar is not GNU tar')
    const hole = '\0'.repeat(8192)
    const sparse = {
      'kms/regions': `${hole}data`.repeat(90),
      'kms/empty': hole,
      [`kms/${'long'.repeat(40)}`]: `first${hole}`,
    }
    const folder = folderWith(t, VOLUMES)
    // tar looks for holes only in a file that has fewer blocks than its size needs.
    for (const [path, text] of Object.entries(sparse)) {
      writeFileSync(join(folder, 'dense'), text)
      executeSync(dd, ['conv=sparse', 'bs=4096', 'if=dense', `of=services/region/${path}`], { cwd: folder })
    }
    executeSync(tar, ['--create', '--file=all.tar', ...options, 'data', 'services'], { cwd: folder })
    const archive = readFileSync(join(folder, 'all.tar'))
    t.true(archive.length < 800_000, 'the archive has no holes')
    t.deepEqual(await read(fileWith(t, archive)), { ...JOINED, ...sparse })
    const cut = archive.subarray(0, archive.indexOf('first\0') + 3)
    t.regex(await refusalOf(fileWith(t, cut)), /damaged or incomplete/)
  })

test('a member of a type that cannot be read is refused, and the attribute files of macOS are skipped', async (t) => {
  const continued = entry({ path: 'services/region/kms/a', type: 'ContinuationFile' }, 'rest')
  t.regex(await refusalOf(fileWith(t, entries(VOLUMES), continued, END)), /cannot read .* Unpack it with tar/)
  t.deepEqual(await read(fileWith(t, entries({ ...VOLUMES, 'services/region/kms/._head': 'a' }), END)), JOINED)
})

test('a folder that the archive holds once for each service is read once, also through hard links', async (t) => {
  const files = { 'keys/controller.json': 'keys', 'keys/elsewhere': 'region', 'controller/head': 'head' }
  const links = ['services/region', 'data'].flatMap((volume) =>
    Object.keys(files).map((path) =>
      entry({ path: `./${volume}/${path}`, type: 'Link', linkpath: `./services/controller/${path}` }),
    ),
  )
  t.deepEqual(await read(fileWith(t, entries(files, './services/controller/'), ...links, END)), files)
  const folder = folderWith(t, namedFiles('data/keys/controller.json', 'services/controller/keys/controller.json'))
  t.deepEqual(await read(folder), { 'keys/controller.json': 'data/keys/controller.json' })
})

for (const [defect, header, message] of [
  ['a symbolic link', { path: 'services/region/s3', type: 'SymbolicLink', linkpath: 'kms' }, /is a link/],
  ['a link as a volume', { path: 'services/controller', type: 'SymbolicLink', linkpath: 'region' }, /is a link/],
  ['a hard link to a skipped file', { path: 'data/keys/a', type: 'Link', linkpath: 'notes.txt' }, /is a link/],
  ['a device', { path: 'data/keys/a', type: 'CharacterDevice' }, /or a device/],
  ['a path through a parent folder', { path: 'nats/../../a' }, /leads out/],
  ['an absolute path', { path: '/data/keys/a' }, /leads out/],
  ['too many bytes', { path: 'nats/a', size: 8 * 2 ** 30 }, /or 8 GiB/],
  ['an oversized list of services', { path: 'data/keys/elsewhere', size: 2 ** 20 + 1 }, /larger than 1 MiB/],
] as const) {
  test(`an archive with ${defect} is refused`, async (t) => {
    const file = fileWith(t, entries(VOLUMES), entry(header), END)
    const refusal = await refusalOf(file)
    t.regex(refusal, message)
    t.true(refusal.startsWith(`hsmlab cannot read ${file}: `))
  })
}

test('an archive with too many entries is refused', async (t) => {
  const thousand = gzipSync(Buffer.concat(Array<Buffer>(1000).fill(entry({ path: 'nats/a' }))))
  t.regex(await refusalOf(fileWith(t, ...Array<Buffer>(201).fill(thousand))), /more than 200,000 entries/)
})

test('an archive that is cut short is refused, also between two entries', async (t) => {
  const whole = readFileSync(fileWith(t, entries(VOLUMES), END))
  const cuts = Array.from({ length: whole.length / 256 }, (_, index) => whole.subarray(0, index * 256))
  for (const cut of [...cuts, gzipSync(whole).subarray(0, -4)]) t.regex(await refusalOf(fileWith(t, cut)), /damaged/)
})

test('an archive of other files, or without keys, is refused', async (t) => {
  t.regex(await refusalOf(fileWith(t, entries(namedFiles('notes.txt')), END)), /neither a file of hsmlab save nor/)
  t.regex(await refusalOf(fileWith(t, entries(namedFiles('services/region/kms/head')), END)), /no keys/)
})

test('a link in an unpacked archive is refused', async (t) => {
  const folder = folderWith(t, VOLUMES)
  symlinkSync(folder, join(folder, 'services/region/kms/loop'), 'junction')
  t.regex(await refusalOf(folder), /loop is a link/)
})

test("a project's own folders data and services are no backup, and hsmlab does not start on a backup", async (t) => {
  const project = folderWith(t, {
    'data/keys/elsewhere': 'region\nclient-proxy-2\n',
    ...namedFiles('data/keys/controller.json', 'services/controller/main.ts'),
  })
  const backup = folderWith(t, VOLUMES)
  for (const name of ['', 'data', 'services/controller']) {
    t.is(composeBackupAt(join(project, name)), undefined)
    t.like(await dataFolderProblem(join(backup, name)), { code: 'BackupOnlyRead' })
  }
  for (const name of ['.hsmlab', 'other/data']) t.is(composeBackupAt(join(backup, name)), undefined)
  t.deepEqual(filesIn(backup), VOLUMES)
})

test('nothing is unpacked after a refused entry', async (t) => {
  const copy = folderWith(t)
  t.truthy(await unpackBackup(fileWith(t, entry({ path: '../a' }), entries(VOLUMES), END), copy))
  t.deepEqual(filesIn(copy), {})
})

test("a reader's output is refused if it would change what the reader reads", (t) => {
  const [backup, folder, file] = [
    folderWith(t, VOLUMES),
    folderWith(t, namedFiles('kms/head', 'notes.txt')),
    fileWith(t, END),
  ]
  symlinkSync(file, join(folder, 'link'))
  symlinkSync(join(backup, 'data'), join(folder, 'volume'))
  for (const [source, output, isRefused] of [
    [file, file, true],
    [file, join(folder, 'link'), true],
    [file, `${file}.html`, false],
    [file, join(folder, 'notes.txt'), false],
    [backup, join(backup, 'data/keys/controller.json'), true],
    [join(backup, 'data'), join(backup, 'services/new/report.html'), true],
    [backup, join(folder, 'volume/report.html'), true],
    [backup, join(backup, 'report.html'), false],
    [folder, join(folder, 'kms/head'), true],
    [folder, join(folder, 'notes.txt'), false],
    [folder, join(folder, 'kms'), false],
    [join(folder, 'missing'), file, false],
  ] as const)
    t.is(outputProblem(source, output) !== undefined, isRefused, `${source} to ${output}`)
})

test('the folder of an operator is no backup, although it is called data', (t) => {
  t.is(composeBackupAt(join(folderWith(t, { 'data/keys/elsewhere': TITLES }), 'data')), undefined)
})
