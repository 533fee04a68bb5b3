import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, writeOutput } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type Outcome, type CommandResult, commandResult } from '../outcome.ts'

/** The value of an option such as `--sarif [FILE]`. */
export type DocumentFlag = string | true | undefined

type DocumentKind = 'sarif' | 'cyclonedx'

const unwritten = E.mapLeft((message: string) => ({ code: 'ReportUnwritten', message }))

/** Refuses the option's file before the logs are read. */
export const checkDocument = async (flag: DocumentFlag, kind: DocumentKind): AsyncResult<void> =>
  unwritten(await checkOutputs(typeof flag === 'string' && flag !== '-' ? [[flag, kind]] : []))

/**
 * Writes a document for other tools to the file that the option names. Without a name, or with `-`, the document is printed instead of the
 * result.
 */
export const withDocument = async (
  result: CommandResult,
  flag: DocumentFlag,
  kind: DocumentKind,
  make: () => object,
): Promise<Outcome> => {
  if (flag === undefined) return E.right(result)
  const document = make()
  const text = JSON.stringify(document, undefined, 2)
  if (flag === true || flag === '-') return E.right(commandResult(document, text, result.exit))
  return E.map(() => result)(unwritten(await writeOutput([flag, kind], `${text}\n`)))
}
