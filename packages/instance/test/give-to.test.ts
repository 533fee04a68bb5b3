import { statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { giveTo } from '../src/repair/give-to.ts'
import { folderWith } from './support/folders.ts'

test('a folder gets its new owner with all its files, and links in it are not followed', async (t) => {
  const root = folderWith(t, { 'log/inner/file': '', outside: '' })
  symlinkSync(join(root, 'outside'), join(root, 'log/link'))
  symlinkSync(join(root, 'missing'), join(root, 'log/dangling'))
  const { uid: own, gid } = statSync(root)
  // Only root can give a file to another user.
  const uid = process.getuid?.() === 0 ? own + 1 : own
  await giveTo(join(root, 'log'), { uid, gid })
  t.deepEqual(
    ['log', 'log/inner/file', 'outside'].map((name) => statSync(join(root, name)).uid),
    [uid, uid, own],
  )
})
