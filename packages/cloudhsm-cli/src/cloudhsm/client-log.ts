import type { Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import { clientFiles, type Environment } from '@hsmlab/adapter-node/local'
import { openClientLog } from '@hsmlab/client'
import type { CliCommand, CommandResult } from './command.ts'
import { findSettings } from './own-settings.ts'

/** Writes a command's result to the log set with `configure-cli`. Arguments are omitted because they may contain secrets. */
export type CommandLog = (command: CliCommand, result: CommandResult) => void

/** Without settings there is no log. `--log-type term`: lines go to `errors`. */
export const openCommandLog = async (environment: Environment, errors: Writable): Promise<CommandLog> => {
  const file = findSettings(environment)
  if (file === undefined) return () => undefined
  const env = { clientFiles: clientFiles(file.folder, file.path) }
  const log = await openClientLog(env, 'cli', (level, text) => void errors.write(`${level.toUpperCase()} ${text}\n`))
  return ({ path }, result) => {
    if (E.isLeft(result)) log('error', `${path.join(' ')}: ${result.left}`)
    else log('debug', `${path.join(' ')}: done`)
  }
}
