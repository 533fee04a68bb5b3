import { type Environment, system } from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/user-files'

/** The syntax for commands that the user pastes into a shell. */
export type Shell = Readonly<{
  /** The default of `hsmlab env --format`. */
  format: 'shell' | 'powershell'
  /** Quotes text as one argument. */
  word: (text: string) => string
  /** The line that sets the variables of `hsmlab env`, for a data folder or the default one. */
  enter: (dataDirectory?: string) => string
  addToPath: (folder: string) => string
}>

const envCommand = (word: Shell['word'], dataDirectory?: string): string =>
  dataDirectory === undefined ? 'hsmlab env' : `hsmlab env --data ${word(dataDirectory)}`

const posix: Shell = {
  format: 'shell',
  word: shellWord,
  enter: (dataDirectory) => `eval "$(${envCommand(shellWord, dataDirectory)})"`,
  addToPath: (folder) => `export PATH=${shellWord(folder)}:"$PATH"`,
}

/** PowerShell also treats typographic quotes as string delimiters (about_Quoting_Rules). */
const quoted = (text: string): string => `'${text.replaceAll(/['‘’‚‛]/g, '$&$&')}'`
const powershellWord = (text: string): string => (/^[\w.:\\/-]+$/.test(text) ? text : quoted(text))

const powershell: Shell = {
  format: 'powershell',
  word: powershellWord,
  enter: (dataDirectory) => `${envCommand(powershellWord, dataDirectory)} | Invoke-Expression`,
  addToPath: (folder) => `$env:PATH = ${quoted(`${folder};`)} + $env:PATH`,
}

/** Guesses the user's shell. Git Bash sets MSYSTEM. PowerShell and cmd cannot be distinguished by their environment. */
export const ownShell = (environment: Environment = process.env): Shell =>
  system.shell === 'powershell' && !environment['MSYSTEM'] ? powershell : posix
