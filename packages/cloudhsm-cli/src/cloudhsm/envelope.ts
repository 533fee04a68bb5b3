import * as E from 'fp-ts/lib/Either.js'
import type { CommandResult } from './command.ts'

/** The output of CloudHSM CLI for a command: `{ "error_code", "data" }`, indented by two spaces. */
export const envelope = (result: CommandResult): string => {
  const body = E.isRight(result) ? { error_code: 0, data: result.right } : { error_code: 1, data: result.left }
  return JSON.stringify(body, undefined, 2)
}
