import asyncHooks from 'node:async_hooks'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const home = dirname(dirname(fileURLToPath(import.meta.url)))

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
/** As `engines` in package.json. Node 21 to 22.2 lack `process.getBuiltinModule`, and most of them `zlib.crc32`. */
const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 3) || major > 22

/** Returns the reason why a command cannot start, with a fix. */
const obstacle = (bundle) => {
  if (!isSupported)
    return `Node 20.19 or newer is needed, except 21 to 22.2; ${process.execPath} is ${process.version}.`
  if (existsSync(bundle)) return undefined
  const root = join(home, '../..')
  if (!existsSync(join(root, 'tsconfig.json'))) {
    return `not built: ${bundle} is missing. An installation from git is not built if scripts are off, as with ignore-scripts=true.
Install a tarball instead, which needs no scripts. To make one, type in a clone of hsmlab: npm run tarball
See ${join(root, 'docs/start/install.md')}`
  }
  const isInstalled = existsSync(join(root, 'node_modules/typescript'))
  return `not built yet. Type, in ${root}: ${isInstalled ? 'npm run build' : 'npm ci, and then npm run build'}`
}

const heldTicks = []

/**
 * Keeps one of the objects that `process.nextTick` creates alive. If a full garbage collection finds none, V8 discards their shape, and in
 * Node 20 every later tick takes six times as long. Node 24 does not need this.
 */
const keepTicksFast = () => process.nextTick(() => heldTicks.push(asyncHooks.executionAsyncResource()))

/** The file that contains a program. `hsmlab install-client` copies only the client's, and a thread should not need the memory of the main one. */
export const bundleOf = (program) => {
  if (program === 'cloudhsm-cli' || program.startsWith('configure-')) return 'client.bundle.js'
  return program === 'heavy-worker' || program === 'checksum-worker' ? 'threads.bundle.js' : 'main.bundle.js'
}

/** These commands of `hsmlab` only call an instance or start its host, so they start from a small bundle. */
const LIGHT_COMMANDS = 'checkpoint clock down env open run status temporary why --help -h --version -V'.split(' ')
export const LIGHT_BUNDLE = 'light.bundle.js'
/** The light bundle requires the modules that it lacks with this prefix, and the main bundle provides them. */
export const OF_MAIN_BUNDLE = 'main:'

/**
 * Runs a bundled program: a command, a service, a host or a worker. A program runs when it is imported. A bundle cannot have a top-level
 * `await`, so a program may export a promise as `exitCode`. Exits with 1 and a message when the program cannot start.
 */
export const start = async (program) => {
  const isLight = program === 'hsmlab' && LIGHT_COMMANDS.includes(process.argv[2])
  const bundle = join(home, 'dist/bundle', isLight ? LIGHT_BUNDLE : bundleOf(program))
  const why = obstacle(bundle)
  if (why !== undefined) {
    console.error(`${program}: ${why}`)
    process.exitCode = 1
    return
  }
  if (major < 24) keepTicksFast()
  // Imported after the check, because it needs a supported Node.
  const { compileCached } = await import('./code-cache.mjs')
  const subcommand = /^[a-z-]+$/.exec(process.argv[2] ?? '')?.[0]
  const evaluate = (path, require) =>
    compileCached(path, program, subcommand).runInThisContext()(require, pathToFileURL(path).href)
  const require = createRequire(bundle)
  let main
  const ofMain = (name) => (main ??= evaluate(join(dirname(bundle), bundleOf(program)), require))[name]()
  const requireInLight = (name) => (name.startsWith(OF_MAIN_BUNDLE) ? ofMain(name) : require(name))
  const { exitCode } = await evaluate(bundle, isLight ? requireInLight : require)[program]()
  if (exitCode !== undefined) process.exitCode = await exitCode
}
