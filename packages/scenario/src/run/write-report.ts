import { existsSync, statSync } from 'node:fs'
import { access, constants, mkdir, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { tryFile } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/protocol/local'

const asProblem = E.mapLeft((message: string) => ({ code: 'ReportNotWritten', message }))

/** Creates the folders of report files, so that a wrong path is refused before a long run. */
export const prepareReports = async (paths: ReadonlyArray<string>): AsyncResult<unknown> => {
  for (const path of paths) {
    const folder = dirname(path)
    const created = await tryFile(`Cannot create the folder ${folder}`, () => mkdir(folder, { recursive: true }))
    if (E.isLeft(created)) return asProblem(created)
    const exists = existsSync(path)
    if (exists && statSync(path).isDirectory()) return asProblem(E.left(`Cannot write ${path}: it is a folder`))
    const writable = await tryFile(`Cannot write ${path}`, () => access(exists ? path : folder, constants.W_OK))
    if (E.isLeft(writable)) return asProblem(writable)
  }
  return E.right(undefined)
}

/** Writes a report file, and creates its folder. */
export const writeReport = async (path: string, text: string): AsyncResult<unknown> => {
  const prepared = await prepareReports([path])
  return E.isLeft(prepared) ? prepared : asProblem(await tryFile(`Cannot write ${path}`, () => writeFile(path, text)))
}
