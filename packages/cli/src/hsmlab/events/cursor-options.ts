import { existsSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, namedPath, readNamedFile, writeOutput } from '@hsmlab/adapter-node/local'
import { type Cursor, looksLikeCursor, parseCursor, START } from '@hsmlab/audit'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'

export type CursorOptions = Readonly<{ afterCursor?: string; cursorFile?: string; from?: string }>

const fileProblem = (message: string): Problem => ({ code: 'CursorFileUnusable', message })

/** The cursor that the options name. It is `START` for a cursor file that is missing or empty. */
export const cursorOf = async ({
  afterCursor,
  cursorFile,
  from = '',
}: CursorOptions): AsyncResult<Cursor | undefined> => {
  const checked = await checkOutputs(cursorFile === undefined ? [] : [[cursorFile, 'cursor']])
  if (E.isLeft(checked)) return E.left(fileProblem(checked.left))
  const saved =
    cursorFile !== undefined && existsSync(namedPath(cursorFile))
      ? await readNamedFile(cursorFile, undefined, { mayBeEmpty: true })
      : E.right('')
  if (E.isLeft(saved)) return E.left(fileProblem(saved.left))
  if (saved.right.trim() !== '')
    return E.mapLeft(({ code, message }: Problem) => ({ code, message: `${cursorFile}: ${message}` }))(
      parseCursor(saved.right),
    )
  const given = afterCursor ?? (looksLikeCursor(from) ? from : undefined)
  if (given !== undefined) return parseCursor(given)
  return E.right(cursorFile === undefined ? undefined : START)
}

/** Returns a function that writes each new cursor to the file. */
export const cursorSaver = (path: string): ((cursor: string) => AsyncResult<void>) => {
  let last: string | undefined
  return async (cursor) => {
    if (cursor === last) return E.right(undefined)
    last = cursor
    return E.mapLeft(fileProblem)(await writeOutput([path, 'cursor'], cursor && `${cursor}\n`))
  }
}
