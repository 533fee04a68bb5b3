import { join } from 'node:path'
import type { Command } from 'commander'
import { addressText, dataDirectory, type Environment, isRemote } from '@hsmlab/adapter-node/local'
import { visible } from '@hsmlab/base'
import { ownShell } from '../own-shell.ts'
import type { Common, Context } from '../program/context.ts'
import { typedPath } from '../start/typed-paths.ts'
import { setHintFilter } from '../write-text.ts'
import { type HintTarget, mayStartOwnInstance, nameInstance, takesData } from './name-instance.ts'

/** The standard output of these commands consists of stored records. */
const PRINT_RECORDS = ['hsmlab logs', 'hsmlab events', 'audit show', 'audit tail']

/** Whether HSMLAB_DATA may have been set for this one command. After `hsmlab env`, the shell has the folder's socket too. */
const dependsOnVariable = (folder: string, environment: Environment): boolean =>
  Boolean(environment['HSMLAB_DATA']) &&
  folder !== dataDirectory(undefined, {}) &&
  environment['P11_KIT_SERVER_ADDRESS'] !== `unix:path=${join(folder, 'pkcs11.sock')}`

const folderTarget = (folder: string, isTyped: boolean, environment: Environment): HintTarget => ({
  folder: visible(ownShell().word(typedPath(folder, environment))),
  isTyped,
})

/** The instance that hints must name, or `undefined` if a bare command reaches it. */
const targetOf = (context: Context, command: Command): HintTarget | undefined => {
  const { environment } = context.io
  const options = command.optsWithGlobals<Common>()
  const instance = ['up', 'join'].includes(command.name()) ? context.dataHere(options) : context.instance(options)
  const isTyped = Boolean(options.data) && command.getOptionValueSource('data') !== 'config'
  if (!isTyped && mayStartOwnInstance(command)) return undefined
  // Only POSIX shells can set a variable for one command.
  const isPosix = ownShell().format === 'shell'
  if (isRemote(instance)) {
    // A URL with a token is not printed. The shell then stops the command if it lacks the variable.
    const url = instance.url.includes('#') ? '"${HSMLAB_URL:?}"' : ownShell().word(addressText(instance))
    return isPosix ? { url } : undefined
  }
  const isNamed = isTyped || instance !== context.instance({}) || (isPosix && dependsOnVariable(instance, environment))
  return isNamed ? folderTarget(instance, isTyped, environment) : undefined
}

/** Directs the hints of `command` at its instance. The target is found when a hint is printed, because a settings file may change it. */
export const directHints = (context: Context, program: Command, command: Command): void => {
  const filter = (text: string): string => {
    const target = takesData(command) ? targetOf(context, command) : undefined
    return target === undefined ? text : nameInstance(text, program, target)
  }
  setHintFilter(context.io.errors, filter)
  if (!PRINT_RECORDS.includes(`${command.parent?.name()} ${command.name()}`)) setHintFilter(context.io.output, filter)
}

/** Adds the typed `--data` to the hint for an unknown command, whose options are not parsed. */
export const withTypedFolder = (hint: string, program: Command, args: ReadonlyArray<string>): string => {
  const at = args.findIndex((each) => /^--(?:data(?:=|$)|$)/.test(each))
  const folder = args[at] === '--data' ? args[at + 1] : args[at]?.slice('--data='.length) || undefined
  return folder === undefined ? hint : nameInstance(hint, program, { folder: ownShell().word(folder), isTyped: true })
}
