import type { Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import { regionWarning } from '@hsmlab/domain/cluster'
import type { SettingsOrigin } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import type { Limit } from '@hsmlab/profile'
import { findSettings } from './find-settings.ts'
import { unusedOption } from './unused-option.ts'

/** Whether HSMLAB_DATA sets the data folder. All tools read that variable. */
const namesData = ({ HSMLAB_DATA: named = '' }: Environment): boolean => named !== ''

const configOf = (command: Command): string | boolean | undefined =>
  command.getOptionValue('config') as string | boolean | undefined

export type ResolvedSettings = Readonly<{
  /** The file that was read, if any. */
  origin: SettingsOrigin | undefined
  /** The settings as command-line arguments, for a child process that does not read the file. */
  args: ReadonlyArray<string>
}>

export type SettingsReader = Readonly<{
  environment: Environment
  /** Gets one line for each file that is passed over, and one for the settings of a project file that do not apply. */
  warn: (text: string) => void
  /** The options that the file may contain. The default is those of the command. */
  options?: ReadonlyArray<Option>
  /** The flags that this command does not read from the file. */
  ignored?: (isProject: boolean) => ReadonlyArray<string>
  onlyProject?: boolean
}>

const applySettings = async (
  command: Command,
  { environment, warn, options = command.options, ignored = () => [], onlyProject }: SettingsReader,
): Promise<E.Either<Problem, ResolvedSettings>> => {
  const found = await findSettings(configOf(command), onlyProject)
  found.notices.forEach((notice) => warn(notice))
  if (found.settings === undefined) return E.right({ origin: undefined, args: [] })
  const { file, text, isProject } = found.settings
  if (E.isLeft(text)) return E.left({ code: 'SettingsUnreadable', message: text.left })
  const { readLimits, readSettings } = await import('../settings-file.ts')
  const settings = readSettings(
    file,
    text.right,
    options.filter((option) => option.attributeName() !== 'config'),
  )
  if (E.isLeft(settings)) return E.left({ code: 'SettingsMalformed', message: settings.left })
  const isTyped = (name: string): boolean =>
    command.getOptionValueSource(name) === 'cli' || (name === 'data' && namesData(environment))
  const flags = ignored(isProject)
  const untyped = settings.right.filter(({ option }) => !isTyped(option.attributeName()))
  const taken = untyped.filter(({ option }) => !flags.includes(option.long ?? ''))
  // One file may serve starts with and without --nats.
  const hasNats = isTyped('nats') || taken.some(({ option }) => option.long === '--nats')
  const used = taken.filter(({ option }) => hasNats || option.long !== '--metrics-port')
  if (used.length < taken.length) warn(`${file}: metrics-port is not used without --nats.`)
  for (const { option, value } of used) command.setOptionValueWithSource(option.attributeName(), value, 'config')
  const unused = untyped.filter((each) => !taken.includes(each)).map(({ option }) => option.name())
  const limits = isProject && command.name() !== 'run' ? readLimits(file, text.right) : E.right([])
  const sentences = [
    ...(unused.length > 0 ? [`Only hsmlab up uses ${unused.join(', ')}.`] : []),
    ...(E.isLeft(limits) || limits.right.length > 0 ? ['Only hsmlab run uses max.'] : []),
  ]
  if (isProject && sentences.length > 0) warn(`${file}: ${sentences.join(' ')}`)
  return E.right({ origin: { file, isProject }, args: used.flatMap(({ args }) => args) })
}

/**
 * Sets the options of `command` from its settings file, which `--config` can name. Command-line options take precedence. Warns of a Region
 * without CloudHSM. Left: the file is invalid, or an option would have no effect.
 */
export const withSettings: typeof applySettings = async (command, reader) => {
  const applied = await applySettings(command, reader)
  const message = E.isRight(applied) ? unusedOption(command) : undefined
  if (message !== undefined) return E.left({ code: 'InvalidArgument', message })
  const { region: regions = [] } = command.opts<{ region?: ReadonlyArray<string> }>()
  const warning = regionWarning(regions[0] ?? reader.environment['HSMLAB_REGION'] ?? '')
  if (warning !== undefined) reader.warn(warning)
  return applied
}

/** The limits of the profile in the settings file of `command`. */
export const limitsOfSettings = async (command: Command): Promise<E.Either<Problem, ReadonlyArray<Limit>>> => {
  const { settings } = await findSettings(configOf(command))
  if (settings === undefined) return E.right([])
  const { file, text } = settings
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
 * Adds the data folder of the settings file to the environment, for commands that read no other setting. Left: the file does not show which
 * folder it means. Its other mistakes are reported by `up`.
 */
export const withDataOfSettings = async (environment: Environment): Promise<E.Either<Problem, Environment>> => {
  const { settings } = await findSettings(!namesData(environment))
  if (settings === undefined) return E.right(environment)
  const { file, text } = settings
  const { dataFolderIn } = await import('../settings-file.ts')
  const folder = E.isLeft(text) ? text : dataFolderIn(file, text.right)
  if (E.isRight(folder)) return E.right({ ...environment, HSMLAB_DATA: folder.right })
  const message = `${folder.left}\nThis file may name the data folder. Correct it, or give the folder with --data.`
  return E.left({ code: E.isLeft(text) ? 'SettingsUnreadable' : 'SettingsMalformed', message })
}
