/**
 * A hint such as "remove it with: hsmlab reset" acts on the default folder, which is the wrong one if the user has named another. Hints
 * come from many packages and from running services, and none of them knows what the user typed. They are therefore written without a
 * folder, and completed here when they are printed.
 *
 * A hint is a command after a lead-in, such as a colon or "see". The definitions of the commands say whether it takes `--data`, and where
 * its arguments end. Text in quotes or in `verbatim` belongs to the user, and stays as it is.
 */

import type { Command } from 'commander'
import { withoutCodes } from '../colour.ts'

/** The values are quoted for the shell. `isTyped`: the folder comes from `--data`, and not from a variable. */
export type HintTarget = Readonly<{ folder: string; isTyped: boolean }> | Readonly<{ url: string }>

const QUOTED_OR_COMMAND = /(?<!\))"(?!\$\(hsmlab )(?:[^"\\\n]|\\.)*"|(?<=[ =])'[^'\n]*'|hsmlab(?= [a-z])/g
const LEAD_IN = /(?:^ *|[:.,] +`?|\$\(|&& |\b(?:[Ss]ee|[Uu]se|with|or|and|then|from) |\blog \()$/
const FOR_ANOTHER_HOST = /(?:\bthere(?: first)?| host|[Ww]here the instance runs[^.:]*): $/
/** It leaves room for colour codes. */
const LEAD_IN_LENGTH_MAX = 200

/** One argument. Punctuation at its end belongs to the sentence. */
const ARGUMENT = /^ (?!-- )(?:'[^'\n]*'|\\'|[^\s'"`()<>|&#;.,:]|[.,:](?=[\w/.]))+/

/** With these options a command names its instance already, or needs none. */
const COMPLETE = ['--data', '--help', '--fresh']

/** These commands may start an instance of their own, unless they get `--data`. */
export const mayStartOwnInstance = (command: Command): boolean => ['run', 'learn'].includes(command.name())

export const takesData = (command: Command): boolean => command.options.some(({ long }) => long === '--data')

const argumentsIn = (text: string): ReadonlyArray<string> => {
  const found: string[] = []
  let rest = text
  for (let next = ARGUMENT.exec(rest); next !== null; next = ARGUMENT.exec(rest)) {
    found.push(next[0].slice(1))
    rest = rest.slice(next[0].length)
  }
  return found
}

/** The arguments that belong to `command`. If a sentence continues after the command, only its options are certain. */
const ownArguments = (command: Command, args: ReadonlyArray<string>): ReadonlyArray<string> => {
  const declared = command.registeredArguments
  let free = declared.some(({ variadic }) => variadic) ? Infinity : declared.length
  let certain = 0
  for (let at = 0; at < args.length; at += 1) {
    const option = command.options.find(({ long }) => long === args[at])
    if (option?.required === true) at += 1
    if (option !== undefined || args[at] === '--help') certain = at + 1
    else if (free === 0) return args.slice(0, certain)
    else free -= 1
  }
  return args
}

type Hint = Readonly<{ command: Command; args: ReadonlyArray<string> }>

const hintOf = (group: Command, args: ReadonlyArray<string>): Hint => {
  const inner = group.commands.find((each) => each.name() === args[0])
  if (inner === undefined) return { command: group, args: ownArguments(group, args) }
  const hint = hintOf(inner, args.slice(1))
  return { ...hint, args: [inner.name(), ...hint.args] }
}

const completed = (text: string, { command, args }: Hint, target: HintTarget): string => {
  // Incidents refuse a named instance.
  if (!takesData(command) || args.some((each) => COMPLETE.includes(each) || each === 'incidents')) return text
  if ('url' in target) return ['up', 'join'].includes(command.name()) ? text : `HSMLAB_URL=${target.url} ${text}`
  return target.isTyped || !mayStartOwnInstance(command) ? `${text} --data ${target.folder}` : text
}

const nameInLine = (line: string, program: Command, target: HintTarget): string => {
  let [result, copied] = ['', 0]
  for (const { 0: found, index } of line.matchAll(QUOTED_OR_COMMAND)) {
    if (found !== 'hsmlab' || index < copied) continue
    const before = withoutCodes(line.slice(Math.max(0, index - LEAD_IN_LENGTH_MAX), index))
    if (!LEAD_IN.test(before) || FOR_ANOTHER_HOST.test(before)) continue
    const args = argumentsIn(line.slice(index + found.length))
    // The message of an injected error names its origin: "hsmlab chaos call asked for this error."
    if (args[2] === 'asked') continue
    const hint = hintOf(program, args)
    const text = [found, ...hint.args].join(' ')
    result += line.slice(copied, index) + completed(text, hint, target)
    copied = index + text.length
  }
  return result + line.slice(copied)
}

/** Makes each hint in `text` act on `target`. */
export const nameInstance = (text: string, program: Command, target: HintTarget): string =>
  text
    .split('\n')
    .map((line) => (line.includes('hsmlab ') ? nameInLine(line, program, target) : line))
    .join('\n')
