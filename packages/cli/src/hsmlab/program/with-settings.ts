import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, readNamedFile } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'
import type { Limit } from '@hsmlab/profile'

/** Whether HSMLAB_DATA sets the data folder. All tools read that variable. */
const namesData = ({ HSMLAB_DATA: named = '' }: Environment): boolean => named !== ''

/** The names under which a settings file is found in the current folder. */
const NAMES = ['hsmlab.yaml', 'hsmlab.yml']

/** Finds the settings file of a command. `config` is `false` if no file should be read. */
const fileFor = (config: string | boolean | undefined): string | undefined => {
  if (config === false) return undefined
  return typeof config === 'string' ? resolve(config) : NAMES.map((name) => resolve(name)).find(existsSync)
}

export type ResolvedSettings = Readonly<{
  /** The file that was read, if any. */
  file: string | undefined
  /** The settings as command-line arguments, for a child process that does not read the file. */
  args: ReadonlyArray<string>
}>

/** `options`: the options that the file may contain. `ignored`: the flags that this command does not read from the file. */
type KnownOptions = Readonly<{ options: ReadonlyArray<Option>; ignored: ReadonlyArray<string> }>

/** Sets the options of `command` from its settings file, which `--config` can name. Command-line options take precedence. */
export const withSettings = async (
  command: Command,
  environment: Environment,
  known: KnownOptions = { options: command.options, ignored: [] },
): Promise<E.Either<Problem, ResolvedSettings>> => {
  const file = fileFor(command.getOptionValue('config') as string | boolean | undefined)
  if (file === undefined) return E.right({ file, args: [] })
  const text = await readNamedFile(file, undefined, { mayBeEmpty: true })
  if (E.isLeft(text)) return E.left({ code: 'SettingsUnreadable', message: text.left })
  const { readSettings } = await import('../settings-file.ts')
  const options = known.options.filter((option) => option.attributeName() !== 'config')
  const settings = readSettings(file, text.right, options)
  if (E.isLeft(settings)) return E.left({ code: 'SettingsMalformed', message: settings.left })
  const isTyped = (name: string): boolean =>
    command.getOptionValueSource(name) === 'cli' || (name === 'data' && namesData(environment))
  const untyped = settings.right.filter(
    ({ option }) => !isTyped(option.attributeName()) && !known.ignored.includes(option.long ?? ''),
  )
  for (const { option, value } of untyped) command.setOptionValueWithSource(option.attributeName(), value, 'config')
  return E.right({ file, args: untyped.flatMap(({ args }) => args) })
}

/** The limits of the profile in the settings file of `command`. */
export const limitsOfSettings = async (command: Command): Promise<E.Either<Problem, ReadonlyArray<Limit>>> => {
  const file = fileFor(command.getOptionValue('config') as string | boolean | undefined)
  if (file === undefined) return E.right([])
  const text = await readNamedFile(file, undefined, { mayBeEmpty: true })
  if (E.isLeft(text)) return E.left({ code: 'SettingsUnreadable', message: text.left })
  const { readLimits } = await import('../settings-file.ts')
  const read = readLimits(file, text.right)
  if (E.isLeft(read)) return E.left({ code: 'SettingsMalformed', message: read.left })
  for (const { limit, origin } of read.right) {
    const { limitProblem } = await import('@hsmlab/profile')
    const { awsActions } = await import('../profile/aws-actions.ts')
    const message = await limitProblem([limit], awsActions, origin)
    if (message !== undefined) return E.left({ code: 'SettingsMalformed', message })
  }
  return E.right(read.right.map(({ limit }) => limit))
}

/**
 * Adds the data folder of the settings file to the environment, for commands that read no other setting. Mistakes in
 * the file are reported by `up`.
 */
export const withDataOfSettings = async (environment: Environment): Promise<Environment> => {
  const file = namesData(environment) ? undefined : fileFor(undefined)
  if (file === undefined) return environment
  const text = await readNamedFile(file)
  if (E.isLeft(text)) return environment
  const { dataFolderIn } = await import('../settings-file.ts')
  return { ...environment, HSMLAB_DATA: dataFolderIn(file, text.right) }
}
