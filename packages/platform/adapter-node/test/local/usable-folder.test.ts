import { mkdirSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { usableFolder } from '../../src/local/index.ts'
import { findInstance } from '../../src/local/instance.ts'

const ROOT = 0
const NOBODY = 65_534

const temporary = (): string => mkdtempSync(join(tmpdir(), 'hsmlab-folder-'))
const whyNot = async (path: string): Promise<string> => {
  const usable = await usableFolder(path)
  return E.isLeft(usable) ? usable.left : 'usable'
}

/** Root can read and write everything, so it must switch to another user to get a permission error. */
const asNobody = async <A>(run: () => Promise<A>): Promise<A> => {
  if (process.getuid?.() !== ROOT) return run()
  process.seteuid?.(NOBODY)
  try {
    return await run()
  } finally {
    process.seteuid?.(ROOT)
  }
}

test.serial('a folder is created with its parents and left empty', async (t) => {
  const path = join(temporary(), 'a', 'b', 'c')
  t.is(await whyNot(path), 'usable')
  t.is(await whyNot(path), 'usable')
  t.deepEqual(readdirSync(path), [])
})

test.serial("a file that blocks the folder's path is reported", async (t) => {
  const file = join(temporary(), 'file')
  writeFileSync(file, '')
  t.is(await whyNot(file), `${file} is a file, not a folder (ENOTDIR)`)
  t.is(await whyNot(join(file, 'data')), `${file} is a file, not a folder (ENOTDIR)`)
})

test.serial('a location where the system cannot create folders is refused immediately', async (t) => {
  t.regex(await whyNot('/proc/hsmlab/data'), /\(E[A-Z]+\)$/)
})

test.serial('an inaccessible folder is reported as a permission error, not as a missing instance', async (t) => {
  const folder = temporary()
  mkdirSync(join(folder, 'closed'), { mode: 0 })
  const data = process.getuid?.() === ROOT ? folder : join(folder, 'closed')
  const { refusal, found } = await asNobody(async () => ({
    refusal: await whyNot(join(data, 'lab')),
    found: await findInstance(join(folder, 'closed')),
  }))
  t.regex(refusal, /(belongs to user 0, and you are user \d+|you have no permission) \(EACCES\)$/)
  t.regex(E.isLeft(found) ? found.left : 'none', /instance\.json cannot be read: you have no permission \(EACCES\)$/)
})
