import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * `npm test -w packages/NAME [-- FILE.test.ts… AVA_OPTIONS]`: builds what the package's tests need, and runs them.
 * Files are named relative to the package, or to the folder where npm was started.
 */

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const home = process.cwd()

const run = (script, ...args) => {
  const { status } = spawnSync(process.execPath, [script, ...args], { cwd: root, stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

const isTest = (path) => path.endsWith('.test.ts')
const compiled = (path) => relative(root, join(home, 'dist', relative(home, path))).replace(/ts$/, 'js')

const all = readdirSync(join(home, 'test'), { recursive: true })
  .filter(isTest)
  .map((path) => join(home, 'test', path))

const find = (name) => {
  const found = [home, process.env.INIT_CWD ?? home]
    .map((from) => resolve(from, name))
    .find((path) => all.includes(path))
  if (found !== undefined) return found
  console.error(`${name} is not a test of ${relative(root, home)}.`)
  process.exit(1)
}

const args = process.argv.slice(2)
const tests = args.some(isTest) ? args.filter(isTest).map(find) : all

if (tests.length === 0) {
  console.error(`${relative(root, home)} has no tests of its own. Those in test/ cover it: npm test`)
  process.exit(0)
}

// Integration tests start bundled programs and load native libraries. The others only need the compiler.
if (tests.some((path) => path.endsWith('.int.test.ts'))) run('scripts/build.mjs')
else run('node_modules/typescript/bin/tsc', '-b', join(home, 'test'))

const AVA = 'node_modules/ava/entrypoints/cli.mjs'
if (args.some(isTest)) {
  run(AVA, ...tests.map(compiled), ...args.filter((arg) => !isTest(arg)))
} else {
  // One process for the package is several times as fast as one for each file.
  run('scripts/bundle-tests.mjs', relative(root, home))
  run(AVA, '--config', 'ava.bundles.config.mjs', ...args)
}
