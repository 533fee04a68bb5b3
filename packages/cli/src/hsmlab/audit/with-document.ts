import * as E from 'fp-ts/lib/Either.js'
import { writeNamedFile } from '@hsmlab/adapter-node/local'
import { type Outcome, type CommandResult, commandResult } from '../outcome.ts'

/** The value of an option such as `--sarif [FILE]`. */
export type DocumentFlag = string | true | undefined

/**
 * Writes a document for other tools to the file that the option names. Without a name, or with `-`, the document is printed instead of the
 * result.
 */
export const withDocument = async (result: CommandResult, flag: DocumentFlag, make: () => object): Promise<Outcome> => {
  if (flag === undefined) return E.right(result)
  const document = make()
  const text = JSON.stringify(document, undefined, 2)
  if (flag === true || flag === '-') return E.right(commandResult(document, text, result.exit))
  const written = await writeNamedFile(flag, `${text}\n`)
  return E.isLeft(written) ? E.left({ code: 'ReportUnwritten', message: written.left }) : E.right(result)
}
