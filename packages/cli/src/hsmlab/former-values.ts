/*
 * Shell code that saves the variables which `hsmlab env` changes, and that restores them. The shell does the work itself, for two reasons:
 * the user's secrets never appear in hsmlab's output, and `docker exec` hides the shell's variables from hsmlab.
 * A variable is saved only the first time, so one restore undoes any number of calls.
 */
import type { Environment } from '@hsmlab/adapter-node/local'
import { SAVED_BY_ENV } from '@hsmlab/instance'
import { type EnvFormat, envText } from './env-format.ts'

/** The names of the changed variables, each after a comma. */
export const CHANGED = `${SAVED_BY_ENV}CHANGED`
/** The prefix of a saved value. The copy is exported if the original was, and is missing if the original was unset. */
const OLD = `${SAVED_BY_ENV}OLD_`

export type FormerValues = Readonly<{
  save: (names: ReadonlyArray<string>, environment: Environment) => string
  restore: (environment: Environment) => string
}>

/** POSIX has no test for an exported variable. It is one if the list of exports changes without it. */
const shellCopy = (from: string, to: string): string =>
  `if eval "test -n \\"\\\${${from}+x}\\""; then eval "${to}=\\$${from}"; ` +
  `test "$(export -p)" = "$(unset "${from}"; export -p)" || export "${to}"; fi`

/** Each part ends with a semicolon, because an unquoted `eval $(hsmlab env)` joins the lines. */
const shell: FormerValues = {
  save: (names) =>
    `for _hsmlab in ${names.join(' ')}; do case \${${CHANGED}-}, in *,$_hsmlab,*) continue;; esac; ` +
    `export ${CHANGED}="\${${CHANGED}-},$_hsmlab"; ${shellCopy('$_hsmlab', `${OLD}$_hsmlab`)}; done; unset _hsmlab;`,
  restore: () =>
    [
      `while case \${${CHANGED}-} in *,*) true;; *) false;; esac; do`,
      `  _hsmlab=\${${CHANGED}##*,}; ${CHANGED}=\${${CHANGED}%,*}; unset "$_hsmlab";`,
      `  ${shellCopy(`${OLD}$_hsmlab`, '$_hsmlab')};`,
      `  unset "${OLD}$_hsmlab";`,
      `done; unset _hsmlab ${CHANGED}`,
    ].join('\n'),
}

/** Only global variables are changed. A universal variable is shadowed, and comes back by itself. */
const fishCopy = (from: string, to: string): string =>
  `if set -qgx ${from}; set -l from ${from}; set -gx ${to} $$from; else if set -qg ${from}; set -l from ${from}; set -gu ${to} $$from; end`

const FISH_CHANGED = `(string split -n , -- "$${CHANGED}")`

const fish: FormerValues = {
  save: (names) =>
    `begin; for _hsmlab in ${names.join(' ')}; contains $_hsmlab ${FISH_CHANGED}; and continue; ` +
    `set -gx ${CHANGED} "$${CHANGED},$_hsmlab"; ${fishCopy('$_hsmlab', `${OLD}$_hsmlab`)}; end; end`,
  restore: () =>
    [
      `begin; for _hsmlab in ${FISH_CHANGED}`,
      '  set -e -g $_hsmlab',
      `  ${fishCopy(`${OLD}$_hsmlab`, '$_hsmlab')}`,
      `  set -e -g ${OLD}$_hsmlab`,
      `end; end; set -e -g ${CHANGED}; true`,
    ].join('\n'),
}

const POWERSHELL_CHANGED = `("$env:${CHANGED}" -split ',' -ne '')`

/** `Invoke-Expression` runs each line alone. The copies are removed last, because NO_PROXY and no_proxy are one variable on Windows. */
const powershell: FormerValues = {
  save: (names) =>
    `-split '${names.join(' ')}' | Where-Object { $_ -cnotin ${POWERSHELL_CHANGED} } | ` +
    `ForEach-Object { $env:${CHANGED} += ",$_"; if (Test-Path "env:$_") { Copy-Item "env:$_" "env:${OLD}$_" } }`,
  restore: () =>
    [
      `${POWERSHELL_CHANGED} | ForEach-Object { if (Test-Path "env:${OLD}$_") { Copy-Item "env:${OLD}$_" "env:$_" } elseif (Test-Path "env:$_") { Remove-Item "env:$_" } }`,
      `Remove-Item env:${OLD}*, env:${CHANGED}*`,
    ].join('\n'),
}

const changedIn = (environment: Environment): ReadonlyArray<string> =>
  (environment[CHANGED] ?? '').split(',').filter(Boolean)

/** The loop that reads the lines can only run `set`, with no expansion. So the lines contain the values. */
const cmd: FormerValues = {
  save: (names, environment) => {
    const fresh = names.filter((name) => !changedIn(environment).includes(name))
    const copies = fresh.flatMap((name) => (environment[name] ? { name: OLD + name, value: environment[name] } : []))
    const value = ['', ...changedIn(environment), ...fresh].join(',')
    return envText([...copies, { name: CHANGED, value }], 'cmd')
  },
  restore: (environment) => {
    const restored = changedIn(environment).map((name) => ({ name, value: environment[OLD + name] ?? '' }))
    const copies = restored.filter(({ value }) => value !== '').map(({ name }) => OLD + name)
    const removed = restored.length === 0 ? [] : [...copies, CHANGED].map((name) => ({ name, value: '' }))
    return envText([...restored, ...removed], 'cmd')
  },
}

/** The other formats are files, which cannot be undone. */
export const FORMER_VALUES: Readonly<Partial<Record<EnvFormat, FormerValues>>> = { shell, fish, powershell, cmd }
