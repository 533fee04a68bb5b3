import { isAbsolute } from 'node:path'
import { type Environment, system } from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/base'

/** The syntax for commands that the user pastes into a shell. */
export type Shell = Readonly<{
  /** The default of `hsmlab env --format`. */
  format: 'shell' | 'powershell'
  /** Quotes text as one argument. */
  word: (text: string) => string
  /** The line that sets the variables of `hsmlab env`, for a data folder or the default one. */
  enter: (dataDirectory?: string) => string
  /** The value of an environment variable as one argument. `suffix` follows it, and must need no quoting. */
  variable: (name: string, suffix?: string) => string
  /** A relative folder starts at the shell's current folder. */
  addToPath: (folder: string) => string
}>

const envCommand = (word: Shell['word'], dataDirectory?: string): string =>
  dataDirectory === undefined ? 'hsmlab env' : `hsmlab env --data ${word(dataDirectory)}`

const posix: Shell = {
  format: 'shell',
  word: shellWord,
  enter: (dataDirectory) => `eval "$(${envCommand(shellWord, dataDirectory)})"`,
  variable: (name, suffix = '') => `"$${name}${suffix}"`,
  addToPath: (folder) => `export PATH=${isAbsolute(folder) ? '' : '"$PWD"/'}${shellWord(folder)}:"$PATH"`,
}

/** PowerShell also treats typographic quotes as string delimiters (about_Quoting_Rules). */
const quoted = (text: string): string => `'${text.replaceAll(/['‘’‚‛]/g, '$&$&')}'`
const powershellWord = (text: string): string => (/^[\w.:\\/-]+$/.test(text) ? text : quoted(text))

const powershell: Shell = {
  format: 'powershell',
  word: powershellWord,
  enter: (dataDirectory) => `${envCommand(powershellWord, dataDirectory)} | Invoke-Expression`,
  variable: (name, suffix = '') => `"$env:${name}${suffix}"`,
  addToPath: (folder) => `$env:PATH = ${isAbsolute(folder) ? '' : '"$PWD\\" + '}${quoted(`${folder};`)} + $env:PATH`,
}

/** Guesses the user's shell. Git Bash sets MSYSTEM. PowerShell and cmd cannot be distinguished by their environment. */
export const ownShell = (environment: Environment = process.env): Shell =>
  system.shell === 'powershell' && !environment['MSYSTEM'] ? powershell : posix
