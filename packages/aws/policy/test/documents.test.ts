import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { PolicyCodec, type PolicyUse, readDocument, readIamPolicy, ResourcePolicyCodec } from '../src/index.ts'

const allow = { Effect: 'Allow', Principal: '*', Action: 's3:GetObject', Resource: '*' }

for (const [what, statement, expected] of [
  ['no principal', { ...allow, Principal: undefined }, /a statement has either Principal or NotPrincipal$/],
  [
    'a wildcard in a principal',
    { ...allow, Principal: { AWS: 'arn:aws:iam::111122223333:user/*' } },
    /Principal\.AWS: must be an account/,
  ],
  [
    'a misspelled kind of principal',
    { ...allow, Principal: { Aws: '111122223333' } },
    /Principal\.Aws: there is no such member; did you mean AWS\?$/,
  ],
  ['an empty principal', { ...allow, Principal: {} }, /Principal: must be \*, or an object with AWS, Service/],
] as const) {
  test(`a resource policy with ${what} is refused`, (t) => {
    const read = readDocument(ResourcePolicyCodec, JSON.stringify({ Statement: statement }))
    t.regex(E.isLeft(read) ? read.left.message : 'it was read', expected)
  })
}

test('an error in a policy document has its line number', (t) => {
  const text = JSON.stringify({ Statement: allow }, undefined, 2)
  t.deepEqual(
    readDocument(PolicyCodec, text),
    E.left({
      line: 4,
      message:
        'Statement.Principal: there is no such member; members are Sid, Effect, Action, NotAction, Resource, NotResource, Condition',
    }),
  )
  t.true(E.isRight(readDocument(ResourcePolicyCodec, text)))
})

const problemOf = (use: PolicyUse, change: object, head: object = { Version: '2012-10-17' }): string => {
  const usual = use === 'trust' ? { Principal: { AWS: '*' }, Action: 'sts:AssumeRole' } : { Action: '*', Resource: '*' }
  const read = readIamPolicy(use, JSON.stringify({ ...head, Statement: { Effect: 'Allow', ...usual, ...change } }), {
    partition: 'aws',
  })
  return E.isLeft(read) ? read.left : 'valid'
}

test('a stored policy of IAM must not begin with a space', (t) => {
  const indented = (statement: object) =>
    `  ${JSON.stringify({ Version: '2012-10-17', Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', ...statement } })}`
  for (const use of ['managed', 'inline'] as const)
    t.deepEqual(readIamPolicy(use, indented({ Resource: '*' })), E.left('The policy failed legacy parsing'))
  t.deepEqual(
    readIamPolicy('trust', indented({ Principal: { AWS: '*' } })),
    E.left('JSON strings must not have leading spaces'),
  )
})

test('only a managed policy needs the current version', (t) => {
  t.regex(problemOf('managed', {}, {}), /must be version 2012-10-17/)
  for (const use of ['inline', 'session', 'trust'] as const) t.is(problemOf(use, {}, {}), 'valid')
})

for (const [change, expected] of [
  [{ Sid: 'Use the key' }, /alpha-numeric/],
  [{ Action: [] }, /must contain actions/],
  [{ Resource: undefined, NotResource: [] }, /must contain resources/],
  [{ Resource: 'arn:aws-cn:s3:::docs' }, /^Partition "aws-cn"/],
  [{ Resource: 'arn:aws:s3:us-east-1::docs' }, /region information/],
  [{ Resource: 'arn:aws:iam:us-east-1:*:role/app' }, /region information/],
  [{ Resource: 'arn:aws:s3::111122223333:docs/*' }, /cannot contain an account id/],
  [{ Resource: 'arn:aws:route53:eu-west-1::hostedzone/*' }, /region information/],
  [{ Resource: 'arn:aws:route53::111122223333:hostedzone/*' }, /cannot contain an account id/],
  [
    { Resource: ['arn:aws:s3:*:*:docs', 'arn:aws:s3::111122223333:accesspoint/a', 'arn:aws:route53:::change/*'] },
    /^valid$/,
  ],
  [{ Resource: 'arn:aws:iam::*:roles/app' }, /^IAM resource path/],
  [{ Resource: 'arn:aws:s3::docs' }, /legacy parsing/],
  [{ Resource: 'arn:aws:*:*:*:*' }, /vendor/],
  [{ Resource: ['arn:aws:s3:us-east-1:*:accesspoint/a', 'arn:*:iam::${aws:PrincipalAccount}:user/*'] }, /^valid$/],
] as const) {
  test(`identity and session policies are validated as by IAM: ${JSON.stringify(change)}`, (t) => {
    for (const use of ['managed', 'inline', 'session'] as const) t.regex(problemOf(use, change), expected)
  })
}

for (const [change, expected] of [
  [{ Principal: '*' }, /"STAR"/],
  [{ Principal: undefined, NotPrincipal: { AWS: '111122223333' } }, /NotPrincipal/],
  [{ Principal: { AWS: 'arn:aws:iam::111122223333:group/team' } }, /^Invalid principal/],
  [{ Principal: { AWS: 'arn:aws-cn:iam::111122223333:root' } }, /^Invalid principal/],
  [{ Principal: { Service: 'ec2.amazon.com' } }, /^Invalid principal/],
  [{ Principal: { Federated: '*' } }, /^Federated principals/],
  [{ Action: 'sts:*' }, /only specify STS AssumeRole actions/],
  [{ Principal: { Federated: 'accounts.google.com', AWS: 'arn:aws:sts::111122223333:assumed-role/a/b' } }, /^valid$/],
] as const) {
  test(`trust policies are validated as by IAM: ${JSON.stringify(change)}`, (t) =>
    t.regex(problemOf('trust', change), expected))
}
