import { shellWord } from '@hsmlab/base'
import { PROFILE_VARIABLES, type Variable } from '@hsmlab/instance'

/** An unquoted `eval $(hsmlab env)` joins the lines. `export` tolerates that. `unset` does not, so it comes first, with a semicolon. */
const shell = ({ name, value }: Variable): string =>
  value === '' ? `unset ${name};` : `export ${name}=${shellWord(value)}`

/** Returns a delimiter that does not occur as a line in `value`. */
const delimiterFor = (value: string): string => {
  const lines = value.split(/\r?\n/)
  let delimiter = 'HSMLAB_END'
  while (lines.includes(delimiter)) delimiter += '_'
  return delimiter
}

/**
 * A line of the file that `$GITHUB_ENV` names ("Workflow commands for GitHub Actions", "Setting an environment
 * variable").
 */
const github = ({ name, value }: Variable): string => {
  if (!/[\r\n]/.test(value)) return `${name}=${value}`
  const delimiter = delimiterFor(value)
  return `${name}<<${delimiter}\n${value}\n${delimiter}`
}

const ESCAPED: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r' }

/**
 * All readers of dotenv files accept plain values and single quotes. Plain values get no quotes, because docker's
 * `--env-file` and GitLab's dotenv reports would take the quotes as part of the value.
 */
const dotenv = ({ name, value }: Variable): string => {
  if (shellWord(value) === value || value === '') return `${name}=${value}`
  if (!value.includes("'")) return `${name}='${value}'`
  return `${name}="${value.replaceAll(/["\\$`]/g, '\\$&').replaceAll(/[\r\n]/g, (end) => ESCAPED[end] ?? end)}"`
}

/** Quotes text as one argument for the fish shell. */
export const fishWord = (text: string): string => `'${text.replaceAll(/['\\]/g, '\\$&')}'`

/** One fish shell can hide a universal variable only behind an empty value, and botocore refuses an empty profile name. */
const hideUniversal = (name: string): string =>
  PROFILE_VARIABLES.includes(name)
    ? `echo ${fishWord(`hsmlab: The universal variable ${name} overrides hsmlab's access keys. Remove it with: set -e -U ${name}`)} >&2`
    : `set -gx ${name} ''`

const fish = ({ name, value }: Variable): string =>
  value === ''
    ? `set -e -g ${name}; if set -qUx ${name}; ${hideUniversal(name)}; end`
    : `set -gx ${name} ${fishWord(value)}`

/**
 * Quotes text as one PowerShell expression. The result is ASCII, because PowerShell decodes a program's output with the console's code
 * page, and treats typographic quotes as quotes.
 */
const powershellText = (text: string): string =>
  `'${text.replaceAll("'", "''").replaceAll(/[^ -~]/g, (unit) => `' + [char]${unit.charCodeAt(0)} + '`)}'`

const powershell = ({ name, value }: Variable): string =>
  `$env:${name} = ${value === '' ? '$null' : powershellText(value)}`

/** Formats a line for a `for /f` loop, which performs no expansion. cmd cannot represent a line break in a value. */
const cmd = ({ name, value }: Variable): string => `set "${name}=${value.replaceAll(/[\r\n]+/g, ' ')}"`

const FORMATS = { shell, github, dotenv, fish, powershell, cmd } as const

/** The format `json` is the same as the output of `--json`. */
export type EnvFormat = keyof typeof FORMATS | 'json'
export const ENV_FORMATS: ReadonlyArray<string> = [...Object.keys(FORMATS), 'json']

/** The variables as lines of the given format. A shell unsets those that are empty. */
export const envText = (variables: ReadonlyArray<Variable>, format: Exclude<EnvFormat, 'json'>): string =>
  variables
    .toSorted((one, other) => (format === 'shell' ? Number(one.value !== '') - Number(other.value !== '') : 0))
    .map(FORMATS[format])
    .join('\n')
