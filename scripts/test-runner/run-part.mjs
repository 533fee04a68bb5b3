import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { OUTPUT } from './long-parts.mjs'
import { readAvaOutput, testEnvironment } from './run-ava.mjs'
import { supervise } from './supervise.mjs'
import { root, sources, stateOf } from '../build/sources.mjs'

/** Runs one part of the long tests, and stores its result beside its log for `--resume`. */

/** These parts give clients the addresses of simulated HSMs, so they run in a network namespace without a route. */
const OFFLINE = ['hints/hints', 'aws-api/backups']

const resultPathOf = ({ id }) => join(root, OUTPUT, `${id}.result`)

export const forgetResult = (part) => rmSync(resultPathOf(part), { force: true })

const SOURCE_STATE = stateOf(sources())

/** The stored result, if the part has passed and left nothing out. `isOutdated` means that a source file has changed since then. */
export const earlierPassOf = (part) => {
  if (!existsSync(resultPathOf(part))) return undefined
  const result = JSON.parse(readFileSync(resultPathOf(part), 'utf8'))
  const isComplete = result.verdict === 'passed' && result.leftOut.length === 0
  return isComplete ? { ...result, isOutdated: result.sourceState !== SOURCE_STATE } : undefined
}

/** A part that is not an ava file counts as one test. */
const countsOf = (part, stdout, isGood) => {
  if (!part.isAva) return { passed: Number(isGood), failed: Number(!isGood), leftOut: [] }
  const counts = readAvaOutput(stdout)
  return { ...counts, failed: Math.max(counts.failed, Number(!isGood)) }
}

/** The output of a failed part may be unparsable. Its log has the details. */
const findingsOf = (part, stdout) => {
  try {
    return part.findings?.(stdout) ?? []
  } catch {
    return []
  }
}

export const runPart = async (part, { seed, timeoutFactor }) => {
  const log = join(OUTPUT, `${part.id}.log`)
  const [logPath, findingsPath] = [join(root, log), join(root, `${log}.findings`)]
  const write = (text) => appendFileSync(logPath, text)
  mkdirSync(dirname(logPath), { recursive: true })
  writeFileSync(logPath, `$ HSMLAB_SEED=${seed} node ${part.args.join(' ')}\n`)
  writeFileSync(findingsPath, '')
  // With CI=true a missing tool fails its test.
  const env = { ...testEnvironment(), HSMLAB_SEED: String(seed), HSMLAB_FINDINGS: findingsPath, CI: 'true' }
  const secondsMax = part.usualSeconds * timeoutFactor
  const isOffline = OFFLINE.includes(part.id)
  const start = performance.now()
  const { isGood, isLate, stdout } = await supervise(part.args, { cwd: root, env, secondsMax, log: write, isOffline })
  const seconds = (performance.now() - start) / 1000
  if (isLate) {
    write(`The part was stopped after ${timeoutFactor} times its usual ${part.usualSeconds} s. `)
    write('On a slow machine, or with larger sizes, raise --timeout-factor.\n')
  }

  const counts = countsOf(part, stdout, isGood)
  const findings = [...readFileSync(findingsPath, 'utf8').split('\n').filter(Boolean), ...findingsOf(part, stdout)]
  rmSync(findingsPath)
  const verdict = isLate ? 'TIMEOUT' : counts.failed > 0 ? 'FAILED' : counts.passed > 0 ? 'passed' : 'left out'
  const result = { ...counts, id: part.id, verdict, seconds, log, findings, sourceState: SOURCE_STATE }
  writeFileSync(`${resultPathOf(part)}.new`, JSON.stringify(result))
  renameSync(`${resultPathOf(part)}.new`, resultPathOf(part))
  return result
}
