import { Command, CommanderError } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { PrivateOptions } from '@hsmlab/product'
import type { Problem } from '@hsmlab/protocol/local'
import { expandPathOptions } from '../path-options.ts'
import { addUpCommand, type Up, upOptionsOf } from './lifecycle-commands.ts'
import { withSettings } from './with-settings.ts'

/** Parses arguments as `hsmlab up` does, with the settings file of the current folder. Left: an argument or a setting is invalid. */
export const parseUpArguments = async (
  args: ReadonlyArray<string>,
  environment: Environment,
): Promise<E.Either<Problem, PrivateOptions>> => {
  const silent = { writeOut: () => undefined, writeErr: () => undefined }
  const up = addUpCommand(new Command().exitOverride().configureOutput(silent))
  try {
    up.parse([...args], { from: 'user' })
  } catch (error) {
    if (error instanceof CommanderError) return E.left({ code: 'StartFailed', message: error.message })
    throw error
  }
  expandPathOptions(up)
  const settled = await withSettings(up, environment)
  return E.isLeft(settled) ? settled : E.right(upOptionsOf(up.opts<Up>(), environment))
}
