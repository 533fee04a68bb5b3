import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { countKeys, start, withFixtures } from './support/embedded.ts'
import { folderWith } from './support/folders.ts'
import { right } from './support/results.ts'

test('a start without keys discards only logs that no request has written', async (t) => {
  const root = folderWith(t)
  const [keys, aside] = [join(root, 'keys'), join(root, 'aside')]
  await right(await start(t, root)).stop()
  rmSync(keys, { recursive: true })
  await right(await start(t, root, withFixtures({ kms: [{}] }))).stop()
  renameSync(keys, aside)
  t.like(await start(t, root), { left: { _tag: 'InstanceKeysMissing' } })
  renameSync(aside, keys)
  t.is(await countKeys(root), 1)
})
