/**
 * Searches for a request that a resource policy allows. One made-up request is not enough, because a caller chooses many condition values,
 * such as its role name or its tags. The search makes these choices one after the other, and `decide` has the last word. It skips a choice
 * that no undecided statement reads, and turns back as soon as the Allow fails or a Deny applies.
 */

import { keysIn } from './condition-keys.ts'
import { NUMBER } from './condition-values.ts'
import { applies, decide, isAbout, namesAction, type PolicyRequest } from './decide.ts'
import { filledIn, withoutWildcards } from './pattern.ts'
import { type ConditionValues, type RequestContext, requestContext } from './request-context.ts'
import type { ResourcePolicy, ResourceStatement } from './resource-policy.ts'
import { sampleTexts, type TextForm } from './sample-texts.ts'

/** The sources of a choice's options. `context` has the values of the earlier choices. */
export interface Sampler {
  readonly context: RequestContext
  /** The patterns with which the statements compare this condition key. */
  readonly patternsOf: (key: string) => ReadonlyArray<string>
  /** One text for each combination of matching patterns. */
  readonly textsFor: (patterns: ReadonlyArray<string>, form?: TextForm) => ReadonlyArray<string>
}

/** Something that the caller chooses, and that determines the condition `keys`. Lists of values from several choices are joined. */
export type Choice = Readonly<{
  keys: ReadonlyArray<string>
  options: (sampler: Sampler) => ReadonlyArray<ConditionValues>
}>

/** All requests of one principal for a resource of the account `owner`. `values` are those that no choice affects. */
export type RequestSpace = Pick<PolicyRequest, 'principal' | 'resource'> &
  Readonly<{ owner: string; values: ConditionValues; choicesByAction: ReadonlyMap<string, ReadonlyArray<Choice>> }>

/** The statements that allow some request, by index. Unless `isComplete`, the search reached a limit, and may have missed some. */
export type AccessSearch = Readonly<{
  statements: ReadonlyArray<Readonly<{ index: number; sid: string | undefined; actions: ReadonlyArray<string> }>>
  isComplete: boolean
}>

/** A statement with only its resources or one of its conditions, and the choices on which that depends. */
type Clause = Readonly<{ statement: ResourceStatement; choices: ReadonlyArray<Choice> }>

const CLAUSE_CHECKS_MAX = 500_000

const isSameKey = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()
const affects = ({ keys }: Choice, read: ReadonlyArray<string>): boolean =>
  keys.some((key) => read.some((other) => isSameKey(key, other)))

const comparisonsOf = ({ conditions }: ResourceStatement) =>
  Object.entries(conditions).flatMap(([operator, keys]) =>
    Object.entries(keys).map(([key, values]) => ({ operator, key, values })),
  )

const clausesOf = (whole: ResourceStatement, choices: ReadonlyArray<Choice>): ReadonlyArray<Clause> =>
  [
    { ...whole, conditions: {} },
    ...comparisonsOf(whole).map(({ operator, key, values }) => ({
      ...whole,
      resources: { patterns: ['*'], isExcluded: false },
      conditions: { [operator]: { [key]: values } },
    })),
  ].map((statement) => {
    const read = keysIn(statement)
    return { statement, choices: choices.filter((choice) => affects(choice, read)) }
  })

/** Turns a value of any operator into patterns that separate its matches from other texts. */
const asPatterns = (operator: string, filled: string): ReadonlyArray<string> => {
  const [text, number] = [withoutWildcards(filled), NUMBER.read(filled)]
  if (/Like|Arn/.test(operator)) return [filled]
  if (operator.includes('Numeric') && number !== undefined) return [number - 1, number, number + 1].map(String)
  return operator.includes('IgnoreCase') ? [text, text.toLowerCase(), text.toUpperCase()] : [text]
}

const patternsIn = (statements: ResourcePolicy, wanted: string, context: RequestContext): ReadonlyArray<string> =>
  statements.flatMap((statement) =>
    comparisonsOf(statement).flatMap(({ operator, key, values }) =>
      values.flatMap((value) => {
        const filled = filledIn(value, statement.hasVariables ? context : undefined)
        if (isSameKey(key, wanted))
          return filled === undefined || operator === 'Null' ? [] : asPatterns(operator, filled)
        // As a variable, the key must equal its part of the value that it is compared with.
        const [, before = '', name = '', rest = ''] =
          /^(.*?)\*?\$\{\s*([^},]*?)\s*(?:,[^}]*)?\}([^*]*)/.exec(value) ?? []
        const compared = isSameKey(name, wanted) ? context.get(key.toLowerCase()) : undefined
        return compared?.map((text) => text.slice(before.length, text.length - rest.length)) ?? []
      }),
    ),
  )

const joined = (values: ConditionValues, option: ConditionValues): ConditionValues => {
  const all = new Map(Object.entries(values))
  for (const [key, value] of Object.entries(option)) {
    const known = all.get(key)
    all.set(key, typeof known === 'object' && typeof value === 'object' ? [...known, ...value] : (value ?? known))
  }
  return Object.fromEntries(all)
}

/** Finds the Allow statements that let a request of this space through, if the caller's own account allows it too. */
export const searchAccess = (
  policy: ResourcePolicy,
  { principal, resource, owner: account, values: fixed, choicesByAction }: RequestSpace,
): AccessSearch => {
  let checks = 0
  let hasAllSamples = true
  const samples = new Map<string, ReturnType<typeof sampleTexts>>()
  const textsFor: Sampler['textsFor'] = (patterns, form = {}) => {
    const name = JSON.stringify([patterns, form, form.letters?.source])
    const found = samples.get(name) ?? sampleTexts(patterns, form)
    samples.set(name, found)
    hasAllSamples &&= found.isComplete
    return found.texts
  }

  const allChoices = [...new Set([...choicesByAction.values()].flat())]
  const results = new Map<string, boolean>()

  const allows = (allow: ResourceStatement, action: string, offered: ReadonlyArray<Choice>): boolean => {
    const concerns = (statement: ResourceStatement): boolean =>
      isAbout(statement, principal) && namesAction(statement.actions, action)
    if (allow.effect === 'Deny' || !concerns(allow) || checks > CLAUSE_CHECKS_MAX) return false
    const statements = [allow, ...policy.filter((each) => each.effect === 'Deny' && concerns(each))]
    const read = statements.flatMap(keysIn)
    const choices = offered.filter((choice) => affects(choice, read))
    // Most actions have the same statements and choices, and so the same result.
    const name = `${statements.map((each) => policy.indexOf(each)).join()} ${choices.map((each) => allChoices.indexOf(each)).join()}`
    const known = results.get(name)
    if (known !== undefined) return known
    const clauses = statements.map((statement) => clausesOf(statement, choices))

    const search = (values: ConditionValues, open: ReadonlyArray<Choice>): boolean => {
      checks += clauses.flat().length
      if (checks > CLAUSE_CHECKS_MAX) return false
      const context = requestContext(() => values)
      const request = { principal, action, resource, context }
      const openOf = (clause: Clause) => clause.choices.filter((choice) => open.includes(choice))
      const fails = (clause: Clause): boolean => openOf(clause).length === 0 && !applies(clause.statement, request)
      // For each statement that may still apply, the choices that will decide it.
      const [needed, ...denies] = clauses.map((each) => (each.some(fails) ? undefined : each.flatMap(openOf)))
      if (needed === undefined || denies.some((each) => each?.length === 0)) return false
      const next = open.find((choice) => [needed, ...denies].some((each) => each?.includes(choice)))
      if (next === undefined) return decide({ resource: { account, policy: statements } }, request) === 'allowed'
      const rest = open.filter((choice) => choice !== next)
      return next
        .options({ context, textsFor, patternsOf: (key) => patternsIn(statements, key, context) })
        .some((option) => search(joined(values, option), rest))
    }
    // A pattern is known only after its variables.
    const variables = statements.flatMap((each) => keysIn(each).slice(comparisonsOf(each).length))
    const isVariable = (choice: Choice): number => Number(affects(choice, variables))
    const isAllowed = search(
      fixed,
      choices.toSorted((a, b) => isVariable(b) - isVariable(a)),
    )
    results.set(name, isAllowed)
    return isAllowed
  }

  const statements = policy.flatMap((statement, index) => {
    const actions = [...choicesByAction].flatMap(([action, choices]) =>
      allows(statement, action, choices) ? action : [],
    )
    return actions.length === 0 ? [] : [{ index, sid: statement.sid, actions }]
  })
  return { statements, isComplete: hasAllSamples && checks <= CLAUSE_CHECKS_MAX }
}
