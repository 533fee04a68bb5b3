import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { createInterface } from 'node:readline'
import { isFromGit, show } from './progress.mjs'
import { root, sources } from './sources.mjs'

/**
 * Builds the changed parts, and prints a line on standard error before each slow step. The compiler needs half a second
 * to find that nothing has changed, so each step records its inputs (docs/decisions/0019-the-build-does-not-use-turbo.md).
 *   --prepare  for npm, after an installation and before it packs: also builds the ready-made C libraries and the types of the
 *              package. Does nothing where the compiler is not installed.
 *   --start    for `npm start`: prints a final line that hsmlab is starting.
 */

const COMPILER = join(root, 'node_modules/typescript/bin/tsc')
const C_BUILDS = ['packages/pkcs11-module/build.mjs', 'packages/adapter-postgres/build.mjs']
const LIBRARIES = [
  'packages/pkcs11-module/dist/libhsmlab_pkcs11.so',
  'packages/adapter-postgres/dist/libhsmlab_postgres.so',
  'packages/jce-provider/dist/cloudhsm-jce.jar',
  'packages/jce-provider/dist/hsmlab-junit.jar',
]

const isPreparing = process.argv.includes('--prepare')

const say = (text) => show(`hsmlab: ${text}`)
const exists = (path) => existsSync(join(root, path))
const foldersIn = (group) => readdirSync(join(root, group)).map((name) => posix.join(group, name))

const PROJECTS = ['packages', 'services'].flatMap(foldersIn)

/** Resolves to whether the script succeeded. A failed script fails the build. */
const run = async (...args) => {
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'inherit', 'pipe'] })
  createInterface(child.stderr).on('line', show)
  const [status] = await once(child, 'close')
  if (status !== 0) process.exitCode = status ?? 1
  return status === 0
}

const stamps = sources().map((path) => {
  // An editor's temporary file may have been deleted by now.
  const { mtimeMs, size } = statSync(join(root, path), { throwIfNoEntry: false }) ?? {}
  return `${path} ${mtimeMs} ${size}\n`
})

/** A step is up to date if its outputs exist, and its inputs have the same times and sizes as at its last success. */
const step = (name, inputs, outputs, action) => {
  const record = join(root, `packages/cli/dist/${name}-from`)
  const state = createHash('sha256').update(inputs.join('')).digest('hex')
  const isFresh = outputs.every(exists) && existsSync(record) && readFileSync(record, 'utf8') === state
  const update = async () => {
    if (isFresh) return true
    rmSync(record, { force: true })
    const isDone = await action()
    if (isDone) writeFileSync(record, state)
    return isDone
  }
  return { isFresh, update }
}

const compiling = step(
  'compiled',
  stamps,
  PROJECTS.map((folder) => join(folder, 'dist/src.tsbuildinfo')),
  () => {
    if (isFromGit) {
      say('building from git. A release is built already: see docs/start/install.md')
      say('compiling TypeScript')
      // The package needs no tests, and CI has checked the types of the commit.
      return run(COMPILER, '-b', '--noCheck', ...PROJECTS)
    }
    say('compiling what has changed; the first time takes about 20 seconds')
    // The compiler does not detect dependencies that an installation has changed, and would repeat its earlier errors.
    return run(COMPILER, '-b', ...(isPreparing ? ['--force'] : []))
  },
)

const bundling = step(
  'bundled',
  stamps.filter((stamp) => !/^((packages|services)\/[^/]+\/)?test\//.test(stamp)),
  [
    'packages/cli/dist/bundle/main.bundle.js',
    'packages/testing/dist/bundle/index.cjs',
    ...foldersIn('services').map((folder) => join(folder, 'dist/bundle/main.js')),
  ],
  async () => {
    say('bundling')
    const { bundle } = await import('./bundle.mjs')
    await bundle()
    return true
  },
)

/** These scripts do their own up-to-date check with digests, because an installed package runs them too. */
const buildLibraries = async () => {
  // A C or Java compiler may have been installed since the last build.
  if (!bundling.isFresh || !LIBRARIES.every(exists)) {
    // The libraries for this machine are not packed.
    for (const script of [...(isFromGit ? [] : C_BUILDS), 'packages/jce-provider/build.mjs']) await run(script)
  }
  if (isPreparing) for (const script of C_BUILDS) await run(script, '--ready-made')
}

const buildTypeScript = async () => {
  if ((await compiling.update()) && (await bundling.update()) && isPreparing)
    await run('scripts/build/bundle-types.mjs')
}

if (existsSync(COMPILER)) {
  await Promise.all([buildLibraries(), buildTypeScript()])
} else if (!isPreparing && !(compiling.isFresh && bundling.isFresh)) {
  say('the compiler is not installed. Type: npm ci')
  process.exitCode = 1
}
if (isFromGit && !bundling.isFresh && !process.exitCode) {
  say('built. If npm warns about install scripts, see "Warnings of npm" in docs/reference/installation.md')
}
if (process.argv.includes('--start') && !process.exitCode) say('starting')
