import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readAvaOutput, reasonLines } from './ava-output.mjs'
import { AVA, longParts, root } from './long-parts.mjs'

/**
 * Runs one tier of the bundled tests, and ends by listing what it left out. `.ci/run` reads the last line.
 * Usage: node scripts/test.mjs TIER [AVA_ARGUMENTS]
 *   quick  `npm test`: the tests of all packages, and the end-to-end files in test/quick-tests.txt
 *   rest   `npm run test:rest`: the other end-to-end files
 *   all    `npm run test:all`: both
 */

const BUNDLED = 'dist/tests'
const [tier, ...args] = process.argv.slice(2)

const quickNames = new Set(readFileSync(join(root, 'test/quick-tests.txt'), 'utf8').split(/\r?\n/))
const isQuick = (path) => {
  const name = /^test\/dist\/(.*)\.test\.js$/.exec(path)?.[1]
  return name === undefined || quickNames.has(name)
}
const all = readdirSync(join(root, BUNDLED), { recursive: true }).filter((path) => path.endsWith('.test.js'))
const tiers = { all, quick: all.filter(isQuick), rest: all.filter((path) => !isQuick(path)) }
const files = args.some((arg) => arg.endsWith('.js')) ? [] : tiers[tier].map((path) => join(BUNDLED, path))

// ava writes into a pipe, and would print no colours.
const colour = process.stdout.isTTY && process.stdout.hasColors() ? ['--color'] : []
const ava = spawn(process.execPath, [AVA, ...colour, '--config', 'ava.bundles.config.mjs', ...files, ...args], {
  cwd: root,
  stdio: ['inherit', 'pipe', 'inherit'],
})
let output = ''
ava.stdout.setEncoding('utf8').on('data', (text) => {
  output += text
  process.stdout.write(text)
})
const [status] = await once(ava, 'close')
process.exitCode = status ?? 1

const { passed, failed, leftOut } = readAvaOutput(output)
const long = Number(execFileSync(process.execPath, ['scripts/count-long-tests.mjs'], { cwd: root, encoding: 'utf8' }))
const scenarios = longParts(1).filter(({ id }) => id.startsWith('chaos/')).length
console.log('\nLeft out:')
if (tier === 'quick') {
  console.log(
    `  ${tiers.rest.length} end-to-end files. Run them with: npm run test:rest. All together: npm run test:all`,
  )
}
console.log(`  ${long} long tests, ${scenarios} scenarios and the long simulations. Run them with: npm run test:long`)
if (leftOut.length > 0) {
  console.log(`  ${leftOut.length} that cannot run here, wholly or in part. ava counts them as passed.`)
  console.log(reasonLines(leftOut).join('\n'))
}
console.log(`${passed} passed, ${failed} failed, ${leftOut.length} left out, ${long} long tests not run`)
