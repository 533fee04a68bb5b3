import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { decide, denialText, type Policies, PolicyCodec, type Principal, ResourcePolicyCodec } from '../src/index.ts'

const read = <A>(codec: t.Type<A>, statements: ReadonlyArray<object>): A => {
  const decoded = codec.decode({ Version: '2012-10-17', Statement: statements })
  if (E.isLeft(decoded)) throw new Error('the policy is malformed')
  return decoded.right
}
const policy = (...statements: ReadonlyArray<object>) => read(PolicyCodec, statements)
const resourcePolicy = (...statements: ReadonlyArray<object>) => read(ResourcePolicyCodec, statements)

const decided = (policies: Policies, principal: Principal, action: string, resource = '*'): string => {
  const decision = decide(policies, { principal, action, resource, context: new Map() })
  if (decision === 'allowed') return decision
  return `${decision.isExplicit ? 'denied' : 'not allowed'} by ${decision.kind}`
}

const ACCOUNT = '111122223333'
const OTHER = '444455556666'
const iam = (resource: string, account = ACCOUNT): string => `arn:aws:iam::${account}:${resource}`
const userOf = (account: string, name: string): Principal => ({ account, arn: iam(`user/${name}`, account) })
const alice = userOf(ACCOUNT, 'alice')
const bob = userOf(OTHER, 'Bob')
const root: Principal = { account: ACCOUNT, arn: iam('root') }
const SESSION_ARN = `arn:aws:sts::${ACCOUNT}:assumed-role/examplerole/examplerolesessionname`
const session: Principal = { account: ACCOUNT, arn: SESSION_ARN, entityArn: iam('role/examplerole') }

const allow = { Effect: 'Allow', Action: '*', Resource: '*' }
const allowing = (...principals: ReadonlyArray<string>) => resourcePolicy({ ...allow, Principal: { AWS: principals } })

test("Carlos may use his own bucket but not the log bucket, as in AWS's example of policy evaluation", (t) => {
  const carlos = userOf('123456789012', 'carlossalazar')
  const own = ['arn:aws:s3:::carlossalazar/*', 'arn:aws:s3:::carlossalazar']
  const identity = [
    policy(
      { Effect: 'Allow', Action: ['s3:GetBucketLocation', 's3:ListAllMyBuckets'], Resource: 'arn:aws:s3:::*' },
      { Effect: 'Allow', Action: 's3:*', Resource: own },
      { Effect: 'Deny', Action: 's3:*', Resource: 'arn:aws:s3:::*log*' },
    ),
  ]
  const bucket = resourcePolicy({ Effect: 'Allow', Principal: { AWS: carlos.arn }, Action: 's3:*', Resource: own })
  const resource = { account: carlos.account, policy: bucket }
  t.is(
    decided({ identity }, carlos, 's3:PutObject', 'arn:aws:s3:::carlossalazar-logs/a'),
    'denied by identity-based policy',
  )
  t.is(decided({ identity, resource }, carlos, 's3:PutObject', 'arn:aws:s3:::carlossalazar/a'), 'allowed')
  t.is(decided({ identity: [], resource }, carlos, 's3:PutObject', 'arn:aws:s3:::carlossalazar/a'), 'allowed')
})

// "Resource-based policies and implicit denies in other policy types (same account)"
const nothing = { identity: [], session: [] }
for (const [names, principal, expected] of [
  ['the user', alice, 'allowed'],
  ['the session', session, 'allowed'],
  ['the role behind a session', session, 'not allowed by session policy'],
  ['everybody', session, 'allowed'],
  ['the account', session, 'not allowed by identity-based policy'],
] as const) {
  test(`a resource policy that names ${names}, and no other Allow: ${expected}`, (t) => {
    const id = { 'the role behind a session': iam('role/examplerole'), everybody: '*', 'the account': ACCOUNT }
    const named = names in id ? id[names as keyof typeof id] : principal.arn
    const resource = { account: ACCOUNT, policy: allowing(named) }
    t.is(decided({ ...nothing, resource }, principal, 's3:GetObject'), expected)
  })
}

test('a cross-account request must be allowed by both accounts', (t) => {
  const identity = [policy(allow)]
  for (const named of [OTHER, iam('root', OTHER), bob.arn, '*']) {
    const resource = { account: ACCOUNT, policy: allowing(named) }
    t.is(decided({ identity, resource }, bob, 's3:GetObject'), 'allowed')
    t.is(decided({ identity: [], resource }, bob, 's3:GetObject'), 'not allowed by identity-based policy')
  }
  const resource = { account: ACCOUNT, policy: allowing(alice.arn) }
  t.is(decided({ identity, resource }, bob, 's3:GetObject'), 'not allowed by resource-based policy')
  t.is(
    decided({ identity, resource: { account: ACCOUNT } }, bob, 's3:GetObject'),
    'not allowed by resource-based policy',
  )
})

test('a session may do what both its role and its session policy allow; root users need no policy', (t) => {
  const [all, reading] = [policy(allow), policy({ ...allow, Action: 's3:Get*' })]
  t.is(decided({ identity: [all], session: [reading] }, session, 's3:GetObject'), 'allowed')
  t.is(decided({ identity: [all], session: [reading] }, session, 's3:PutObject'), 'not allowed by session policy')
  t.is(
    decided({ identity: [reading], session: [all] }, session, 's3:PutObject'),
    'not allowed by identity-based policy',
  )
  t.is(decided({}, root, 's3:PutObject'), 'allowed')
})

// "Troubleshooting key access" and "Grants in AWS KMS"
const DELEGATING = allowing(iam('root'))
const key = (keyPolicy: ReturnType<typeof resourcePolicy>) => ({ account: ACCOUNT, policy: keyPolicy, mustAllow: true })
const decrypting = [policy({ ...allow, Action: 'kms:Decrypt' })]
const grants = [{ grantee: alice.arn, actions: ['kms:Decrypt'] }]
for (const [what, policies, principal, expected] of [
  [
    'the key policy delegates, and IAM says nothing',
    { identity: [], resource: key(DELEGATING) },
    alice,
    'not allowed by identity-based policy',
  ],
  ['the key policy delegates, and IAM allows', { identity: decrypting, resource: key(DELEGATING) }, alice, 'allowed'],
  [
    'IAM allows, and the key policy is about others',
    { identity: decrypting, resource: key(allowing(iam('user/eve'))) },
    alice,
    'not allowed by resource-based policy',
  ],
  ['the key policy names the user', { identity: [], resource: key(allowing(alice.arn)) }, alice, 'allowed'],
  [
    'the key policy leaves out the root user',
    { resource: key(allowing(alice.arn)) },
    root,
    'not allowed by resource-based policy',
  ],
  ['a grant names the user', { identity: [], resource: key(allowing(iam('user/eve'))), grants }, alice, 'allowed'],
  [
    'a grant names a user of another account',
    { identity: [], resource: key(DELEGATING), grants: [{ grantee: bob.arn, actions: ['kms:Decrypt'] }] },
    bob,
    'allowed',
  ],
  [
    'a grant is for something else',
    { identity: [], resource: key(DELEGATING), grants: [{ grantee: alice.arn, actions: ['kms:Encrypt'] }] },
    alice,
    'not allowed by identity-based policy',
  ],
  [
    'a Deny of the key policy outweighs a grant',
    { identity: decrypting, resource: key(resourcePolicy({ ...allow, Effect: 'Deny', Principal: '*' })), grants },
    alice,
    'denied by resource-based policy',
  ],
] as const) {
  test(`a KMS key: ${what}`, (t) => t.is(decided(policies, principal, 'kms:Decrypt'), expected))
}

test('a Deny with NotPrincipal exempts only principals that are listed together with their account', (t) => {
  const denying = (...names: ReadonlyArray<string>) => ({
    identity: [policy(allow)],
    resource: {
      account: OTHER,
      policy: resourcePolicy({ ...allow, Principal: '*' }, { ...allow, Effect: 'Deny', NotPrincipal: { AWS: names } }),
    },
  })
  t.is(decided(denying(bob.arn, iam('root', OTHER)), bob, 's3:GetObject'), 'allowed')
  t.is(decided(denying(bob.arn), bob, 's3:GetObject'), 'denied by resource-based policy')
  t.is(
    decided(denying(bob.arn, iam('root', OTHER)), userOf(OTHER, 'Eve'), 's3:GetObject'),
    'denied by resource-based policy',
  )
  t.is(decided(denying(iam('role/examplerole'), ACCOUNT), session, 's3:GetObject'), 'allowed')
  const other = SESSION_ARN.replace('examplerolesessionname', 'other')
  t.is(
    decided(denying(other, iam('role/examplerole'), ACCOUNT), session, 's3:GetObject'),
    'denied by resource-based policy',
  )
})

test('a resource policy can allow a service by its service principal', (t) => {
  const trail: Principal = { account: '', arn: 'cloudtrail.amazonaws.com' }
  const bucket = resourcePolicy({ ...allow, Principal: { Service: trail.arn }, Action: 's3:PutObject' })
  t.is(decided({ resource: { account: ACCOUNT, policy: bucket } }, trail, 's3:PutObject'), 'allowed')
  t.is(
    decided({ resource: { account: ACCOUNT, policy: bucket } }, trail, 's3:GetObject'),
    'not allowed by resource-based policy',
  )
})

test("the message of a denial has AWS's wording", (t) => {
  const request = { principal: alice, action: 'kms:Decrypt', resource: '*' }
  const start = `User: ${alice.arn} is not authorized to perform: kms:Decrypt on resource: * `
  t.is(
    denialText(request, { kind: 'resource-based policy', isExplicit: false }),
    `${start}because no resource-based policy allows the kms:Decrypt action`,
  )
  t.is(
    denialText(request, { kind: 'identity-based policy', isExplicit: true }),
    `${start}with an explicit deny in an identity-based policy`,
  )
  t.is(
    denialText(request, { kind: 'session policy', isExplicit: true }),
    `${start}with an explicit deny in a session policy`,
  )
})

test('NotPrincipal does not exempt a principal with a permissions boundary', (t) => {
  const denying = resourcePolicy({ ...allow, Effect: 'Deny', NotPrincipal: { AWS: [alice.arn, ACCOUNT] } })
  const policies = { identity: [policy(allow)], resource: { account: ACCOUNT, policy: denying } }
  t.is(decided(policies, alice, 's3:GetObject'), 'allowed')
  t.is(decided(policies, { ...alice, hasBoundary: true }, 's3:GetObject'), 'denied by resource-based policy')
})

for (const Principal of [
  { AWS: iam('user/team/alice') },
  { AWS: alice.arn.replace(':aws:', ':aws-cn:') },
  { Federated: '*' },
]) {
  test(`the principal ${JSON.stringify(Principal)} does not allow alice, but its Deny holds`, (t) => {
    const decision = (Effect: string) =>
      decided({ resource: key(resourcePolicy({ ...allow, Effect, Principal })) }, alice, 'kms:Decrypt')
    t.is(decision('Allow'), 'not allowed by resource-based policy')
    t.is(decision('Deny'), 'denied by resource-based policy')
  })
}
