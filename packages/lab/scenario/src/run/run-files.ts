import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { canStart, type Output } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { hasRandomStep } from '../file/expand-random.ts'
import { junitXml } from '../report/junit.ts'
import { reportPage } from '../report/page.ts'
import type { Report } from '../report/report.ts'
import { openScenario, type ScenarioFile, warningsText } from './open-scenario.ts'
import { unusedName } from './remove-reports.ts'
import { type RunIo, runOpened, type ScenarioOptions } from './run-opened.ts'
import { runsOf } from './runs-of.ts'
import { withSetup } from './with-setup.ts'
import { junitOutputs, prepareReports, writeReport } from './write-report.ts'

/** The result of one scenario file. */
export type ScenarioResult = Readonly<{
  file: string
  html?: string
  json?: string
  /** The file with the faults that random steps have chosen. */
  expanded?: string
  report?: Report
  problem?: Problem
}>

const pathsOf = (name: string, options: ScenarioOptions): Readonly<Record<'html' | 'json' | 'expanded', string>> => {
  const inFolder = (ending: string): string => join(options.reportFolder, `${name}.${ending}`)
  const { html = inFolder('html'), jsonReport: json = inFolder('json') } = options
  return { html, json, expanded: join(dirname(html), `${name}.expanded.yaml`) }
}

/** Every file that the runs of these scenarios write. */
const outputsOf = (files: ReadonlyArray<ScenarioFile>, options: ScenarioOptions): ReadonlyArray<Output> => {
  const taken = new Set<string>()
  const ofRuns = runsOf(files, options).flatMap(({ opened: { scenario } }): ReadonlyArray<Output> => {
    const { html, json, expanded } = pathsOf(unusedName(scenario.name, taken), options)
    return [
      [html, 'scenario-page'],
      [json, 'scenario-json'],
      ...(hasRandomStep(scenario) ? [[expanded, 'expanded-scenario'] as const] : []),
    ]
  })
  return [...ofRuns, ...junitOutputs(options.junit)]
}

const keep = async (
  report: Report,
  options: ScenarioOptions,
): AsyncResult<Pick<ScenarioResult, 'html' | 'json' | 'expanded'>> => {
  const { html, json, expanded } = pathsOf(report.scenario.name, options)
  const page = await writeReport([html, 'scenario-page'], reportPage(report))
  const written = E.isLeft(page)
    ? page
    : await writeReport([json, 'scenario-json'], `${JSON.stringify(report, undefined, 2)}\n`)
  if (E.isLeft(written)) return written
  if (report.scenario.expanded === undefined) return E.right({ html, json })
  return E.map(() => ({ html, json, expanded }))(
    await writeReport([expanded, 'expanded-scenario'], report.scenario.expanded),
  )
}

const runOne = async (
  opened: ScenarioFile,
  taken: Set<string>,
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<ScenarioResult> => {
  const { scenario, word } = opened
  const name = unusedName(scenario.name, taken)
  if (name !== scenario.name)
    io.log(`warning: an earlier scenario is also named ${scenario.name}, so ${word} is reported as ${name}`)
  const warnings = await warningsText(opened)
  if (warnings !== undefined) io.log(warnings.replaceAll(/^/gm, 'warning: '))
  const result = await runOpened(
    { ...opened, scenario: { ...scenario, name } },
    { ...options, keepsLogs: true },
    io,
    signal,
  )
  if (E.isLeft(result)) return E.right({ file: word, problem: result.left })
  const kept = await keep(result.right, options)
  return E.isLeft(kept) ? kept : E.right({ file: word, report: result.right, ...kept.right })
}

const runAll = async (
  files: ReadonlyArray<ScenarioFile>,
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<ReadonlyArray<ScenarioResult>> => {
  const all: ScenarioResult[] = []
  const taken = new Set<string>()
  for (const run of runsOf(files, options)) {
    if (signal.aborted) {
      all.push({ file: run.file.word, problem: { code: 'Interrupted', message: 'The run was interrupted.' } })
      continue
    }
    const result = await runOne(run.opened, taken, run.options, io, signal)
    if (E.isLeft(result)) return result
    all.push(result.right)
  }
  return E.right(all)
}

const refused = (file: string, opened: E.Either<Problem, ScenarioFile>): ScenarioResult => {
  if (E.isRight(opened))
    return { file, problem: { code: 'InvalidArgument', message: 'Another argument is not a valid scenario.' } }
  const hint = canStart(file) ? `\nTo test the program ${file}, put -- before it.` : ''
  return { file, problem: { ...opened.left, message: opened.left.message + hint } }
}

/**
 * Runs scenarios one after the other, and writes their reports. If one of them is invalid, none runs. After `signal`, the faults are healed
 * and no further scenario starts. Left: the setup of the user's program has failed, or a report cannot be written.
 */
export const runScenarioFiles = async (
  files: ReadonlyArray<string>,
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
): AsyncResult<ReadonlyArray<ScenarioResult>> => {
  const opened = await Promise.all(files.map(openScenario))
  const valid = E.sequenceArray(opened)
  const { junit } = options
  const writable = await prepareReports(E.isLeft(valid) ? [] : outputsOf(valid.right, options))
  if (E.isLeft(writable)) return writable
  const all = E.isLeft(valid)
    ? E.right(opened.map((each, index) => refused(files[index] ?? '', each)))
    : await withSetup(options, io, signal, (prepared) => runAll(valid.right, prepared, io, signal))
  if (junit === undefined) return all
  const runs = E.isRight(all) ? all.right : files.map((file) => ({ file, problem: all.left }))
  const written = await writeReport([junit, 'junit'], junitXml(runs))
  return E.isRight(all) && E.isLeft(written) ? written : all
}
