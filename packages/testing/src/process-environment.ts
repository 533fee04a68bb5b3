/** The variables that steer the clients of this process, and its children, to a cluster. The protection is in `guard/`. */

import { runInThisContext } from 'node:vm'
import type { Environment } from '@hsmlab/adapter-node/local'

/** An empty value unsets the variable. */
export type Changes = Readonly<Record<string, string>>

/** Tests have no reason to change this variable, so its loss shows that one has restored or cleared the whole environment. */
const MARKER = 'HSMLAB_DATA'

let applied: Readonly<{ changes: Changes; before: Environment }> | undefined

/** The OpenSSL provider reads these from the real environment, of which jest gives a test only a copy. */
const READ_BY_PROVIDER = new Set(['HSMLAB_DATA', 'HSMLAB_PKCS11_SOCKET'])

const setVariable = (name: string, value: string | undefined): void => {
  const real = READ_BY_PROVIDER.has(name) ? [runInThisContext('process.env') as NodeJS.ProcessEnv] : []
  for (const env of [process.env, ...real]) {
    if (value === undefined) Reflect.deleteProperty(env, name)
    else env[name] = value
  }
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
