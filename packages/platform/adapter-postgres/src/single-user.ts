import * as E from 'fp-ts/lib/Either.js'
import { errorLineOf, DATA_FOLDER, type Program, runProgram } from './run-program.ts'

const SETTINGS = [
  'exit_on_error=on',
  'search_path=pg_catalog',
  'log_min_error_statement=panic',
  'log_error_verbosity=terse',
]

/**
 * Runs single-line statements as the superuser while the server is stopped. They run in `template0`, which no user can connect to, alter or
 * drop. Right: the output of postgres. Left: why it failed.
 */
export const runAsSingleUser = async (
  program: Program,
  statements: ReadonlyArray<string>,
): Promise<E.Either<string, string>> => {
  const args = ['--single', '-D', DATA_FOLDER, ...SETTINGS.flatMap((setting) => ['-c', setting]), 'template0']
  const running = runProgram(program, 'postgres', args, statements.map((statement) => `${statement}\n`).join(''))
  const { code } = await running.ended
  return code === 0 ? E.right(running.lines().join('\n')) : E.left(errorLineOf(running))
}
