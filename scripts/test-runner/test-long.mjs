import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { isInCi, isNamed, longParts, OUTPUT, recordSeconds } from './long-parts.mjs'
import { reasonLines } from './run-ava.mjs'
import { earlierPassOf, forgetResult, runPart } from './run-part.mjs'
import { SEED, SEED_MAX } from './seed.mjs'
import { root } from '../build/sources.mjs'

const HELP = `Usage: npm run test:long -- [NAME ...] [OPTIONS]

Runs the tests that each need minutes or a process of their own; without a NAME, all of them. A part is a .long.ts file, a scenario of
chaos/, the batch of simulations, or the search for planted bugs. Its output is written to ${OUTPUT}/SUBJECT/NAME.log.

  NAME                a part (terraform-s3, or terraform/terraform-s3), or all parts of a subject (terraform/)
  --except NAME       do not run this one; may be repeated
  --ci                only the parts that CI runs for every change, with the fixed seed
  --resume            do not repeat the parts that passed in their last run
  --jobs N            run N parts at a time (default 3); only one of them uses docker
  --timeout-factor N  stop a part after N times its usual time (default 3)
  --record            store the times of the passed parts as their usual times

  HSMLAB_SEED          the seed of generated tests (default: a new one)
  HSMLAB_LONG_SECONDS  how long histories are simulated (default 1800)
  HSMLAB_BUG_FINDS     how often each planted bug is found (default 2)
  HSMLAB_POWER_CUTS    how often the power is cut (default 25)
  HSMLAB_KEYS          how many keys the largest cluster holds (default 16666)
  HSMLAB_VECTORS       the folder of Wycheproof's vectors (docs/internals/vectors.md)

Exits with 1 if a part failed, and with 2 if the arguments are wrong.`

/** `npm run docs:pictures` runs this part by name. It takes screenshots, and is no test. */
const PICTURES = 'console/pictures'

const partList = () => {
  const ids = longParts()
    .map(({ id }) => id)
    .sort((a, b) => a.localeCompare(b))
  const namesIn = (subject) => ids.filter((id) => dirname(id) === subject).map((id) => basename(id))
  const subjects = [...new Set(ids.map((id) => dirname(id)))]
  return `Parts:\n${subjects.map((subject) => `  ${`${subject}/`.padEnd(15)} ${namesIn(subject).join(' ')}`).join('\n')}`
}

const refuse = (message) => {
  console.error(`test:long: ${message}`)
  process.exit(2)
}

const readArguments = () => {
  const options = {
    except: { type: 'string', multiple: true, default: [] },
    jobs: { type: 'string', default: '3' },
    'timeout-factor': { type: 'string', default: '3' },
    ci: { type: 'boolean' },
    resume: { type: 'boolean' },
    record: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  }
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true })
    return { ...values, names: positionals }
  } catch (error) {
    return refuse(`${error.message.split('. ')[0]}. See: npm run test:long -- --help`)
  }
}

const settingsOf = ({ ci, jobs, 'timeout-factor': factor }) => {
  if (!/^[1-9]\d*$/.test(jobs)) refuse(`--jobs takes a whole number above 0, not "${jobs}".`)
  if (!(Number(factor) > 0)) refuse(`--timeout-factor takes a number above 0, not "${factor}".`)
  const seed = ci || process.env.HSMLAB_SEED ? SEED : randomInt(SEED_MAX)
  return { jobs: Number(jobs), timeoutFactor: Number(factor), seed }
}

const chooseParts = (all, { names, except, ci }) => {
  const unknown = [...names, ...except].find((name) => !all.some((part) => isNamed(part, name)))
  if (unknown !== undefined) refuse(`there is no part "${unknown}".\n${partList()}`)
  const isIn = (list, part) => list.some((name) => isNamed(part, name))
  const isSelected = (part) => (names.length === 0 ? part.id !== PICTURES : isIn(names, part))
  const chosen = all.filter((part) => isSelected(part) && (!ci || isInCi(part)) && !isIn(except, part))
  return chosen.length > 0 ? chosen : refuse('the options leave no part to run.')
}

const clock = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`

/** This part keeps all cores busy on purpose, so other parts would exceed their time beside it. */
const runsAlone = ({ id }) => id === 'compose/busy-machine'

const runAll = async (parts, settings) => {
  const results = []
  const run = async (part) => {
    const result = await runPart(part, settings)
    results.push(result)
    const progress = `${results.length}/${parts.length}`.padStart(7)
    console.log(`${progress}  ${result.verdict.padEnd(8)} ${clock(result.seconds).padStart(6)}  ${part.id}`)
  }
  const shared = parts.filter((part) => !runsAlone(part))
  const waiting = shared.filter(({ usesDocker }) => !usesDocker)
  const job = async (_, index) => {
    // Two Docker daemons with their containers starve each other, so the first job runs all parts that need one.
    if (index === 0) for (const part of shared.filter(({ usesDocker }) => usesDocker)) await run(part)
    while (waiting.length > 0) await run(waiting.shift())
  }
  await Promise.all(Array.from({ length: Math.min(settings.jobs, parts.length) }, job))
  for (const part of parts.filter(runsAlone)) await run(part)
  return results
}

const TAIL_LINES = 60

const printSummary = (results, seed) => {
  const failures = results.filter(({ failed }) => failed > 0)
  for (const { log } of failures) {
    const lines = readFileSync(join(root, log), 'utf8').trimEnd().split('\n')
    console.log(`\n== The end of ${log}\n${lines.slice(-TAIL_LINES).join('\n')}`)
  }
  console.log(`\n== ${results.length} ${results.length === 1 ? 'part' : 'parts'} in ${clock(process.uptime())}`)
  for (const finding of results.flatMap(({ findings }) => findings)) console.log(`- ${finding}`)
  const leftOut = results.flatMap((result) => result.leftOut)
  if (leftOut.length > 0) console.log(['Left out:', ...reasonLines(leftOut)].join('\n'))
  const outdated = results.filter(({ isOutdated }) => isOutdated).length
  if (outdated > 0) console.log(`Parts that passed before the sources last changed, and were not repeated: ${outdated}`)
  if (failures.length > 0)
    console.log(`Run again: HSMLAB_SEED=${seed} npm run test:long -- ${failures.map(({ id }) => id).join(' ')}`)
  const sum = (member) => results.reduce((total, result) => total + result[member], 0)
  console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${leftOut.length} left out`)
}

const options = readArguments()
if (options.help) console.log(`${HELP}\n\n${partList()}`)
else {
  if (process.platform !== 'linux') refuse('the long tests need Linux.')
  const settings = settingsOf(options)
  const chosen = chooseParts(longParts(settings), options)
  const earlier = options.resume ? chosen.flatMap((part) => earlierPassOf(part) ?? []) : []
  const parts = chosen.filter((part) => !earlier.some(({ id }) => id === part.id))
  parts.forEach(forgetResult)
  if (options.resume) console.log(`Parts that passed earlier: ${earlier.length}.`)
  console.log(`Parts to run: ${parts.length}, with HSMLAB_SEED=${settings.seed}. Their output is in ${OUTPUT}/.`)
  const results = [...earlier, ...(await runAll(parts, settings))]
  if (options.record)
    recordSeconds(results.filter(({ verdict, leftOut }) => verdict === 'passed' && leftOut.length === 0))
  printSummary(results, settings.seed)
  process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0
}
