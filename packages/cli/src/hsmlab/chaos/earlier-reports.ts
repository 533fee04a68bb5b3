/** CI must never publish an earlier pass as the result of a run, so a run removes its reports before anything can fail. */

import { statSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { incidentReports, pagePath } from '@hsmlab/explore'
import type { AsyncResult } from '@hsmlab/operator-api'
import { junitOutputs, removeReports, removeScenarioReports, type ReportPaths } from '@hsmlab/scenario'

/** The word that stands for all shipped incidents, unless a file has this name. */
export const isIncidents = (word: string): boolean =>
  word === 'incidents' && statSync(word, { throwIfNoEntry: false })?.isFile() !== true

/** Removes the reports that `hsmlab chaos run` writes for these files. */
export const removeEarlierReports = (files: ReadonlyArray<string>, paths: ReportPaths): AsyncResult<unknown> =>
  files.some(isIncidents) ? removeReports(incidentReports(paths)) : removeScenarioReports(files, paths)

const PATH = { type: 'string' } as const
const PATH_OPTIONS = { report: PATH, html: PATH, 'json-report': PATH, junit: PATH, scenario: PATH }

/** The same for a command line that was refused. `args` follow `hsmlab chaos`, and `folder` is the default of `--report`. */
export const removeReportsOfRefused = (
  [command, ...args]: ReadonlyArray<string>,
  folder: string,
): AsyncResult<unknown> => {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  const { values, positionals } = parseArgs({ args: own, options: PATH_OPTIONS, strict: false })
  const [reportFolder = folder, html, jsonReport, junit] = [
    values.report,
    values.html,
    values['json-report'],
    values.junit,
  ].map((value) => (typeof value === 'string' ? value : undefined))
  return command === 'explore'
    ? removeReports([...junitOutputs(junit), [pagePath(reportFolder, undefined), 'search-page']])
    : removeEarlierReports(positionals, { reportFolder, html, jsonReport, junit })
}
