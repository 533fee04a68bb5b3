import * as E from 'fp-ts/lib/Either.js'
import { closest } from '@hsmlab/base'
import { LENIENCIES, type Leniency, type StrictMode } from '@hsmlab/ports'

type Environment = Readonly<Record<string, string | undefined>>

/** Parses names of rules, separated by commas or spaces. Left: a message about an unknown name. */
export const readRules = (text: string): E.Either<string, ReadonlyArray<Leniency>> => {
  const names = text.split(/[\s,]+/).filter((name) => name !== '')
  const unknown = names.find((name) => !LENIENCIES.some((rule) => rule === name))
  if (unknown === undefined) return E.right(LENIENCIES.filter((rule) => names.includes(rule)))
  const near = closest(unknown, LENIENCIES)
  const hint = near === undefined ? 'A refusal and "hsmlab why" name their rule.' : `Did you mean ${near}?`
  return E.left(`There is no rule ${unknown}. ${hint}`)
}

/** The mode of the options `typed`. `HSMLAB_STRICT` and `HSMLAB_ALLOW_RULE` stand in for missing ones. Left: an invalid variable. */
export const readStrictMode = (environment: Environment, typed: StrictMode = {}): E.Either<string, StrictMode> => {
  const { HSMLAB_STRICT: strict = '', HSMLAB_ALLOW_RULE: allowed = '' } = environment
  if (!['', 'true', 'false'].includes(strict))
    return E.left(`HSMLAB_STRICT: ${strict}. Set it to true or false, or unset it for the default rules.`)
  const allowedRules = typed.allowedRules?.length ? E.right(typed.allowedRules) : readRules(allowed)
  if (E.isLeft(allowedRules)) return E.left(`HSMLAB_ALLOW_RULE: ${allowedRules.left}`)
  return E.right({
    strict: typed.strict ?? (strict === '' ? undefined : strict === 'true'),
    allowedRules: allowedRules.right,
  })
}

/** The variables from which `readStrictMode` reads this mode in another process. */
export const strictVariables = ({ strict, allowedRules = [] }: StrictMode): Readonly<Record<string, string>> => ({
  HSMLAB_STRICT: String(strict ?? ''),
  HSMLAB_ALLOW_RULE: allowedRules.join(),
})
