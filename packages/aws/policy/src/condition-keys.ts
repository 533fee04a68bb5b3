import { closest } from '@hsmlab/base'
import { KEYS_WITH_VALUE, KEYS_WITHOUT_VALUE } from './key-table.ts'
import type { Conditions } from './conditions.ts'

const GLOBAL_KEYS = [...KEYS_WITH_VALUE, ...KEYS_WITHOUT_VALUE].filter((key) => key.startsWith('aws:'))
const KNOWN = new Set(GLOBAL_KEYS.map((key) => key.toLowerCase()))
const WITH_VALUE = new Set(KEYS_WITH_VALUE.map((key) => key.toLowerCase()))

/** The table entry for a key: `aws:RequestTag/` for `aws:RequestTag/team`. */
const nameOf = (key: string): string => /^[^:/]*:?[^:/]*[:/]?/.exec(key)?.[0] ?? key

/**
 * Returns a message if a condition key cannot exist. Global keys must be in the table. Keys with the prefix of a service are not checked.
 */
export const keyProblem = (key: string): string | undefined => {
  const name = nameOf(key).toLowerCase()
  // Keys of identity providers have a path before their colon.
  if (key.includes(':') && (!name.startsWith('aws:') || KNOWN.has(name))) return undefined
  const near = closest(name.includes(':') ? name : `aws:${name}`, [...KNOWN])
  const meant = GLOBAL_KEYS.find((known) => known.toLowerCase() === near)
  return `there is no such condition key${meant === undefined ? '' : `; did you mean ${meant}?`}`
}

type Statement = Readonly<{
  resources: Readonly<{ patterns: ReadonlyArray<string> }>
  conditions: Conditions
  hasVariables: boolean
}>

/** Matches `${aws:username}`, but not `${*}`. */
const VARIABLE = /\$\{\s*([^},]*:[^},]*?)\s*[,}]/g

/** The keys that a statement compares, followed by those in its variables. */
export const keysIn = ({ resources, conditions, hasVariables }: Statement): ReadonlyArray<string> => {
  const compared = Object.values(conditions).flatMap((keys) => Object.entries(keys))
  const texts = hasVariables ? [...resources.patterns, ...compared.flatMap(([, values]) => values)] : []
  const variables = texts.flatMap((text) => [...text.matchAll(VARIABLE)].map(([, key = '']) => key))
  return [...compared.map(([key]) => key), ...variables]
}

/** The keys in a policy's conditions and variables that never have a value in hsmlab, including keys that are not in the table. */
export const keysWithoutValue = (policy: ReadonlyArray<Statement>): ReadonlyArray<string> =>
  [...new Set(policy.flatMap(keysIn))].filter((key) => !WITH_VALUE.has(nameOf(key).toLowerCase()))
