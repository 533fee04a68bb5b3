import { existsSync, statSync } from 'node:fs'
import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs } from '@hsmlab/adapter-node/local'
import { composeBackupProblem, onlyReadProblem } from '@hsmlab/instance'
import { mayStartOwnInstance, takesData } from '../hints/name-instance.ts'
import { CommandRefused } from '../program/command-refused.ts'
import type { Common, Context } from '../program/context.ts'
import { takesSavedState } from './reading-evidence.ts'

/** Only readers take the backup of a composition. Other commands would change it, or advise starting hsmlab on it. */
export const refuseBackup = async (context: Context, command: Command): Promise<void> => {
  const options = command.optsWithGlobals<Common>()
  if (!takesData(command) || takesSavedState(command) || (mayStartOwnInstance(command) && !options.data)) return
  const source = ['up', 'join'].includes(command.name()) ? context.dataHere(options) : context.instance(options)
  if (typeof source !== 'string') return
  const problem = composeBackupProblem(source)
  if (problem !== undefined) throw new CommandRefused(problem)
  if (!existsSync(source) || !statSync(source).isFile()) return
  // A saved state has a hint of its own.
  if (E.isLeft(await checkOutputs([[source, 'saved-state']])))
    throw new CommandRefused(onlyReadProblem(`${source} is a file, and this command needs a data folder`))
}
