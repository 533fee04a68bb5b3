import { once } from 'node:events'
import { existsSync } from 'node:fs'
import {
  chmod,
  chown,
  mkdir,
  readdir,
  readFile,
  rm,
  stat,
  symlink,
  truncate,
  utimes,
  writeFile,
} from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import { NODE, spawn } from '@hsmlab/ports/programs'
import { bin, makeHome } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const IS_ROOT = process.geteuid?.() === 0
const OTHER_USER = 1000
/** The modification time of every file that npm packs. */
const PACKED_AT = new Date('1985-10-26T08:15:00Z')

/** Runs a small bundle, and prints its result and where its code came from. */
const DRIVER = `
import { compileCached } from '${pathToFileURL(join(root, 'packages/cli/bin/code-cache.mjs')).href}'
const [, , bundle, mode] = process.argv
const script = compileCached(bundle, 'small')
const origin = { false: 'cached', true: 'rejected', undefined: 'compiled' }[script.cachedDataRejected]
console.log(script.runInThisContext(), origin)
if (mode === 'flag') process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=200')
if (mode === 'stay') setInterval(() => {}, 1000)
if (mode === 'work') for (const before = process.cpuUsage(); process.cpuUsage(before).user < 200_000; );
`

const openCache = async (t: ExecutionContext) => {
  const home = await makeHome(t)
  const [base, driver, bundle] = [home.file('cache'), home.file('driver.mjs'), home.file('bundle.js')]
  const folder = join(base, 'hsmlab/code')
  const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: undefined, XDG_CACHE_HOME: base }
  const install = async (result: string): Promise<void> => {
    await writeFile(bundle, `(() => '${result}')()`)
    await utimes(bundle, PACKED_AT, PACKED_AT)
  }
  await Promise.all([mkdir(base), writeFile(driver, DRIVER), install('one')])
  const output = async (variables: NodeJS.ProcessEnv = {}, ...args: ReadonlyArray<string>): Promise<string> => {
    const { status, text } = await run(NODE, [driver, bundle, ...args], { env: { ...env, ...variables } })
    t.is(status, 0, text)
    return text.trim()
  }
  const names = async (): Promise<ReadonlyArray<string>> => (existsSync(folder) ? readdir(folder) : [])
  /** Runs the bundle once, and returns the path of its entry. */
  const fill = async (): Promise<string> => {
    t.is(await output(), 'one compiled')
    return join(folder, (await names()).find((name) => name.startsWith('small-')) ?? 'missing')
  }
  return { base, folder, driver, bundle, env, install, output, names, fill }
}

test('the second run uses the code of the first, from a private folder', async (t) => {
  const { folder, output, fill } = await openCache(t)
  const entry = await fill()
  t.is(await output(), 'one cached')
  t.is((await stat(folder)).mode & 0o777, 0o700)
  t.is((await stat(entry)).mode & 0o777, 0o600)
})

test('a command has an entry for each subcommand and each Node', async (t) => {
  const { env, names } = await openCache(t)
  const nodes = [NODE, requireTool(t, 'oldest node') ?? NODE]
  const versions = new Set<string>()
  for (const node of nodes) {
    versions.add((await run(node, ['--version'])).text)
    for (const subcommand of ['key', 'user', 'user']) {
      t.regex((await run(node, [bin('cloudhsm-cli'), subcommand, '--help'], { env })).text, /Usage/)
    }
  }
  t.is((await names()).length, 2 * versions.size)
})

const flipped = (content: Buffer, offset: number): Buffer =>
  content.fill(content.readUInt8(offset) ^ 1, offset, offset + 1)

const UNUSABLE: Readonly<Record<string, (entry: string, content: Buffer) => Promise<unknown>>> = {
  'has a flipped bit in its code': (entry, content) => writeFile(entry, flipped(content, content.length - 20)),
  'has a flipped bit in its header': (entry, content) => writeFile(entry, flipped(content, 7)),
  'lacks its last byte': (entry, content) => truncate(entry, content.length - 1),
  'is empty': (entry) => truncate(entry),
  'is a folder': (entry) => rm(entry).then(() => mkdir(entry)),
  'other users can write to': (entry) => chmod(entry, 0o666),
  ...(IS_ROOT && { 'another user owns': (entry: string) => chown(entry, OTHER_USER, OTHER_USER) }),
}

for (const [condition, spoil] of Object.entries(UNUSABLE)) {
  test(`an entry that ${condition} is ignored and replaced`, async (t) => {
    const { output, fill } = await openCache(t)
    const entry = await fill()
    await spoil(entry, await readFile(entry))
    t.is(await output(), 'one compiled')
    t.is(await output(), 'one cached')
  })
}

test('a changed bundle of the same length and modification time does not run the old code', async (t) => {
  const { install, output, names, fill } = await openCache(t)
  await fill()
  await install('two')
  t.is(await output(), 'two compiled')
  t.is((await names()).length, 1)
})

test('a run that does much more work replaces the entry, and a shorter run does not', async (t) => {
  const { output, fill } = await openCache(t)
  const entry = await fill()
  const first = await readFile(entry)
  t.is(await output({}, 'work'), 'one cached')
  const second = await readFile(entry)
  t.false(second.equals(first))
  await output()
  t.true((await readFile(entry)).equals(second))
})

test("a run that has changed V8's flags saves no code, which the next run would reject", async (t) => {
  const { output } = await openCache(t)
  await output({}, 'flag')
  t.is(await output(), 'one compiled')
})

test('a program that is killed has saved its code before', async (t) => {
  const { driver, bundle, env, output, names } = await openCache(t)
  const child = spawn(NODE, [driver, bundle, 'stay'], { env, stdio: 'ignore' })
  t.teardown(() => void child.kill('SIGKILL'))
  while (!(await names()).some((name) => !name.endsWith('.tmp'))) await setTimeout(50)
  child.kill('SIGKILL')
  await once(child, 'exit')
  t.is(await output(), 'one cached')
})

test('programs that save at the same time leave one valid entry', async (t) => {
  const { output, names } = await openCache(t)
  await Promise.all(Array.from({ length: 4 }, () => output()))
  t.is((await names()).length, 1)
  t.is(await output(), 'one cached')
})

test('the oldest files beyond 128 MiB are removed', async (t) => {
  const { folder, names, fill } = await openCache(t)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  for (const [index, name] of ['killed.tmp', 'old', 'recent'].entries()) {
    const path = join(folder, name)
    await writeFile(path, '')
    await truncate(path, 100 * 1024 * 1024)
    await utimes(path, index, index)
  }
  await fill()
  t.deepEqual(
    (await names()).filter((name) => !name.startsWith('small-')),
    ['recent'],
  )
})

test('a folder that other users can write to is not used', async (t) => {
  const { folder, output, fill } = await openCache(t)
  await fill()
  await chmod(folder, 0o777)
  t.is(await output(), 'one compiled')
})

test('a symbolic link in place of the folder is not followed', async (t) => {
  const { base, folder, output, names } = await openCache(t)
  await Promise.all(['elsewhere', 'hsmlab'].map((name) => mkdir(join(base, name), { mode: 0o700 })))
  await symlink(join(base, 'elsewhere'), folder)
  await output()
  t.deepEqual(await names(), [])
})

test("no cache is created in another user's folder, even by root", async (t) => {
  const { base, output } = await openCache(t)
  await (IS_ROOT ? chown(base, OTHER_USER, OTHER_USER) : chmod(base, 0o500))
  await output()
  t.deepEqual(await readdir(base), [])
})

test('a program runs if the folder cannot be created', async (t) => {
  const { output } = await openCache(t)
  t.is(await output({ XDG_CACHE_HOME: '/dev/null/nowhere' }), 'one compiled')
})

test('a program runs if its entry cannot be written, and leaves no file', async (t) => {
  const { driver, bundle, env, names } = await openCache(t)
  const bash = requireTool(t, 'bash')
  if (bash === undefined) return
  const limited = ['-c', 'ulimit -f 0 && exec "$@"', 'sh', process.execPath, driver, bundle]
  t.like(await run(bash, limited, { env }), { status: 0, text: 'one compiled\n' })
  t.deepEqual(await names(), [])
})

test('NODE_DISABLE_COMPILE_CACHE turns the cache off', async (t) => {
  const { base, output, fill } = await openCache(t)
  t.is(await output({ NODE_DISABLE_COMPILE_CACHE: '1' }), 'one compiled')
  t.deepEqual(await readdir(base), [])
  await fill()
  t.is(await output({ NODE_DISABLE_COMPILE_CACHE: '1' }), 'one compiled')
})
