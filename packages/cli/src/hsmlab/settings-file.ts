import { dirname } from 'node:path'
import { InvalidArgumentError, type Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { isMap, isScalar, isSeq, LineCounter, type Pair, parseDocument } from 'yaml'
import { namedPath } from '@hsmlab/adapter-node/local'
import { closest } from '@hsmlab/event-sourcing'
import { takesPath } from './path-options.ts'

/** A setting of the file: the option with its value, and the same as command-line words. */
export type Setting = Readonly<{ option: Option; value: unknown; words: ReadonlyArray<string> }>

const nameOf = (option: Option): string => option.long?.replace(/^--/, '') ?? ''

/** `--no-NAME` for `--NAME`, and the other way round. */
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

const parsed = (option: Option, text: string, before: unknown): E.Either<string, unknown> => {
  try {
    return E.right(option.parseArg === undefined ? text : option.parseArg(text, before))
  } catch (error) {
    if (error instanceof InvalidArgumentError) return E.left(error.message)
    throw error
  }
}

/** False gives the opposite option, `--no-NAME` for `--NAME`, where there is one. */
const flagSetting = (
  option: Option,
  node: unknown,
  options: ReadonlyArray<Option>,
): E.Either<string, Setting | undefined> => {
  if (!isScalar(node) || typeof node.value !== 'boolean') return E.left('True or false.')
  const meant = node.value ? option : oppositeOf(option, options)
  return E.right(meant && { option: meant, value: !meant.negate, words: [`--${nameOf(meant)}`] })
}

const valueSetting = (option: Option, node: unknown, folder: string): E.Either<string, Setting> => {
  const flag = `--${nameOf(option)}`
  const nodes = isSeq(node) && collects(option) ? node.items : [node]
  let value: unknown = option.defaultValue
  const words: string[] = []
  for (const each of nodes) {
    const text = takesPath(option) ? pathOf(each, folder) : textOf(each)
    if (text === undefined) return E.left(collects(option) ? 'A value, or a list of values.' : 'One value.')
    const next = parsed(option, text, value)
    if (E.isLeft(next)) return next
    value = next.right
    words.push(`${flag}=${text}`)
  }
  return E.right({ option, value, words })
}

/** The configure tools spell a switch with `enable-` or `disable-`, and their files with underscores. */
const nearest = (name: string, names: ReadonlyArray<string>): string | undefined => {
  const plain = name
    .replaceAll('_', '-')
    .replace(/^enable-/, '')
    .replace(/^disable-/, 'no-')
  return names.includes(plain) ? plain : closest(name, names)
}

/**
 * Reads settings, which have the long names of the command's options. Left: all mistakes, each with its line.
 */
export const readSettings = (
  file: string,
  source: string,
  options: ReadonlyArray<Option>,
): E.Either<string, ReadonlyArray<Setting>> => {
  const lines = new LineCounter()
  const problems: string[] = []
  const complain = (position: number, message: string): void =>
    void problems.push(`${file}:${lines.linePos(position).line}: ${message}`)
  const document = parseDocument(source, { lineCounter: lines, prettyErrors: false })
  for (const { pos, message } of document.errors) complain(pos[0], message)
  const { contents } = document
  if (problems.length === 0 && contents !== null && !isMap(contents))
    complain(0, 'lines such as "port: 4581" are expected')
  if (problems.length > 0) return E.left(problems.join('\n'))

  const settings: Setting[] = []
  const read = ({ key, value }: Pair): void => {
    const position = isScalar(key) ? (key.range?.[0] ?? 0) : 0
    const name = String(isScalar(key) ? key.value : key)
    const option = options.find((each) => nameOf(each) === name)
    if (option === undefined) {
      const near = nearest(name, options.map(nameOf))
      return complain(position, `there is no setting '${name}'${near === undefined ? '' : `; did you mean ${near}?`}`)
    }
    const isFlag = option.isBoolean() || option.negate
    const setting = isFlag ? flagSetting(option, value, options) : valueSetting(option, value, dirname(file))
    if (E.isLeft(setting)) complain(position, `${name}: ${setting.left}`)
    else if (setting.right !== undefined) settings.push(setting.right)
  }
  if (isMap(contents)) contents.items.forEach(read)
  return problems.length > 0 ? E.left(problems.join('\n')) : E.right(settings)
}

/** The data folder in a settings file. `undefined`: the file names none, or is invalid. */
export const dataFolderIn = (file: string, source: string): string | undefined => {
  const { contents, errors } = parseDocument(source)
  return errors.length === 0 && isMap(contents) ? pathOf(contents.get('data', true), dirname(file)) : undefined
}
