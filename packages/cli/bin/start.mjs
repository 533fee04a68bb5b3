import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const OLDEST_NODE = [20, 19]

const home = dirname(dirname(fileURLToPath(import.meta.url)))

const isTooOld = () => {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  return major < OLDEST_NODE[0] || (major === OLDEST_NODE[0] && minor < OLDEST_NODE[1])
}

/** Why a command cannot start, and how to solve it. */
const obstacle = (bundle) => {
  if (isTooOld()) return `Node ${OLDEST_NODE.join('.')} or newer is needed; ${process.execPath} is ${process.version}.`
  if (existsSync(bundle)) return undefined
  const root = join(home, '../..')
  if (!existsSync(join(root, 'tsconfig.json'))) {
    return `${bundle} is missing. Install hsmlab again. From git, install without --ignore-scripts, so that npm builds it.`
  }
  const isInstalled = existsSync(join(root, 'node_modules/typescript'))
  return `not built yet. Type, in ${root}: ${isInstalled ? 'npm run build' : 'npm ci'}`
}

/** Runs the bundle of a command. Exits with 1 and a message when it cannot start. */
export const start = async (command) => {
  const bundle = join(home, 'dist/bundle', `${command}.cjs`)
  const why = obstacle(bundle)
  if (why === undefined) return createRequire(bundle)('./launch.cjs').launch(bundle)
  console.error(`${command}: ${why}`)
  process.exitCode = 1
}
