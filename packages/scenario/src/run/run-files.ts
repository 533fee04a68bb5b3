import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { junitXml } from '../report/junit.ts'
import { reportPage } from '../report/page.ts'
import type { Report } from '../report/report.ts'
import { openScenario, warningsText } from './open-scenario.ts'
import { type RunIo, runOpened, type ScenarioOptions } from './run-opened.ts'
import { withSetup } from './with-setup.ts'
import { writeReport } from './write-report.ts'

/** The result of one scenario file. */
export type ScenarioResult = Readonly<{
  file: string
  html?: string
  json?: string
  report?: Report
  problem?: Problem
}>

const keep = async (report: Report, options: ScenarioOptions): AsyncResult<Pick<ScenarioResult, 'html' | 'json'>> => {
  const inFolder = (ending: string): string => join(options.reportFolder, `${report.scenario.name}.${ending}`)
  const { html = inFolder('html'), jsonReport: json = inFolder('json') } = options
  const page = await writeReport(html, reportPage(report))
  const written = E.isLeft(page) ? page : await writeReport(json, `${JSON.stringify(report, undefined, 2)}\n`)
  return E.isLeft(written) ? written : E.right({ html, json })
}

/** Returns a name that no earlier scenario of the run has, and adds it to `taken`. Some file systems ignore case. */
const unusedName = (name: string, taken: Set<string>): string => {
  let unused = name
  for (let number = 2; taken.has(unused.toLowerCase()); number += 1) unused = `${name}-${number}`
  taken.add(unused.toLowerCase())
  return unused
}

const runOne = async (
  word: string,
  taken: Set<string>,
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<ScenarioResult> => {
  const opened = await openScenario(word)
  if (E.isLeft(opened)) return E.right({ file: word, problem: opened.left })
  const { scenario } = opened.right
  const name = unusedName(scenario.name, taken)
  if (name !== scenario.name)
    io.log(`warning: an earlier scenario is also named ${scenario.name}, so ${word} is reported as ${name}`)
  const warnings = await warningsText(opened.right)
  if (warnings !== undefined) io.log(warnings.replaceAll(/^/gm, 'warning: '))
  const result = await runOpened({ ...opened.right, scenario: { ...scenario, name } }, options, io, signal)
  if (E.isLeft(result)) return E.right({ file: word, problem: result.left })
  const kept = await keep(result.right, options)
  return E.isLeft(kept) ? kept : E.right({ file: word, report: result.right, ...kept.right })
}

/**
 * Runs scenarios one after the other, and writes their reports. After `signal`, the faults are healed and no further scenario starts. Left:
 * the setup of the user's program has failed, or a report cannot be written.
 */
export const runScenarioFiles = (
  files: ReadonlyArray<string>,
  asked: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<ReadonlyArray<ScenarioResult>> =>
  withSetup(asked, io, signal, async (options): AsyncResult<ReadonlyArray<ScenarioResult>> => {
    const all: ScenarioResult[] = []
    const taken = new Set<string>()
    for (const file of files) {
      if (signal.aborted) break
      const result = await runOne(file, taken, options, io, signal)
      if (E.isLeft(result)) return result
      all.push(result.right)
    }
    if (options.junit === undefined) return E.right(all)
    return E.map(() => all)(await writeReport(options.junit, junitXml(all, options.requireHit)))
  })
