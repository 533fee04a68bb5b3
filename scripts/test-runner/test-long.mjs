import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { isNamed, longParts, OUTPUT } from './long-parts.mjs'
import { readAvaOutput, reasonLines, testEnvironment } from './run-ava.mjs'
import { root } from '../build/sources.mjs'

const HELP = `Usage: npm run test:long -- [NAME ...] [--except NAME] [--jobs N]

Runs the tests that take too long for every change; without a NAME, all of them. A part is a .long.ts file, a scenario of
chaos/, the batch of simulations, or the search for planted bugs. Its output is written to ${OUTPUT}/SUBJECT/NAME.log.

  NAME           a part (terraform-s3, or terraform/terraform-s3), or all parts of a subject (terraform/)
  --except NAME  do not run this one; may be repeated
  --jobs N       run N parts at a time (default 1); only one of them uses docker

  HSMLAB_LONG_SECONDS  how long histories are simulated (default 1800)
  HSMLAB_BUG_FINDS     how often each planted bug is found (default 16)
  HSMLAB_POWER_CUTS    how often the power is cut (default 25)
  HSMLAB_KEYS          how many keys the largest cluster holds (default 16666)
  HSMLAB_DAMAGE_SEED   chooses the places at which logs are damaged (default 1)
  HSMLAB_VECTORS       the folder of Wycheproof's vectors (docs/internals/vectors.md)

Exits with 1 if a part failed, and with 2 if the arguments are wrong.`

const partList = () => {
  const ids = longParts(1).map(({ id }) => id)
  const namesIn = (subject) => ids.filter((id) => dirname(id) === subject).map((id) => basename(id))
  const subjects = [...new Set(ids.map((id) => dirname(id)))].sort((a, b) => a.localeCompare(b))
  return `Parts:\n${subjects.map((subject) => `  ${`${subject}/`.padEnd(15)} ${namesIn(subject).join(' ')}`).join('\n')}`
}

const refuse = (message) => {
  console.error(`test:long: ${message}`)
  process.exit(2)
}

const readArguments = () => {
  const options = {
    except: { type: 'string', multiple: true, default: [] },
    jobs: { type: 'string', default: '1' },
    help: { type: 'boolean', short: 'h' },
  }
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true })
    return { ...values, names: positionals }
  } catch (error) {
    return refuse(`${error.message.split('. ')[0]}. See: npm run test:long -- --help`)
  }
}

const chooseParts = ({ names, except, jobs }) => {
  const all = longParts(Number(jobs))
  const unknown = [...names, ...except].find((name) => !all.some((part) => isNamed(part, name)))
  if (unknown !== undefined) refuse(`there is no part "${unknown}".\n${partList()}`)
  const isIn = (list, part) => list.some((name) => isNamed(part, name))
  const chosen = all.filter((part) => (names.length === 0 || isIn(names, part)) && !isIn(except, part))
  return chosen.length > 0 ? chosen : refuse('--except leaves no part to run.')
}

const clock = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`

/** The output of a failed part may be unparsable. Its log has the details. */
const findingsOf = (part, stdout) => {
  try {
    return part.findings?.(stdout) ?? []
  } catch {
    return []
  }
}

/** A part that is not an ava file counts as one test. */
const countsOf = (part, stdout, isGood) => {
  if (!part.isAva) return { passed: Number(isGood), failed: Number(!isGood), leftOut: [] }
  const counts = readAvaOutput(stdout)
  return { ...counts, failed: Math.max(counts.failed, Number(!isGood)) }
}

const runPart = async (part) => {
  const log = join(OUTPUT, `${part.id}.log`)
  const [logPath, findingsPath] = [join(root, log), join(root, `${log}.findings`)]
  mkdirSync(dirname(logPath), { recursive: true })
  writeFileSync(logPath, `$ node ${part.args.join(' ')}\n`)
  writeFileSync(findingsPath, '')
  // With CI=true a missing tool fails its test.
  const env = { ...testEnvironment(), HSMLAB_FINDINGS: findingsPath, CI: 'true' }
  const start = performance.now()
  const child = spawn(process.execPath, part.args, { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let stdout = ''
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text))
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => appendFileSync(logPath, chunk))
  const [status] = await once(child, 'close')

  const counts = countsOf(part, stdout, status === 0)
  const findings = [...readFileSync(findingsPath, 'utf8').split('\n').filter(Boolean), ...findingsOf(part, stdout)]
  rmSync(findingsPath)
  const verdict = counts.failed > 0 ? 'FAILED' : counts.passed > 0 ? 'passed' : 'left out'
  console.log(`${verdict.padEnd(8)} ${clock((performance.now() - start) / 1000).padStart(6)}  ${part.id}`)
  return { ...counts, id: part.id, log, findings }
}

/** Two Docker daemons with their containers starve each other, so parts that need Docker run one at a time. */
const runAll = async (parts, jobs) => {
  const waiting = [...parts]
  const results = []
  let isDockerInUse = false
  const job = async () => {
    for (;;) {
      const index = waiting.findIndex(({ usesDocker }) => !(usesDocker && isDockerInUse))
      // All remaining parts need Docker, and the job that is using Docker will run them.
      if (index === -1) return
      const [part] = waiting.splice(index, 1)
      if (part.usesDocker) isDockerInUse = true
      results.push(await runPart(part))
      if (part.usesDocker) isDockerInUse = false
    }
  }
  await Promise.all(Array.from({ length: Math.min(jobs, parts.length) }, job))
  return results
}

const TAIL_LINES = 60

const printSummary = (results) => {
  const failures = results.filter(({ failed }) => failed > 0)
  for (const { log } of failures) {
    const lines = readFileSync(join(root, log), 'utf8').trimEnd().split('\n')
    console.log(`\n== The end of ${log}\n${lines.slice(-TAIL_LINES).join('\n')}`)
  }
  console.log(`\n== ${results.length} ${results.length === 1 ? 'part' : 'parts'} in ${clock(process.uptime())}`)
  for (const finding of results.flatMap(({ findings }) => findings)) console.log(`- ${finding}`)
  const leftOut = results.flatMap((result) => result.leftOut)
  if (leftOut.length > 0) console.log(['Left out:', ...reasonLines(leftOut)].join('\n'))
  if (failures.length > 0) console.log(`Run again: npm run test:long -- ${failures.map(({ id }) => id).join(' ')}`)
  const sum = (member) => results.reduce((total, result) => total + result[member], 0)
  console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${leftOut.length} left out`)
}

const asked = readArguments()
if (asked.help) console.log(`${HELP}\n\n${partList()}`)
else {
  if (!/^[1-9]\d*$/.test(asked.jobs)) refuse(`--jobs takes a whole number above 0, not "${asked.jobs}".`)
  const parts = chooseParts(asked)
  console.log(`Parts to run: ${parts.length}. Their output is in ${OUTPUT}/.`)
  const results = await runAll(parts, Number(asked.jobs))
  printSummary(results)
  process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0
}
