import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { longParts } from './long-parts.mjs'
import { processorTimes } from './processor-time.mjs'
import { AVA, readAvaOutput, reasonLines, testEnvironment } from './run-ava.mjs'
import { compile, exitAfterErrors } from '../build/compile.mjs'
import { root, sources } from '../build/sources.mjs'
import { affectedPackages, isQuick, needsPrograms, ownerOf, processesFor, shardOf, TEST_FILES } from './test-files.mjs'
import { BUDGET_PROCESSOR_SECONDS } from './test-tiers.mjs'

const HELP = `Usage: npm test -- [PATH ...] [OPTIONS]

Builds, runs tests, and prints their processor time and what was left out.

  PATH           a .test.ts file, or a folder such as test/kms or packages/aws-kms
  --tier TIER    quick, rest or all (default: all with a PATH, else quick)
  --changed      only the packages that differ from the branch main or from TURBO_SCM_BASE, and their dependents
  --shard I/N    only share I of N, such as 1/3
  --match TITLE  only the tests with this title, in which * matches any text; may be repeated
  --no-build     use the programs and libraries of the last build

Exits with 1 if a test failed, and with 2 if the arguments are wrong.`

const OPTIONS = {
  tier: { type: 'string' },
  changed: { type: 'boolean' },
  shard: { type: 'string' },
  match: { type: 'string', multiple: true, default: [] },
  'no-build': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
}
const TIERS = { quick: isQuick, rest: (source) => !isQuick(source), all: () => true }
const EXPENSIVE_FILES_SHOWN = 10

const exit = (code, message) => {
  if (code === 0) console.log(message)
  else console.error(message)
  process.exit(code)
}

const readArguments = () => {
  try {
    const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true })
    // `npm test -w` runs this script in the folder of a package.
    const paths = positionals.length === 0 && process.cwd() !== root ? [relative(root, process.cwd())] : positionals
    return { tier: paths.length > 0 ? 'all' : 'quick', ...values, paths }
  } catch (error) {
    return exit(2, `${error.message.split('. ')[0]}. See: npm test -- --help`)
  }
}

/** A path starts at the package of `npm test -w`, at the folder where npm was started, or at the root. */
const filesAt = (path) => {
  for (const from of [process.cwd(), process.env.INIT_CWD ?? root, root]) {
    const name = relative(root, resolve(from, path))
    const files = TEST_FILES.filter((source) => source === name || source.startsWith(`${name}/`))
    if (files.length > 0) return files
  }
  return exit(2, `There is no .test.ts file at ${path}.`)
}

/** The files that the paths or `--changed` select, in all tiers. */
const candidatesFor = ({ paths, changed }) => {
  const named = paths.length > 0 ? [...new Set(paths.flatMap(filesAt))] : TEST_FILES
  if (!changed) return named
  const packages = affectedPackages()
  console.log(`Affected packages: ${packages.join(' ') || 'none'}`)
  return named.filter((source) => packages.includes(ownerOf(source)))
}

const processesOf = (candidates, { tier, shard = '1/1' }) => {
  if (!Object.hasOwn(TIERS, tier)) exit(2, `--tier takes quick, rest or all, not "${tier}".`)
  const [, index, count] = (/^([1-9]\d*)\/([1-9]\d*)$/.exec(shard) ?? []).map(Number)
  if (!(index <= count)) exit(2, `--shard takes a share such as 1/3, not "${shard}".`)
  return shardOf(processesFor(candidates.filter(TIERS[tier])), index, count)
}

const buildPrograms = () => {
  const { status } = spawnSync(process.execPath, ['scripts/build/build.mjs'], { cwd: root, stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

const runAva = async (bundles, titles) => {
  // ava writes into a pipe, and would print no colours.
  const colour = process.stdout.isTTY && process.stdout.hasColors() ? ['--color'] : []
  const args = [AVA, ...colour, ...bundles, ...titles.map((title) => `--match=${title}`)]
  const ava = spawn(process.execPath, args, {
    cwd: root,
    env: testEnvironment(),
    stdio: ['inherit', 'pipe', 'inherit'],
  })
  let output = ''
  ava.stdout.setEncoding('utf8').on('data', (text) => {
    output += text
    process.stdout.write(text)
  })
  const [status] = await once(ava, 'close')
  return { status: status ?? 1, ...readAvaOutput(output) }
}

const printTimes = (hasBudget) => {
  const { totalSeconds, files } = processorTimes()
  if (totalSeconds === 0) return console.log('\nProcessor time is measured only on Linux.')
  const seconds = Math.round(totalSeconds)
  const verdict = seconds > BUDGET_PROCESSOR_SECONDS ? 'OVER' : 'within'
  const budget = hasBudget ? `, ${verdict} the budget of ${BUDGET_PROCESSOR_SECONDS} s` : ''
  console.log(`\nProcessor time, with the build: ${seconds} s${budget}. The most expensive files:`)
  for (const [source, cost] of files.slice(0, EXPENSIVE_FILES_SHOWN)) {
    console.log(`${cost.toFixed(1).padStart(8)} s  ${source}`)
  }
}

const printLeftOut = (otherFileCount, leftOut) => {
  console.log('\nLeft out:')
  if (otherFileCount > 0) console.log(`  ${otherFileCount} other test files. Run all files with: npm run test:all`)
  console.log(`  ${longParts().length} long test files, scenarios and simulations. Run them with: npm run test:long`)
  if (leftOut.length === 0) return
  console.log(`  ${leftOut.length} tests that cannot run here, wholly or in part. ava counts them as passed.`)
  console.log(reasonLines(leftOut).join('\n'))
}

const options = readArguments()
if (options.help) exit(0, HELP)
const processes = processesOf(candidatesFor(options), options)
const files = processes.flatMap(({ members }) => members)
if (files.length === 0) exit(0, 'No test file is selected.')

if (!existsSync(resolve(root, AVA))) exit(1, 'The test runner is not installed. Type: npm ci')
if (!options['no-build'] && files.some(needsPrograms)) buildPrograms()
await compile(sources()).catch(exitAfterErrors)
const { bundleTests } = await import('./bundle-tests.mjs')
const { status, passed, failed, leftOut } = await runAva(
  await bundleTests(processes).catch(exitAfterErrors),
  options.match,
)

printTimes(options.tier === 'quick' && files.length === TEST_FILES.filter(isQuick).length)
printLeftOut(TEST_FILES.length - files.length, leftOut)
// .ci/run reads this line.
console.log(`${passed} passed, ${failed} failed, ${leftOut.length} left out`)
process.exitCode = status
