/** The variables that steer the clients of this process, and its children, to a cluster. The protection is in `guard/`. */

import type { Environment } from '@hsmlab/adapter-node/local'

/** An empty value unsets the variable. */
export type Changes = Readonly<Record<string, string>>

/** Tests have no reason to change this variable, so its loss shows that one has restored or cleared the whole environment. */
const MARKER = 'HSMLAB_DATA'

let applied: Readonly<{ changes: Changes; before: Environment }> | undefined

const setVariable = (name: string, value: string | undefined): void => {
  if (value === undefined) Reflect.deleteProperty(process.env, name)
  else process.env[name] = value
}

/** The environment with the user's own AWS settings, also while those of a cluster are applied. */
export const shellEnvironment = (): Environment => ({
  ...process.env,
  ...Object.fromEntries(Object.entries(applied?.before ?? {}).filter(([name]) => name.startsWith('AWS_'))),
})

/** Restores the environment, if these changes are applied. */
export const restoreVariables = (changes: Changes): void => {
  if (applied?.changes !== changes) return
  for (const [name, value] of Object.entries(applied.before)) setVariable(name, value)
  applied = undefined
}

/** Applies changes in the place of any others. A repeated call keeps the values that the suite has chosen since. */
export const applyVariables = (changes: Changes): void => {
  if (applied?.changes !== changes) {
    if (applied !== undefined) restoreVariables(applied.changes)
    applied = { changes, before: Object.fromEntries(Object.keys(changes).map((name) => [name, process.env[name]])) }
  } else if (process.env[MARKER] === changes[MARKER]) return
  for (const [name, value] of Object.entries(changes))
    if ([undefined, applied.before[name]].includes(process.env[name])) setVariable(name, value || undefined)
}
