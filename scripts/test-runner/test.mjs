// @ts-check
/** @import { Figure, Job, Result } from './types.d.ts' */
import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/sources.mjs'
import { OUTPUT, recordSeconds } from './long-parts.mjs'
import { ALL_FILES, exit, readOptions } from './options.mjs'
import { earlierPassOf, storedFor, storeResult } from './results.mjs'
import { AVA, runJob } from './run-job.mjs'
import { SEED, SEED_MAX } from './seed.mjs'
import { CAN_SUPERVISE, supervise } from './supervise.mjs'
import { jobsFor } from './test-files.mjs'
import { RUN_LAST, RUNS_ALONE } from './test-tiers.mjs'

/** The test runner: builds, runs the selected files of all tiers in one queue, and prints a summary. */

const EXPENSIVE_FILES_SHOWN = 10

/** @type {(results: Result[], figure: Figure) => number} */
const sum = (results, figure) => results.reduce((total, result) => total + result[figure], 0)

/** @param {number} seconds */
const clock = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`

const options = readOptions()

/** A run of long parts draws a new seed. A resumed one keeps its seed, because another could hide the failure. */
const chooseSeed = () => {
  if (options.ci || process.env.HSMLAB_SEED || options.files.some(({ tier }) => tier !== 'long')) return SEED
  const stored = options.resume ? options.files.map(storedFor).filter(({ seed }) => seed !== undefined) : []
  return (stored.find(({ result }) => result?.failed !== 0) ?? stored[0])?.seed ?? randomInt(SEED_MAX)
}

const settings = { ...options, seed: chooseSeed(), isVerbose: false }
const earlier = options.resume ? options.files.flatMap((file) => earlierPassOf(file, settings) ?? []) : []
const files = options.files.filter((file) => !earlier.some(({ id }) => id === file.id))
const jobs = jobsFor(files)
const results = /** @type {Result[]} */ ([])
let [buildSeconds, finishedCount] = [0, 0]

const build = async () => {
  const { isGood } = await supervise([process.execPath, 'scripts/build/build.mjs'], {
    onLine: (line) => console.error(line),
    onTime: (_, processorSeconds) => (buildSeconds += processorSeconds),
  })
  if (!isGood) exit(1, 'The build failed, so no test has run.')
}

/** @param {Job[]} queue */
const drain = async (queue) => {
  for (let job; (job = queue.shift());) {
    const { verdict, report, results: own } = await runJob(job, { ...settings, isVerbose: jobs.length === 1 })
    job.files.forEach((file, index) => storeResult(file, settings, own[index]))
    results.push(...own)
    const progress = `${++finishedCount}/${jobs.length}`.padStart(7)
    console.log(`${progress}  ${verdict.padEnd(8)} ${clock(sum(own, 'seconds')).padStart(6)}  ${job.name}${report}`)
  }
}

/**
 * Two Docker daemons starve each other, so the first worker runs all parts that need one. The second begins with the scenarios, which mostly
 * wait while the other workers compute.
 */
const runQueue = async () => {
  /** @param {string} [group] */
  const jobsOf = (group) =>
    jobs.filter(({ name, files: [file] }) => ![RUNS_ALONE, ...RUN_LAST].includes(name) && file.group === group)
  const [docker, scenarios, others] = [jobsOf('docker'), jobsOf('scenario'), jobsOf()]
  const workers = Array.from({ length: options.jobs }, async (_, index) => {
    for (const queue of [[docker, scenarios][index] ?? [], others, scenarios]) await drain(queue)
  })
  await Promise.all(workers)
  const last = jobs.filter(({ name }) => RUN_LAST.includes(name))
  await Promise.all(workers.map(() => drain(last)))
  await drain(jobs.filter(({ name }) => name === RUNS_ALONE))
}

const printTimes = () => {
  if (!CAN_SUPERVISE) return console.log('\nProcessor time is measured only on Linux, with bash.')
  const { user, system } = process.cpuUsage()
  const total = Math.round(buildSeconds + sum(results, 'processorSeconds') + (user + system) / 1e6)
  console.log(`\nTime: ${clock(process.uptime())}. Processor time, with the build: ${total} s.`)
  const expensive = results.toSorted((a, b) => b.processorSeconds - a.processorSeconds).slice(0, EXPENSIVE_FILES_SHOWN)
  for (const { id, processorSeconds } of expensive) console.log(`${processorSeconds.toFixed(1).padStart(8)} s  ${id}`)
}

/** @param {string[]} reasons */
const printLeftOut = (reasons) => {
  const others = ALL_FILES.filter((file) => !options.files.some(({ id, cases }) => id === file.id && !cases))
  const long = others.filter(({ tier }) => tier === 'long')
  const related = long.filter((part) => options.named.includes(part)).map(({ id }) => id)
  const rows = /** @type {[{ length: number }, string][]} */ ([
    [earlier, 'files that passed earlier, and whose package or subject is unchanged'],
    [
      earlier.filter(({ isOutdated }) => isOutdated),
      'of these passed before a change elsewhere, which may affect them',
    ],
    [others.filter(({ tier }) => tier !== 'long'), 'other test files. Run all with: npm run test:all'],
    [long, 'long parts, wholly or in part. Run all with: npm run test:long'],
    [related, `of these belong to the named folders: npm run test:long -- ${related.join(' ')}`],
    ...[...new Set(reasons)].map((reason) => [reasons.filter((each) => each === reason), `× ${reason}`]),
  ])
  console.log('\nLeft out:')
  for (const [{ length }, text] of rows) if (length > 0) console.log(`${String(length).padStart(6)} ${text}`)
}

if (options.list) exit(0, files.map(({ id }) => id).join('\n'))
if (!existsSync(join(root, AVA))) exit(1, 'The test runner is not installed. Type: npm ci')
if (!CAN_SUPERVISE && files.some(({ tier }) => tier === 'long')) exit(2, 'The long tests need Linux and bash.')
console.log(`Files to run: ${files.length}, with HSMLAB_SEED=${settings.seed}. Their output is in ${OUTPUT}/.`)
for (const file of files) storeResult(file, settings)
const needsPrograms = files.some(({ tier, source }) => tier === 'long' || /^test\/|\.int\.test/.test(source))
if (needsPrograms && !options['no-build']) await build()
process.on('SIGINT', () => exit(130, '\nInterrupted. Continue with --resume.'))
await runQueue()

const [failures, reasons] = [results.filter(({ failed }) => failed > 0), results.flatMap(({ leftOut }) => leftOut)]
if (options.record) recordSeconds(results.filter(({ failed, leftOut }) => failed + leftOut.length === 0))
printTimes()
for (const finding of [...earlier, ...results].flatMap(({ findings }) => findings)) console.log(`- ${finding}`)
printLeftOut(reasons)
if (failures.length > 0) {
  const names = [...(options.ci ? ['--ci'] : []), ...failures.map(({ id }) => id)]
  console.log(`\nRun the failed files again: HSMLAB_SEED=${settings.seed} npm test -- ${names.join(' ')}`)
  console.log('To include the files that your fix changes, add --resume to the first command instead.')
}
// .ci/run reads this line.
console.log(`${sum(results, 'passed')} passed, ${sum(results, 'failed')} failed, ${reasons.length} left out`)
if (failures.length > 0) process.exitCode = 1
else if (sum([...earlier, ...results], 'passed') + reasons.length === 0) exit(1, 'No test has run. Check --match.')
