import { Command, CommanderError } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { PrivateOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { expandPathOptions } from '../path-options.ts'
import { type Up, upOptionsOf } from './lifecycle-commands.ts'
import { EXCLUSIVE, ONLY_FOR_UP } from './private-options.ts'
import { refuseRepeats } from './refuse-repeats.ts'
import { addUpCommand } from './up-options.ts'
import { withSettings } from './with-settings.ts'

const SILENT = { writeOut: () => undefined, writeErr: () => undefined }

const newUp = (): Command => addUpCommand(new Command().exitOverride().configureOutput(SILENT))

const parseError = (up: Command, args: ReadonlyArray<string>): string | undefined => {
  try {
    up.parse(args, { from: 'user' })
    return undefined
  } catch (error) {
    if (error instanceof CommanderError) return error.message
    throw error
  }
}

/** Explains why `hsmlab up` would refuse these arguments. */
export const upArgumentsError = (args: ReadonlyArray<string>): string | undefined =>
  parseError(refuseRepeats(newUp()), args)?.replace(/^error: /, '')

/**
 * Parses arguments as `hsmlab up` does, with its settings file. `hasCopies`: several such instances run at once, so
 * they get free ports. A later argument overrides an earlier one, so that the command line can follow a scenario's options.
 * Left: an argument or a setting is invalid.
 */
export const parseUpArguments = async (
  args: ReadonlyArray<string>,
  environment: Environment,
  hasCopies = false,
  warn: (notice: string) => void = () => undefined,
): Promise<E.Either<Problem, PrivateOptions>> => {
  const up = newUp()
  const message = parseError(up, args)
  if (message !== undefined) return E.left({ code: 'StartFailed', message })
  expandPathOptions(up)
  const ofOtherFiles = hasCopies ? [...EXCLUSIVE, '--no-console'] : []
  const settled = await withSettings(up, {
    environment,
    warn,
    ignored: (isProject) => (isProject ? ONLY_FOR_UP : ofOtherFiles),
  })
  if (E.isLeft(settled)) return settled
  const options = { ...up.opts<Up>(), ...(hasCopies && { port: 0, consolePort: 0 }) }
  return E.right({ ...upOptionsOf(options, environment), origin: settled.right.origin })
}
