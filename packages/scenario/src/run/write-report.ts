import { mkdir, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { tryFile } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/protocol/local'

const asProblem = E.mapLeft((message: string) => ({ code: 'ReportNotWritten', message }))

/** Creates the folders of report files, so that a wrong path is refused before a long run. */
export const prepareReports = async (paths: ReadonlyArray<string>): AsyncResult<unknown> => {
  for (const folder of paths.map((path) => dirname(path))) {
    const created = await tryFile(`Cannot create the folder ${folder}`, () => mkdir(folder, { recursive: true }))
    if (E.isLeft(created)) return asProblem(created)
  }
  return E.right(undefined)
}

/** Writes a report file, and creates its folder. */
export const writeReport = async (path: string, text: string): AsyncResult<unknown> => {
  const prepared = await prepareReports([path])
  return E.isLeft(prepared) ? prepared : asProblem(await tryFile(`Cannot write ${path}`, () => writeFile(path, text)))
}
