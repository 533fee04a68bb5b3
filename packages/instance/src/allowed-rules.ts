import * as E from 'fp-ts/lib/Either.js'
import { closest } from '@hsmlab/event-sourcing'
import { LENIENCIES, type Leniency } from '@hsmlab/ports'

type Rules = E.Either<string, ReadonlyArray<Leniency>>

/** Parses names of strict mode's rules, separated by commas or spaces. Left: a message about an unknown name. */
export const readRules = (text: string): Rules => {
  const names = text.split(/[\s,]+/).filter((name) => name !== '')
  const unknown = names.find((name) => !LENIENCIES.some((rule) => rule === name))
  if (unknown === undefined) return E.right(LENIENCIES.filter((rule) => names.includes(rule)))
  const near = closest(unknown, LENIENCIES)
  const hint = near === undefined ? 'A refusal and "hsmlab why" name their rule.' : `Did you mean ${near}?`
  return E.left(`Strict mode has no rule ${unknown}. ${hint}`)
}

/** The rules of `--allow-rule`, or else those of `HSMLAB_ALLOW_RULE`. */
export const allowedRulesOf = (
  environment: Readonly<Record<string, string | undefined>>,
  typed: ReadonlyArray<Leniency> = [],
): Rules =>
  typed.length > 0
    ? E.right(typed)
    : E.mapLeft((why: string) => `HSMLAB_ALLOW_RULE: ${why}`)(readRules(environment['HSMLAB_ALLOW_RULE'] ?? ''))
