import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { PolicyCodec, readDocument, ResourcePolicyCodec } from '../src/index.ts'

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
