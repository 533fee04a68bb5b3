import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { Tag } from '@hsmlab/domain/cluster'
import { type FileProblem, problemText } from '@hsmlab/user-files'
import { readJson } from '@hsmlab/user-files/json'
import { type Policy, PolicyCodec, type PolicySource, TrustPolicyCodec } from '@hsmlab/policy'
import { members, optional, problemOf, table, text } from '@hsmlab/policy/document'

/** The owner of access keys: a user, a role, or an account's root user, who may do everything. */
export type Principal = Readonly<{
  account: string
  kind: 'user' | 'role' | 'root'
  name: string
  policies: ReadonlyArray<Policy>
  tags?: ReadonlyArray<Tag>
  /** A role's trust policy as JSON. Without it, only the caller's policies decide who may assume the role. */
  trustPolicy?: string | undefined
  /** `policies` as JSON. Only principals from the IAM file have it. */
  documents?: ReadonlyArray<string>
  /** Only principals created through the IAM API have the remaining members. */
  id?: string
  path?: string
  policySources?: ReadonlyArray<PolicySource>
  boundary?: Policy | undefined
  maxSessionSeconds?: number
}>

export type AccessKey = Readonly<{
  accessKeyId: string
  secretAccessKey: string
  /** Set for temporary credentials. Requests must include this token. */
  sessionToken?: string | undefined
  isInactive?: boolean
  principal: Principal
}>

/** Access keys by id. `people` has all principals, including roles without keys, which can be assumed. */
export type Iam = ReadonlyMap<string, AccessKey> & Readonly<{ people: ReadonlyArray<Principal> }>

const KeyCodec = members({
  accessKeyId: text('an access key id: 16 to 128 letters, digits and underscores', /^\w{16,128}$/),
  secretAccessKey: text('a secret access key'),
  sessionToken: optional(text('a session token')),
})
const keys = t.readonlyArray(KeyCodec, 'a list of access keys')
/** Access keys are optional for roles, which can be assumed instead. */
const keysIfAny = new t.Type<t.TypeOf<typeof keys>>(
  keys.name,
  keys.is,
  (value, context) => (value === undefined ? t.success([]) : keys.validate(value, context)),
  t.identity,
)
/** Keeps the JSON of a policy, which the IAM API returns. */
const withDocument = <A>(codec: t.Type<A>): t.Type<Readonly<{ policy: A; document: string }>> =>
  new t.Type<Readonly<{ policy: A; document: string }>>(
    codec.name,
    (value): value is Readonly<{ policy: A; document: string }> => typeof value === 'object',
    (value, context) => {
      const read = codec.validate(value, context)
      return E.isLeft(read) ? read : t.success({ policy: read.right, document: JSON.stringify(value) })
    },
    t.identity,
  )
const PERSON = {
  accessKeys: keysIfAny,
  policies: t.readonlyArray(withDocument(PolicyCodec), 'a list of IAM policy documents'),
  tags: optional(table(text('the key of a tag'), text('the value of a tag', /^/), 'an object of tags')),
}
const PersonName = text('a name of letters, digits and +=,.@_-', /^[\w+=,.@-]{1,64}$/)
const Users = optional(table(PersonName, members(PERSON), 'an object of names'))
const Role = members({ ...PERSON, trustPolicy: optional(withDocument(TrustPolicyCodec)) })
const Roles = optional(table(PersonName, Role, 'an object of names'))

const IamFile = members({
  accounts: table(
    text('an account of 12 digits', /^\d{12}$/),
    members({ root: optional(members({ accessKeys: keys })), users: Users, roles: Roles }),
    'an object of accounts',
  ),
})

type KeyEntry = t.TypeOf<typeof KeyCodec>

const PEOPLE = { users: 'user', roles: 'role' } as const

/** Parses the file of `hsmlab up --iam`. Returns the first error as Left, prefixed with the file name and line. */
export const readIamFile = (text: string, file = 'the IAM file'): E.Either<string, Iam> => {
  const refused = (problem: FileProblem): E.Either<string, never> => E.left(problemText(file, [problem]))
  const json = readJson(text)
  if (E.isLeft(json)) return refused(json.left)
  const { value, lineAt } = json.right
  const read = IamFile.decode(value)
  if (E.isLeft(read)) {
    const { path, message } = problemOf(read.left)
    return refused({ line: lineAt(path), message })
  }
  const iam = new Map<string, AccessKey>()
  const everybody: Principal[] = []
  let twice: FileProblem | undefined
  const add = (principal: Principal, given: ReadonlyArray<KeyEntry>, path: ReadonlyArray<string>): void => {
    everybody.push(principal)
    for (const [i, key] of given.entries()) {
      if (iam.has(key.accessKeyId)) {
        const line = lineAt(['accounts', principal.account, ...path, 'accessKeys', String(i), 'accessKeyId'])
        twice ??= { line, message: `the access key ${key.accessKeyId} is there twice` }
      }
      iam.set(key.accessKeyId, { ...key, principal })
    }
  }
  for (const [account, people] of Object.entries(read.right.accounts)) {
    add({ account, kind: 'root', name: 'root', policies: [] }, people.root?.accessKeys ?? [], ['root'])
    for (const group of ['users', 'roles'] as const) {
      for (const [name, person] of Object.entries(people[group] ?? {})) {
        const { policies: all, accessKeys, tags: given = {}, trustPolicy: trust } = person as t.TypeOf<typeof Role>
        const [policies, documents] = [all.map(({ policy }) => policy), all.map(({ document }) => document)]
        const tags = Object.entries(given).map(([key, value]) => ({ key, value }))
        add(
          { account, kind: PEOPLE[group], name, policies, documents, tags, trustPolicy: trust?.document },
          accessKeys,
          [group, name],
        )
      }
    }
  }
  return twice === undefined ? E.right(Object.assign(iam, { people: everybody })) : refused(twice)
}
