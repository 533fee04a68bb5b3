import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { members, oneOrMore, optional, text } from './document.ts'
import type { PrincipalName } from './principal.ts'
import { policyCodec, STATEMENT, type Statement, statementOf } from './statement.ts'

export type ResourceStatement = Statement &
  Readonly<{ principals: Readonly<{ names: ReadonlyArray<PrincipalName>; isExcluded: boolean }> }>
/** A policy that is attached to a resource, such as a backup, a KMS key or a bucket. */
export type ResourcePolicy = ReadonlyArray<ResourceStatement>

/** AWS does not allow a wildcard within a principal's name ("AWS JSON policy elements: Principal"). */
const AwsPrincipal = text(
  'an account of 12 digits, the ARN of a user, a role, a session or an account, or *',
  /^(\*|\d{12}|arn:aws[a-z-]*:(iam|sts)::\d{12}:[^\s*?]+)$/,
)
const PrincipalNames = members({
  AWS: optional(oneOrMore(AwsPrincipal)),
  Service: optional(oneOrMore(text('a service such as cloudtrail.amazonaws.com', /^[a-z0-9.-]+\.[a-z.]+$/))),
  Federated: optional(oneOrMore(text('an identity provider'))),
  CanonicalUser: optional(oneOrMore(text('a canonical user ID', /^[0-9a-f]{64}$/))),
})
const PRINCIPAL_TYPES = ['AWS', 'Service', 'Federated', 'CanonicalUser'] as const
const EVERYBODY: ReadonlyArray<PrincipalName> = [{ type: 'AWS', id: '*' }]

const PrincipalElement = new t.Type<ReadonlyArray<PrincipalName>>(
  '*, or an object with AWS, Service, Federated or CanonicalUser',
  (value): value is ReadonlyArray<PrincipalName> => Array.isArray(value),
  (value, context) => {
    if (value === '*') return t.success(EVERYBODY)
    if (typeof value !== 'object') return t.failure(value, context)
    const read = PrincipalNames.validate(value, context)
    if (E.isLeft(read)) return read
    const names = PRINCIPAL_TYPES.flatMap((type) => (read.right[type] ?? []).map((id) => ({ type, id })))
    return names.length === 0 ? t.failure(value, context) : t.success(names)
  },
  t.identity,
)

const ResourceStatementDocument = members({
  ...STATEMENT,
  Principal: optional(PrincipalElement),
  NotPrincipal: optional(PrincipalElement),
})

type StatementDocument = t.TypeOf<typeof ResourceStatementDocument>

const resourceStatementOf = (
  { Principal: included, NotPrincipal: excluded, ...document }: StatementDocument,
  version: string | undefined,
): E.Either<string, ResourceStatement> => {
  const names = included ?? excluded
  if (names === undefined || (included !== undefined && excluded !== undefined)) {
    return E.left('a statement has either Principal or NotPrincipal')
  }
  const statement = statementOf(document, version)
  if (E.isLeft(statement)) return statement
  return E.right({ ...statement.right, principals: { names, isExcluded: included === undefined } })
}

const orResource = (given: StatementDocument, Resource: ReadonlyArray<string>): StatementDocument =>
  (given.Resource ?? given.NotResource) === undefined ? { ...given, Resource } : given

const orNoAction = (given: StatementDocument): StatementDocument =>
  (given.Action ?? given.NotAction) === undefined ? { ...given, Action: [] } : given

/** Decodes a resource policy. A statement without `Resource` applies to the resource that has the policy. */
export const ResourcePolicyCodec: t.Type<ResourcePolicy> = policyCodec(
  'a resource policy',
  ResourceStatementDocument,
  (given, version) => resourceStatementOf(orResource(given, ['*']), version),
)

/** KMS accepts a statement without `Resource` or `Action`, and it has no effect ("CreateKey", AWS KMS API Reference). */
export const KeyPolicyCodec: t.Type<ResourcePolicy> = policyCodec(
  'a key policy',
  ResourceStatementDocument,
  (given, version) => resourceStatementOf(orNoAction(orResource(given, [])), version),
)

/** Decodes a trust policy, which defines who may assume a role. */
export const TrustPolicyCodec: t.Type<ResourcePolicy> = policyCodec(
  'a trust policy',
  ResourceStatementDocument,
  (given, version) =>
    (given.Resource ?? given.NotResource) === undefined
      ? resourceStatementOf(orResource(given, ['*']), version)
      : E.left('Has prohibited field Resource'),
)
