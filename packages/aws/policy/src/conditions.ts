import { spellingsOf } from './arn.ts'
import { ADDRESS, BINARY, BOOLEAN, isInRange, MOMENT, NUMBER, type ValueKind } from './condition-values.ts'
import { filledIn, matchesArn, matchesFilled, withoutWildcards } from './pattern.ts'
import type { RequestContext } from './request-context.ts'

/** Operator → condition key → the values that the policy compares with. */
export type Conditions = Readonly<Record<string, Readonly<Record<string, ReadonlyArray<string>>>>>

/** Whether a value of the request matches a value of the policy. */
type Test = (wanted: string, value: string) => boolean
type Operator = Readonly<{
  test: Test
  isNegated: boolean
  /** Default: any text, which may contain variables such as `${aws:username}`. */
  kind?: ValueKind<unknown>
}>

const same: Test = (wanted, value) => withoutWildcards(wanted) === value
const sameIgnoringCase: Test = (wanted, value) => same(wanted.toLowerCase(), value.toLowerCase())

const positive = (test: Test): Operator => ({ test, isNegated: false })
const negative = (test: Test): Operator => ({ test, isNegated: true })

/** An operator for values of one type. A text that cannot be parsed as that type matches nothing. */
const compared = <A>(kind: ValueKind<A>, agree: (wanted: A, value: A) => boolean, isNegated = false): Operator => ({
  kind,
  isNegated,
  test: (wanted, value) => {
    const [one, other] = [kind.read(wanted), kind.read(value)]
    return one !== undefined && other !== undefined && agree(one, other)
  },
})

const ordered = <Prefix extends string>(prefix: Prefix, kind: ValueKind<number>) => ({
  [`${prefix}Equals`]: compared(kind, (wanted, value) => value === wanted),
  [`${prefix}NotEquals`]: compared(kind, (wanted, value) => value === wanted, true),
  [`${prefix}LessThan`]: compared(kind, (wanted, value) => value < wanted),
  [`${prefix}LessThanEquals`]: compared(kind, (wanted, value) => value <= wanted),
  [`${prefix}GreaterThan`]: compared(kind, (wanted, value) => value > wanted),
  [`${prefix}GreaterThanEquals`]: compared(kind, (wanted, value) => value >= wanted),
})

/** "IAM JSON policy elements: Condition operators". */
const OPERATORS: Readonly<Record<string, Operator>> = {
  StringEquals: positive(same),
  StringNotEquals: negative(same),
  StringEqualsIgnoreCase: positive(sameIgnoringCase),
  StringNotEqualsIgnoreCase: negative(sameIgnoringCase),
  StringLike: positive(matchesFilled),
  StringNotLike: negative(matchesFilled),
  ...ordered('Numeric', NUMBER),
  ...ordered('Date', MOMENT),
  Bool: compared(BOOLEAN, (wanted, value) => wanted === value),
  BinaryEquals: compared(BINARY, (wanted, value) => wanted === value),
  IpAddress: compared(ADDRESS, isInRange),
  NotIpAddress: compared(ADDRESS, isInRange, true),
  ArnEquals: positive(matchesArn),
  ArnLike: positive(matchesArn),
  ArnNotEquals: negative(matchesArn),
  ArnNotLike: negative(matchesArn),
}
const NULL = 'Null'

export const OPERATOR_NAMES: ReadonlyArray<string> = [...Object.keys(OPERATORS), NULL]

const FORM = /^(?:(ForAllValues|ForAnyValue):)?([A-Za-z]+?)(IfExists)?$/

type OperatorName = Readonly<{ name: string; set: string | undefined; ifExists: boolean }>

const askedOf = (operator: string): OperatorName => {
  const [, set, name = '', ifExists] = FORM.exec(operator) ?? []
  return { name, set, ifExists: ifExists !== undefined }
}

/** An operator's name without prefix and suffix: `StringLike` for `ForAnyValue:StringLikeIfExists`. */
export const bareOperator = (operator: string): string => askedOf(operator).name || operator

export const isOperator = (operator: string): boolean =>
  operator === NULL || Object.hasOwn(OPERATORS, askedOf(operator).name)

/** Describes the values that the operator expects, if any of `values` is invalid. Otherwise returns `undefined`. */
export const expectedFormatOf = (operator: string, values: ReadonlyArray<string>): string | undefined => {
  const kind = operator === NULL ? BOOLEAN : OPERATORS[askedOf(operator).name]?.kind
  return kind === undefined || values.every((value) => kind.read(value) !== undefined) ? undefined : kind.name
}

const holdsFor = (
  operator: string,
  wanted: ReadonlyArray<string>,
  key: string,
  context: RequestContext,
  variables: RequestContext | undefined,
  isDeny: boolean,
): boolean => {
  const values = context.get(key.toLowerCase())
  if (operator === NULL) {
    const isMissing = values === undefined || values.isDefault === true
    return wanted.some((text) => (text.toLowerCase() === 'true') === isMissing)
  }
  const { name, set, ifExists } = askedOf(operator)
  const known = OPERATORS[name]
  if (known === undefined) return false
  const { test, isNegated, kind } = known
  if (values === undefined) return ifExists || set === 'ForAllValues' || (isNegated && set === undefined)
  const filled = kind === undefined ? wanted.flatMap((text) => filledIn(text, variables) ?? []) : wanted
  const isRestriction = isDeny !== isNegated
  const agrees = (value: string): boolean =>
    (isRestriction ? spellingsOf(value) : [value]).some((one) => filled.some((text) => test(text, one))) !== isNegated
  return set === 'ForAnyValue' ? values.some(agrees) : values.every(agrees)
}

/**
 * The first condition that is false, or `undefined` if all are true. Several values of one key are alternatives. See `filledIn` for
 * `variables`.
 */
export const failedCondition = (
  conditions: Conditions,
  context: RequestContext,
  variables: RequestContext | undefined,
  isDeny: boolean,
): Readonly<{ operator: string; key: string; wanted: ReadonlyArray<string> }> | undefined => {
  for (const [operator, keys] of Object.entries(conditions)) {
    for (const [key, wanted] of Object.entries(keys)) {
      if (!holdsFor(operator, wanted, key, context, variables, isDeny)) return { operator, key, wanted }
    }
  }
  return undefined
}
