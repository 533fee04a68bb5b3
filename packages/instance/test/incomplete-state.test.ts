import { cpSync, globSync, readFileSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import test from 'ava'
import { withControl } from '@hsmlab/adapter-node/local'
import { saveState } from '../src/saved-state/save.ts'
import { start } from './support/embedded.ts'
import { folderWith } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

test('an incomplete data folder replaces no saved state, and is saved to a new file with its losses', async (t) => {
  const [root, files] = [folderWith(t), folderWith(t)]
  await right(await start(t, root, { empty: false })).stop()
  const good = join(files, 'good')
  for (const round of ['a new file', 'its earlier state'])
    t.is(right(await saveState({ dataDirectory: root, file: good })).missing, undefined, round)
  const bytes = readFileSync(good)
  const [hsm = ''] = globSync('hsm/*/*', { cwd: root })

  for (const [path, log] of [
    ['kms', 'kms'],
    ['s3/log', 's3'],
    ['audit', 'audit'],
    ['keys/region.json', 'keys'],
    ['controller/backups', 'controller'],
    [hsm, basename(hsm)],
  ] as const) {
    const dataDirectory = folderWith(t)
    cpSync(root, dataDirectory, { recursive: true })
    rmSync(join(dataDirectory, path), { recursive: true })
    t.like(await saveState({ dataDirectory, file: good }), refusedWith('DataMissing'), path)
    t.true(readFileSync(good).equals(bytes))
    const { missing } = right(await saveState({ dataDirectory, file: join(files, log) }))
    t.deepEqual(
      missing?.map((each) => each.log),
      [log],
    )
  }
})

for (const isTemporary of [false, true]) {
  test(`status ${isTemporary ? 'ignores the folders of logs in memory' : 'reports the removed folders of open logs'}`, async (t) => {
    const root = folderWith(t)
    right(await start(t, root, { isTemporary }))
    for (const log of ['kms', 's3']) rmSync(join(root, log), { recursive: true, force: true })
    const { warnings = [] } = right(await withControl(root, ({ call }) => call('status', {})))
    t.deepEqual(
      warnings.flatMap(({ kind, summary }) => (kind === 'log-removed' ? summary : [])),
      isTemporary ? [] : ['The files of open logs are gone: kms, s3'],
    )
  })
}
