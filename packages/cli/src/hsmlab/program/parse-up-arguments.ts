import { Command, CommanderError } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { PrivateOptions } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/protocol/local'
import { expandPathOptions } from '../path-options.ts'
import { type Up, upOptionsOf } from './lifecycle-commands.ts'
import { EXCLUSIVE } from './private-options.ts'
import { addUpCommand } from './up-options.ts'
import { withSettings } from './with-settings.ts'

/**
 * Parses arguments as `hsmlab up` does, with the settings file of the current folder. `hasCopies`: several such instances run at once, so
 * they get free ports. Left: an argument or a setting is invalid.
 */
export const parseUpArguments = async (
  args: ReadonlyArray<string>,
  environment: Environment,
  hasCopies = false,
): Promise<E.Either<Problem, PrivateOptions>> => {
  const silent = { writeOut: () => undefined, writeErr: () => undefined }
  const up = addUpCommand(new Command().exitOverride().configureOutput(silent))
  try {
    up.parse([...args, ...(hasCopies ? ['--port=0', '--console-port=0'] : [])], { from: 'user' })
  } catch (error) {
    if (error instanceof CommanderError) return E.left({ code: 'StartFailed', message: error.message })
    throw error
  }
  expandPathOptions(up)
  const settled = await withSettings(up, environment, {
    options: up.options,
    ignored: hasCopies ? [...EXCLUSIVE, '--no-console'] : [],
  })
  return E.isLeft(settled) ? settled : E.right(upOptionsOf(up.opts<Up>(), environment))
}
