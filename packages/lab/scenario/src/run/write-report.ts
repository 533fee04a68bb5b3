import { existsSync, statSync } from 'node:fs'
import { access, constants, mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, type Output, tryFile, withHome, writeOutput } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'

export const asReportProblem = E.mapLeft((message: string) => ({ code: 'ReportNotWritten', message }))

export const junitOutputs = (path: string | undefined): ReadonlyArray<Output> =>
  path === undefined ? [] : [[path, 'junit']]

/** Checks the paths of reports and creates their folders, so that a wrong path is refused before a long run. */
export const prepareReports = async (reports: ReadonlyArray<Output>): AsyncResult<unknown> => {
  const replaceable = await checkOutputs(reports)
  if (E.isLeft(replaceable)) return asReportProblem(replaceable)
  for (const path of reports.map(([named]) => withHome(named))) {
    const folder = dirname(path)
    const created = await tryFile(`Cannot create the folder ${folder}`, () => mkdir(folder, { recursive: true }))
    if (E.isLeft(created)) return asReportProblem(created)
    const exists = existsSync(path)
    if (exists && statSync(path).isDirectory()) return asReportProblem(E.left(`Cannot write ${path}: it is a folder`))
    const writable = await tryFile(`Cannot write ${path}`, () => access(exists ? path : folder, constants.W_OK))
    if (E.isLeft(writable)) return asReportProblem(writable)
  }
  return E.right(undefined)
}

/** Writes a report file, and creates its folder. */
export const writeReport = async (report: Output, text: string): AsyncResult<unknown> => {
  const prepared = await prepareReports([report])
  return E.isLeft(prepared) ? prepared : asReportProblem(await writeOutput(report, text))
}
