import { Command, CommanderError } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { PrivateOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/protocol/local'
import { expandPathOptions } from '../path-options.ts'
import { type Up, upOptionsOf } from './lifecycle-commands.ts'
import { EXCLUSIVE, ONLY_FOR_UP } from './private-options.ts'
import { addUpCommand } from './up-options.ts'
import { withSettings } from './with-settings.ts'

/**
 * Parses arguments as `hsmlab up` does, with its settings file. `hasCopies`: several such instances run at once, so
 * they get free ports. Left: an argument or a setting is invalid.
 */
export const parseUpArguments = async (
  args: ReadonlyArray<string>,
  environment: Environment,
  hasCopies = false,
  warn: (notice: string) => void = () => undefined,
): Promise<E.Either<Problem, PrivateOptions>> => {
  const silent = { writeOut: () => undefined, writeErr: () => undefined }
  const up = addUpCommand(new Command().exitOverride().configureOutput(silent))
  try {
    up.parse(args, { from: 'user' })
  } catch (error) {
    if (error instanceof CommanderError) return E.left({ code: 'StartFailed', message: error.message })
    throw error
  }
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
