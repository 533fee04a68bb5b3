import { chmod, chown, mkdir, readdir, readFile, stat, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { bin, makeHome } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

/** Runs commands under a Node with a compile cache, using a separate cache folder for the test. */
const openCache = async (t: ExecutionContext, more: NodeJS.ProcessEnv = {}) => {
  const node = requireTool(t, 'node 24')
  if (node === undefined) return undefined
  const home = await makeHome(t)
  const folder = home.file('hsmlab/code')
  const unset = { NODE_DISABLE_COMPILE_CACHE: undefined, NODE_COMPILE_CACHE: undefined }
  const env = { ...process.env, ...unset, XDG_CACHE_HOME: home.folder, ...more }
  const helps = async (): Promise<void> => {
    const { status, text } = await run(node, [bin('hsmlab'), '--help'], { env })
    t.is(status, 0, text)
    t.regex(text, /^Usage: hsmlab/)
  }
  const files = async (): Promise<ReadonlyArray<string>> =>
    (await readdir(folder, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
  return { home, folder, helps, files }
}

type Cache = NonNullable<Awaited<ReturnType<typeof openCache>>>

const cacheTest = (
  title: string,
  body: (t: ExecutionContext, cache: Cache) => Promise<void>,
  more?: NodeJS.ProcessEnv,
): void =>
  test(title, async (t) => {
    const cache = await openCache(t, more)
    if (cache !== undefined) await body(t, cache)
  })

cacheTest('a command caches its compiled code in a private folder', async (t, { folder, helps, files }) => {
  await helps()
  t.notDeepEqual(await files(), [])
  t.is((await stat(folder)).mode & 0o777, 0o700)
})

cacheTest('a damaged compile cache is rebuilt', async (t, { helps, files }) => {
  await helps()
  const [file = ''] = await files()
  const damaged = (await readFile(file)).fill(0, 100)
  await writeFile(file, damaged)
  await helps()
  t.false((await readFile(file)).equals(damaged))
})

cacheTest('a cache folder that other users can write to is not used', async (t, { folder, helps, files }) => {
  await mkdir(folder, { recursive: true })
  await chmod(folder, 0o777)
  await helps()
  t.deepEqual(await files(), [])
})

cacheTest('a symbolic link in place of the cache folder is not followed', async (t, { home, folder, helps, files }) => {
  await mkdir(home.file('elsewhere'), { mode: 0o700 })
  await mkdir(home.file('hsmlab'))
  await symlink(home.file('elsewhere'), folder)
  await helps()
  t.deepEqual(await files(), [])
})

cacheTest("no cache is created in another user's folder, even by root", async (t, { home, helps }) => {
  if (process.geteuid?.() === 0) await chown(home.folder, 1000, 1000)
  else await chmod(home.folder, 0o500)
  await helps()
  t.deepEqual(await readdir(home.folder), [])
})

cacheTest('commands run even if the cache folder cannot be created', (_, { helps }) => helps(), {
  XDG_CACHE_HOME: '/dev/null/nowhere',
})

cacheTest(
  'NODE_DISABLE_COMPILE_CACHE turns the cache off',
  async (t, { home, helps }) => {
    await helps()
    t.deepEqual(await readdir(home.folder), [])
  },
  { NODE_DISABLE_COMPILE_CACHE: '1' },
)

cacheTest('a cache folder with more than 1,000 files is emptied', async (t, { folder, helps, files }) => {
  await mkdir(folder, { recursive: true, mode: 0o700 })
  for (let i = 0; i <= 1000; i += 1) await writeFile(join(folder, `earlier-${i}`), '')
  await helps()
  const left = await files()
  t.notDeepEqual(left, [])
  t.false(left.some((path) => path.includes('/earlier-')))
})
