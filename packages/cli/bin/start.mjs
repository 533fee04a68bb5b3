import asyncHooks from 'node:async_hooks'
import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs'
import module from 'node:module'
import { homedir } from 'node:os'
import { dirname, isAbsolute, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const OLDEST_NODE = [20, 19]
/** Limits the compile cache, because Node never removes entries. One build adds at most 300 files. */
const CACHE_FILES_MAX = 1000

const home = dirname(dirname(fileURLToPath(import.meta.url)))

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
const isTooOld = major < OLDEST_NODE[0] || (major === OLDEST_NODE[0] && minor < OLDEST_NODE[1])

/** Returns the reason why a command cannot start, with a fix. */
const obstacle = (bundle) => {
  if (isTooOld) return `Node ${OLDEST_NODE.join('.')} or newer is needed; ${process.execPath} is ${process.version}.`
  if (existsSync(bundle)) return undefined
  const root = join(home, '../..')
  if (!existsSync(join(root, 'tsconfig.json'))) {
    return `${bundle} is missing. Install hsmlab again. From git, install without --ignore-scripts, so that npm builds it.`
  }
  const isInstalled = existsSync(join(root, 'node_modules/typescript'))
  return `not built yet. Type, in ${root}: ${isInstalled ? 'npm run build' : 'npm ci'}`
}

const nearestExisting = (path) => (existsSync(path) ? path : nearestExisting(dirname(path)))

/**
 * Enables Node's compile cache (Node 22.8 and newer). Node executes the cached code, so the folder must be private, and Node's default in
 * the shared temporary folder is not. Under sudo, the home folder may belong to another user.
 */
const useCompileCache = () => {
  if (module.enableCompileCache === undefined || process.env.NODE_DISABLE_COMPILE_CACHE !== undefined) return
  try {
    const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'hsmlab', 'code')
    if (!isAbsolute(folder) || statSync(nearestExisting(folder)).uid !== process.geteuid()) return
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    if ((lstatSync(folder).mode & 0o077) !== 0) return
    const names = readdirSync(folder, { recursive: true })
    if (names.length > CACHE_FILES_MAX)
      for (const name of names) rmSync(join(folder, name), { recursive: true, force: true })
    module.enableCompileCache(folder)
  } catch {
    // The cache is only an optimization, so errors are ignored.
  }
}

const heldTicks = []

/**
 * Keeps one of the objects that `process.nextTick` creates alive. If a full garbage collection finds none, V8 discards their shape, and in
 * Node 20 every later tick takes six times as long. Node 24 does not need this.
 */
const keepTicksFast = () => process.nextTick(() => heldTicks.push(asyncHooks.executionAsyncResource()))

/** Runs a bundled program: a command or a service. Exits with 1 and a message when it cannot start. */
export const start = async (program) => {
  const bundle = join(home, 'dist/bundle', `${program}.js`)
  const why = obstacle(bundle)
  if (why !== undefined) {
    console.error(`${program}: ${why}`)
    process.exitCode = 1
    return
  }
  useCompileCache()
  if (major < 24) keepTicksFast()
  await import(pathToFileURL(bundle).href)
}
