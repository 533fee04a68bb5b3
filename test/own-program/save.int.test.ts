import { mkdir, readdir, readFile, symlink, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CreateKeyCommand } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { type Home, makeHome, startInstance, type Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { smallDisk } from '../support/small-disk.ts'
import { requireTool } from '../support/tools.ts'
import { privateHome } from './private-home.ts'
import { clientsOf, savesUnderLoad } from './save-setup.ts'

test('a state saved under load has every acknowledged write, and starts in another folder', async (t) =>
  savesUnderLoad(t, await startInstance(t, { permanent: true })))

test('run --from starts a saved state, and up --from refuses damaged files', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const { KeyMetadata } = await clientsOf(instance).kms.send(new CreateKeyCommand({}))
  await instance.stop()
  const file = instance.file('state')
  t.like(await instance.asked('save', file), { file })
  t.regex((await instance.hsmlab('up', '--from', file)).text, /--from does not overwrite the data.*hsmlab reset/)

  const home = await privateHome(t)
  const ask = `const { KMS } = require(process.argv[1])
    new KMS().listKeys({}).then(({ Keys }) => console.log(Keys))`
  const sdk = join(root, 'node_modules/@aws-sdk/client-kms')
  const result = await home.hsmlab('run', '--empty', '--from', file, '--', process.execPath, '-e', ask, sdk)
  t.true(result.text.includes(KeyMetadata?.KeyId ?? 'none'), result.text)

  const bytes = await readFile(file)
  const changed = Buffer.from(bytes)
  changed.writeUInt8(bytes.readUInt8(bytes.length - 6) ^ 1, bytes.length - 6)
  const bad = { 'is damaged': changed, incomplete: bytes.subarray(0, -200), 'not a file of hsmlab save': 'port: 4590' }
  for (const [expectedError, content] of Object.entries(bad)) {
    await writeFile(home.file('bad'), content)
    await refuses(t, home, expectedError)
  }
})

const refuses = async (t: ExecutionContext, home: Home, expectedError: string): Promise<void> => {
  const { status, text } = await home.hsmlab('up', '--port', '0', '--from', 'bad', '--data', home.data)
  t.is(status, 1)
  t.true(text.includes(expectedError), text)
  t.deepEqual(
    (await readdir(home.data)).filter((name) => name !== '.gitignore'),
    [],
  )
}

test('tar archives with unknown files, links, path traversal or a newer format are rejected', async (t) => {
  const tar = requireTool(t, 'tar')
  if (tar === undefined) return
  const home = await makeHome(t)
  const cwd = home.file('source')
  const manifest = (format: number) =>
    writeFile(join(cwd, 'hsmlab-state.json'), JSON.stringify({ format, version: '9.0.0', dataDirectory: '/x' }))
  const refusesArchive = async (expectedError: string, ...paths: Arguments): Promise<void> => {
    await run(tar, ['-czPf', home.file('bad'), ...paths], { cwd })
    await refuses(t, home, expectedError)
  }
  await mkdir(cwd)
  await manifest(1)
  await writeFile(home.file('outside'), '')
  await symlink(home.folder, join(cwd, 'keys'))
  await refusesArchive('not a file of hsmlab save', 'keys')
  await refusesArchive('"../outside" leads out of the data folder', 'hsmlab-state.json', '../outside')
  await refusesArchive('"keys" is a link', 'hsmlab-state.json', 'keys')
  await truncate(join(cwd, 'hsmlab-state.json'), 2 ** 21)
  await refusesArchive('"hsmlab-state.json" is larger than 1 MiB', 'hsmlab-state.json')
  await manifest(2)
  await refusesArchive('a newer hsmlab wrote it', 'hsmlab-state.json')
})

test('up --from on a disk that is too small reports the lack of space instead of a damaged file', async (t) => {
  const home = await makeHome(t)
  const disk = await smallDisk(t, home.file('small'), 1)
  if (disk === undefined) return
  const from = ['--from', join(root, 'test/released/0.3.0.hsmlab')]
  const { status, text } = await home.hsmlab('up', '--port', '0', ...from, '--data', join(disk.path, 'data'))
  t.is(status, 1)
  t.regex(text, /cannot unpack .*ENOSPC.*Make room there/)
})

test('a save to a full disk blames the destination', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const disk = await smallDisk(t, instance.file('small'), 1)
  if (disk === undefined) return
  await writeFile(join(disk.path, 'ballast'), new Uint8Array(1 << 20))
  const { status, text } = await instance.hsmlab('save', join(disk.path, 'state'))
  t.is(status, 1)
  t.regex(text, /small\/state cannot be written: the disk is full/)
})
