import { dirname } from 'node:path'
import { InvalidArgumentError, type Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { isMap, isNode, isPair, isScalar, isSeq, type Pair } from 'yaml'
import { namedPath, withHome } from '@hsmlab/adapter-node/local'
import { closest } from '@hsmlab/base'
import type { Limit } from '@hsmlab/profile'
import { type FileProblem, problemText, withPlainYamlSpaces } from '@hsmlab/user-files'
import { decodeYaml, type ReadYaml, yamlBoolean } from '@hsmlab/user-files/yaml'
import { takesPath } from './path-options.ts'
import { readLimit } from './profile/limit-argument.ts'

/** One setting from the file: the option, its value, and the equivalent command-line arguments. */
export type Setting = Readonly<{ option: Option; value: unknown; args: ReadonlyArray<string> }>

/** The setting with the limits of the profile. Only `hsmlab run` reads it. */
const LIMITS = 'max'

/** The setting that makes a file a project file. */
const PROJECT = 'project'

const NO_MAP = [{ line: 1, message: 'lines such as "port: 4581" are expected' }]
const ONE_VALUE = 'Give exactly one value after the colon.'

const booleanOf = (node: unknown): boolean | undefined => (isScalar(node) ? yamlBoolean(node.value) : undefined)

const nameOf = (option: Option): string => option.long?.replace(/^--/, '') ?? ''

/** Returns `--no-NAME` for `--NAME`, and vice versa. */
export const oppositeOf = (option: Option, options: ReadonlyArray<Option>): Option | undefined =>
  options.find((each) => each.attributeName() === option.attributeName() && each.negate !== option.negate)

/** Whether the option can be repeated. */
const collects = ({ defaultValue }: Option): boolean => Array.isArray(defaultValue)

/** Returns numbers as written, because an account number may begin with 0. */
const textOf = (node: unknown): string | undefined => {
  if (!isScalar(node) || node.value === null || typeof node.value === 'boolean') return undefined
  return typeof node.value === 'string' ? node.value : node.source
}

/** A relative path starts at the folder of the settings file. `~` alone is the home folder too, although YAML reads it as null. */
const pathOf = (node: unknown, folder: string): string | undefined => {
  const text = isScalar(node) && node.source === '~' ? '~' : textOf(node)
  return text === undefined ? undefined : namedPath(text, folder)
}

const VARIABLE = /(?:^|[\\/])(\$\{?[A-Za-z_]\w*\}?|%[A-Za-z_]\w*%)/

/** Explains why a value is valid YAML but would not mean what its author expects. */
const pitfallIn = (isPath: boolean, node: unknown): string | undefined => {
  const text = textOf(node) ?? ''
  if (/^[“”„‘’‚«»]/.test(text) && isScalar(node) && node.type === 'PLAIN')
    return 'Use straight quotation marks, or none.'
  const variable = isPath ? VARIABLE.exec(withHome(text))?.[1] : undefined
  return variable && `hsmlab does not expand ${variable}. Write the path in full; it may begin with ~ or $HOME.`
}

const parsed = (option: Option, text: string, before: unknown): E.Either<string, unknown> => {
  try {
    return E.right(option.parseArg === undefined ? text : option.parseArg(text, before))
  } catch (error) {
    if (error instanceof InvalidArgumentError) return E.left(error.message)
    throw error
  }
}

/** The value `false` selects the opposite option if it exists, such as `--no-NAME` for `--NAME`. */
const flagSetting = (
  option: Option,
  node: unknown,
  options: ReadonlyArray<Option>,
): E.Either<string, Setting | undefined> => {
  const isOn = booleanOf(node)
  if (isOn === undefined) return E.left('True or false.')
  const meant = isOn ? option : oppositeOf(option, options)
  return E.right(meant && { option: meant, value: !meant.negate, args: [`--${nameOf(meant)}`] })
}

const valueSetting = (option: Option, node: unknown, folder: string): E.Either<string, Setting> => {
  const flag = `--${nameOf(option)}`
  const nodes = isSeq(node) && collects(option) ? node.items : [node]
  let value: unknown = option.defaultValue
  const args: string[] = []
  for (const each of nodes) {
    const pitfall = pitfallIn(takesPath(option), each)
    if (pitfall !== undefined) return E.left(pitfall)
    const text = takesPath(option) ? pathOf(each, folder) : textOf(each)
    if (text === undefined) return E.left(collects(option) ? 'Give a value, or a list of values.' : ONE_VALUE)
    const next = parsed(option, text, value)
    if (E.isLeft(next)) return next
    value = next.right
    args.push(`${flag}=${text}`)
  }
  return E.right({ option, value, args })
}

/**
 * Suggests a similar setting. It also recognizes the spellings of the configure tools: the prefixes `enable-` and `disable-`, and
 * underscores.
 */
const nearest = (name: string, names: ReadonlyArray<string>): string | undefined => {
  const plain = name
    .replaceAll('_', '-')
    .replace(/^enable-/, '')
    .replace(/^disable-/, 'no-')
  return names.includes(plain) ? plain : closest(name, names)
}

const settingsIn = (
  { contents, lineOfOffset }: ReadYaml,
  folder: string,
  options: ReadonlyArray<Option>,
): E.Either<ReadonlyArray<FileProblem>, ReadonlyArray<Setting>> => {
  if (contents === null) return E.right([])
  if (!isMap(contents)) return E.left(NO_MAP)
  const problems: FileProblem[] = []
  const addProblem = (position: number, message: string): void =>
    void problems.push({ line: lineOfOffset(position), message })
  const settings: Setting[] = []
  const add = (setting: Setting, position: number): void => {
    const opposite = oppositeOf(setting.option, options)
    if (settings.some(({ option }) => option === opposite))
      addProblem(
        position,
        `an earlier line sets ${setting.option.name().replace(/^no-/, '')} the other way; remove one of them`,
      )
    settings.push(setting)
  }
  const read = ({ key, value }: Pair): void => {
    const position = isScalar(key) ? (key.range?.[0] ?? 0) : 0
    const name = String(isScalar(key) ? key.value : key)
    if (name === LIMITS || (name === PROJECT && booleanOf(value) !== undefined)) return
    if (name === PROJECT) return addProblem(position, `${name}: True or false.`)
    const option = options.find((each) => nameOf(each) === name)
    if (option === undefined) {
      const near = nearest(name, [...options.map(nameOf), LIMITS, PROJECT])
      return addProblem(position, `there is no setting '${name}'${near === undefined ? '' : `; did you mean ${near}?`}`)
    }
    const isFlag = option.isBoolean() || option.negate
    const setting = isFlag ? flagSetting(option, value, options) : valueSetting(option, value, folder)
    if (E.isLeft(setting)) addProblem(position, `${name}: ${setting.left}`)
    else if (setting.right !== undefined) add(setting.right, position)
  }
  contents.items.forEach(read)
  return problems.length > 0 ? E.left(problems) : E.right(settings)
}

/**
 * Settings contain no passwords, so a no-break space next to a value is always treated as a normal space, even if the YAML is valid with
 * it.
 */
const decodeSettings: typeof decodeYaml = (source, decode) => decodeYaml(withPlainYamlSpaces(source), decode)

/** Reads settings, which have the long names of the command's options. Left: all errors, each with its line. */
export const readSettings = (
  file: string,
  source: string,
  options: ReadonlyArray<Option>,
): E.Either<string, ReadonlyArray<Setting>> => {
  const read = decodeSettings(source, (yaml) => settingsIn(yaml, dirname(file), options))
  return E.isLeft(read) ? E.left(problemText(file, read.left)) : read
}

const LIMITS_EXPECTED = `${LIMITS}: A name and a number on each line, such as "warnings: 0" or "searches-per-operation: 0.1".`

/** An entry of a map, or `NAME=N` as on the command line. */
const limitIn = (item: unknown): Limit | undefined =>
  readLimit(isPair(item) ? `${textOf(item.key) ?? ''}=${textOf(item.value) ?? ''}` : (textOf(item) ?? ''))

/** Reads the limits of the profile. `origin` has the file and line, for later errors. Left: all errors, each with its line. */
export const readLimits = (
  file: string,
  source: string,
): E.Either<string, ReadonlyArray<Readonly<{ limit: Limit; origin: string }>>> => {
  const read = decodeSettings(source, ({ contents, lineOfOffset }) => {
    const node: unknown = isMap(contents) ? contents.get(LIMITS, true) : undefined
    const itemsOf = (each: unknown): ReadonlyArray<unknown> =>
      isSeq(each) ? each.items.flatMap(itemsOf) : isMap(each) ? each.items : [each]
    const entries = (node === undefined ? [] : itemsOf(node)).map((item) => {
      const start = isPair(item) ? item.key : item
      return { limit: limitIn(item), line: lineOfOffset(isNode(start) ? (start.range?.[0] ?? 0) : 0) }
    })
    const invalid = entries.filter(({ limit }) => limit === undefined)
    if (invalid.length > 0) return E.left(invalid.map(({ line }) => ({ line, message: LIMITS_EXPECTED })))
    return E.right(entries.flatMap(({ limit, line }) => (limit ? { limit, origin: `${file}:${line}: ${LIMITS}` } : [])))
  })
  return E.isLeft(read) ? E.left(problemText(file, read.left)) : read
}

/** The data folder in a settings file, or `undefined` if it names none. Left: the file may name one, but cannot be understood. */
export const dataFolderIn = (file: string, source: string): E.Either<string, string | undefined> => {
  const read = decodeSettings(source, ({ contents, lineAt }) => {
    if (contents !== null && !isMap(contents)) return E.left(NO_MAP)
    const node: unknown = contents?.get('data', true)
    const folder = pathOf(node, dirname(file))
    const mistake = pitfallIn(true, node) ?? (node !== undefined && folder === undefined ? ONE_VALUE : undefined)
    return mistake === undefined ? E.right(folder) : E.left([{ line: lineAt(['data']), message: `data: ${mistake}` }])
  })
  return E.isLeft(read) ? E.left(problemText(file, read.left)) : read
}

/** An invalid file that has the setting counts as a project file, so that its errors are reported in subfolders too. */
export const isProjectFile = (source: string): boolean => {
  const read = decodeSettings(source, ({ contents }) =>
    E.right(isMap(contents) && contents.has(PROJECT) && booleanOf(contents.get(PROJECT, true)) !== false),
  )
  return E.isRight(read) ? read.right : /^\s*project\s*:/m.test(source)
}
