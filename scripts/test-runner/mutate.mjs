import { mkdtempDisposableSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { ownerOf, root, sourcesIn } from '../build/sources.mjs'
import { mutantsOf, withSwitches } from './mutants.mjs'
import { exit } from './options.mjs'
import { AVA, ENVIRONMENT, PACK } from './run-job.mjs'
import { supervise } from './supervise.mjs'
import { TEST_FILES } from './test-files.mjs'

const HELP = `Usage: npm run mutate -- [--seed N] [--count N] FOLDER_OR_FILE...

Plants --count bugs (default 20), one at a time, and runs the tests of their package in "npm test" that reach them.
No source is changed on disk, so the programs that a test starts have no bug.

  caught, hung  a test failed, or did not end
  SURVIVED      tests ran the line, and passed
  UNREACHED     no test ran the line`

const parse = () => {
  const [seed, count] = ['1', '20'].map((text) => ({ type: 'string', default: text }))
  try {
    return parseArgs({ options: { seed, count, help: { type: 'boolean' } }, allowPositionals: true })
  } catch (error) {
    return exit(2, `${error.message.split('. ')[0]}. See: npm run mutate -- --help`)
  }
}

const { values, positionals } = parse()
if (values.help || positionals.length === 0) exit(values.help ? 0 : 2, HELP)
const count = String(values.count)
if (!/^[1-9]\d*$/.test(count)) exit(2, `--count takes a whole number above 0, not "${count}".`)

const filesOf = (name) => {
  const path = relative(root, name)
  const entry = statSync(path, { throwIfNoEntry: false }) ?? exit(2, `There is no file or folder "${name}".`)
  const files = (entry.isDirectory() ? sourcesIn(path) : [path]).filter((each) => /\/src\/.*\.ts$/.test(each))
  return files.length > 0 ? files : exit(2, `"${name}" has no TypeScript source below the src folder of a package.`)
}

const files = [...new Set(positionals.flatMap(filesOf))]
const candidates = files.flatMap((file) => mutantsOf(file, values.seed)).toSorted((a, b) => (a.rank < b.rank ? -1 : 1))
if (candidates.length === 0) exit(2, 'These sources have no condition in which to plant a bug.')
const mutants = candidates.slice(0, Number(count)).map((mutant, id) => ({ ...mutant, id, tests: new Set() }))
console.error(`Drew ${mutants.length} of ${candidates.length} bugs in ${files.length} files.`)

const folder = mkdtempDisposableSync(join(tmpdir(), 'hsmlab-mutants-'))
process.on('exit', () => folder.remove()).on('SIGINT', () => exit(130, 'Interrupted.'))
const HSMLAB_MUTANTS = join(folder.path, 'sources.json')
const switched = [...Map.groupBy(mutants, ({ file }) => file)].map(([file, own]) => [
  pathToFileURL(file),
  withSwitches(file, own),
])
writeFileSync(HSMLAB_MUTANTS, JSON.stringify(Object.fromEntries(switched)))

/** Runs test files up to the first failure, with the bug `id` or with none. */
const run = (tests, id, secondsMax, onLine) => {
  const preload = `--node-arguments=--import=${import.meta.resolve('./load-mutants.mjs')}`
  const env = { ...ENVIRONMENT, HSMLAB_MUTANTS, HSMLAB_MUTANT: id }
  return supervise([process.execPath, AVA, '--fail-fast', preload, PACK, '--', ...tests], {
    env,
    secondsMax,
    onLine,
    onTime: () => {},
  })
}

/** Notes which files reach each bug, and returns the time limit. A bug that is reached during the imports concerns every file. */
const runUnchanged = async (owner) => {
  const tests = TEST_FILES.filter(({ source, tier }) => tier === 'quick' && ownerOf(source) === owner).map(
    ({ id }) => id,
  )
  if (tests.length === 0) exit(2, `${owner} has no tests in "npm test".`)
  const [starts, output, startSeconds] = [[], [], process.uptime()]
  const { isGood } = await run(tests, undefined, Infinity, (line) => {
    const [, source, id] = /^== (.+)|^reached (\d+)$/.exec(line) ?? []
    if (source) starts.push(source)
    else if (id) for (const each of starts.length > tests.length ? starts.slice(-1) : tests) mutants[id].tests.add(each)
    else if (!/^ {2}[✔√]/.test(line)) output.push(line)
  })
  if (!isGood) exit(1, `${output.join('\n')}\nThe tests of ${owner} fail without a planted bug.`)
  return 15 + 2 * (process.uptime() - startSeconds)
}

let caught = 0
for (const [owner, own] of Map.groupBy(mutants, ({ file }) => ownerOf(file))) {
  const secondsMax = await runUnchanged(owner)
  for (const { id, tests, title } of own) {
    const { isGood, isLate } = tests.size > 0 ? await run(tests, id, secondsMax, () => {}) : { isGood: true }
    const verdict = isLate ? 'hung' : !isGood ? 'caught' : tests.size > 0 ? 'SURVIVED' : 'UNREACHED'
    if (!isGood) caught += 1
    console.log(`${verdict.padEnd(9)}  ${title}`)
  }
}
console.log(`caught ${caught} of ${mutants.length}`)
