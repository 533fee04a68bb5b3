import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { closest } from '@hsmlab/base'
import { keyProblem } from './condition-keys.ts'
import { bareOperator, expectedFormatOf, type Conditions, isOperator, OPERATOR_NAMES } from './conditions.ts'
import { members, oneOrMore, optional, table, text } from './document.ts'

/** The patterns of `Action` or `Resource`. `isExcluded` means `NotAction` or `NotResource`. */
export type Names = Readonly<{ patterns: ReadonlyArray<string>; isExcluded: boolean }>
export type Statement = Readonly<{
  sid?: string
  effect: 'Allow' | 'Deny'
  actions: Names
  resources: Names
  conditions: Conditions
  /** Only documents with `"Version": "2012-10-17"` support variables such as `${aws:username}`. */
  hasVariables: boolean
}>

const Action = text('an action such as cloudhsm:Describe*, or *', /^(\*|[a-zA-Z0-9-]+:[a-zA-Z0-9*?]+)$/)
const Resource = text('an ARN, or *', /^(\*|arn:.+|\$\{.+)$/)
const Value = new t.Type<string>(
  'a text, a number, true or false',
  t.string.is,
  (value, context) =>
    ['string', 'number', 'boolean'].includes(typeof value) ? t.success(String(value)) : t.failure(value, context),
  t.identity,
)
const operatorProblem = (operator: string): string => {
  const near = closest(bareOperator(operator), OPERATOR_NAMES)
  const hint = near === undefined ? `operators are ${OPERATOR_NAMES.join(', ')}` : `did you mean ${near}?`
  return `there is no such operator; ${hint}`
}
const Operator = new t.Type<string>(
  'an operator of conditions',
  t.string.is,
  (value, context) => {
    if (typeof value !== 'string') return t.failure(value, context)
    return isOperator(value) ? t.success(value) : t.failure(value, context, operatorProblem(value))
  },
  t.identity,
)
const ConditionKey = new t.Type<string>(
  'a condition key',
  t.string.is,
  (value, context) => {
    if (typeof value !== 'string' || value === '') return t.failure(value, context)
    const problem = keyProblem(value)
    return problem === undefined ? t.success(value) : t.failure(value, context, problem)
  },
  t.identity,
)
const Keys = table(ConditionKey, oneOrMore(Value), 'values by their condition keys')
const Operators = table(Operator, Keys, 'conditions by their operators')

/** Also checks that each value is valid for its operator. */
const ConditionDocument = new t.Type<Conditions>(
  Operators.name,
  Operators.is,
  (value, context) => {
    const read = Operators.validate(value, context)
    if (E.isLeft(read)) return read
    for (const [operator, keys] of Object.entries(read.right)) {
      for (const [key, values] of Object.entries(keys)) {
        const expected = expectedFormatOf(operator, values)
        if (expected === undefined) continue
        const place = t.appendContext(t.appendContext(context, operator, Keys), key, Value)
        return t.failure(value, place, `${operator} compares with ${expected}`)
      }
    }
    return read
  },
  t.identity,
)

/** AWS's own examples have `"Sid": ""`. */
const Label = text('a text', /^/)

/** The elements that statements have in all types of policy. */
export const STATEMENT = {
  Sid: optional(Label),
  Effect: t.keyof({ Allow: null, Deny: null }, 'Allow or Deny'),
  Action: optional(oneOrMore(Action)),
  NotAction: optional(oneOrMore(Action)),
  Resource: optional(oneOrMore(Resource)),
  NotResource: optional(oneOrMore(Resource)),
  Condition: optional(ConditionDocument),
}
const VERSION = '2012-10-17'

const documentOf = <A>(statement: t.Type<A>) =>
  members({
    Version: optional(t.keyof({ [VERSION]: null, '2008-10-17': null }, '2012-10-17 or 2008-10-17')),
    Id: optional(Label),
    Statement: oneOrMore(statement),
  })

type OptionalList = ReadonlyArray<string> | undefined

/** Exactly one of the two elements must be present. */
const namesOf = (included: OptionalList, excluded: OptionalList): Names | undefined => {
  const patterns = included ?? excluded
  if (patterns === undefined || (included !== undefined && excluded !== undefined)) return undefined
  return { patterns, isExcluded: included === undefined }
}

type StatementDocument = t.TypeOf<t.TypeC<typeof STATEMENT>>

export const statementOf = (document: StatementDocument, version: string | undefined): E.Either<string, Statement> => {
  const actions = namesOf(document.Action, document.NotAction)
  if (actions === undefined) return E.left('a statement has either Action or NotAction')
  const resources = namesOf(document.Resource, document.NotResource)
  if (resources === undefined) return E.left('a statement has either Resource or NotResource')
  const { Sid: sid = '', Effect: effect, Condition: conditions = {} } = document
  return E.right({
    ...(sid !== '' && { sid }),
    effect,
    actions,
    resources,
    conditions,
    hasVariables: version === VERSION,
  })
}

/** Decodes a policy document. Its version determines how the statements are read. */
export const policyCodec = <A, S extends Statement>(
  name: string,
  statement: t.Type<A>,
  read: (document: A, version: string | undefined) => E.Either<string, S>,
): t.Type<ReadonlyArray<S>> => {
  const codec = documentOf(statement)
  return new t.Type<ReadonlyArray<S>>(
    name,
    (value): value is ReadonlyArray<S> => Array.isArray(value),
    (value, context) => {
      const document = codec.validate(value, context)
      if (E.isLeft(document)) return document
      const { Version: version, Statement: statements } = document.right
      const policy = E.traverseArray((each: A) => read(each, version))(statements)
      return E.isLeft(policy) ? t.failure(value, context, policy.left) : policy
    },
    t.identity,
  )
}
