import { readdir, readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { type Output, removeOutputs } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { openScenario } from './open-scenario.ts'
import type { ScenarioOptions } from './run-opened.ts'
import { asReportProblem, junitOutputs } from './write-report.ts'

export type ReportPaths = Pick<ScenarioOptions, 'reportFolder' | 'html' | 'jsonReport' | 'junit'>

const EarlierReport = t.type({ scenario: t.type({ name: t.string, file: t.string }) })

/** Returns a name that no earlier scenario of the run has, and adds it to `taken`. Some file systems ignore case. */
export const unusedName = (name: string, taken: Set<string>): string => {
  let unused = name
  for (let number = 2; taken.has(unused.toLowerCase()); number += 1) unused = `${name}-${number}`
  taken.add(unused.toLowerCase())
  return unused
}

/**
 * A file that cannot be opened has no name, and the run of one of several clients has a longer one. Their reports are found by the path
 * that their JSON file has recorded.
 */
const earlierNamesOf = async (files: ReadonlyArray<string>, folder: string): Promise<ReadonlyArray<string>> => {
  const paths = new Set(files.map((file) => resolve(file)))
  const names: string[] = []
  // A folder or file that cannot be read holds no report that this run could identify.
  for (const entry of await readdir(folder).catch(() => [])) {
    const report = entry.endsWith('.json') && parseJson(await readFile(join(folder, entry), 'utf8').catch(() => ''))
    const { name, file } = EarlierReport.is(report) ? report.scenario : {}
    if (entry === `${name}.json` && paths.has(resolve(file ?? ''))) names.push(entry.replace(/\.json$/, ''))
  }
  return names
}

/** Removes these reports of an earlier run. Left: one of the paths has another file, which a run must not replace. */
export const removeReports = async (reports: ReadonlyArray<Output>): AsyncResult<unknown> =>
  asReportProblem(await removeOutputs(reports))

/** Removes every report that a run of these files would replace. Whatever then stops the run, no earlier pass is left in its place. */
export const removeScenarioReports = async (files: ReadonlyArray<string>, paths: ReportPaths): AsyncResult<unknown> => {
  const { reportFolder, html, jsonReport, junit } = paths
  const opened = await Promise.all(files.map(openScenario))
  const taken = new Set<string>()
  const names = [
    ...opened.flatMap((each) => (E.isRight(each) ? unusedName(each.right.scenario.name, taken) : [])),
    ...(await earlierNamesOf(
      opened.map((each, i) => (E.isRight(each) ? each.right.file : (files[i] ?? ''))),
      reportFolder,
    )),
  ]
  const pathsOf = (named: string | undefined, ending: string): ReadonlyArray<string> =>
    named === undefined ? names.map((name) => join(reportFolder, `${name}.${ending}`)) : [named]
  return removeReports([
    ...junitOutputs(junit),
    ...pathsOf(html, 'html').map((path): Output => [path, 'scenario-page']),
    ...pathsOf(jsonReport, 'json').map((path): Output => [path, 'scenario-json']),
  ])
}
