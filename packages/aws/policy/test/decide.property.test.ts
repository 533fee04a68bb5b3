import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { decide, type Policy, PolicyCodec, type ResourcePolicy, ResourcePolicyCodec } from '../src/index.ts'

const ACCOUNT = '111122223333'
const USER = `arn:aws:iam::${ACCOUNT}:user/alice`
const KEY = `arn:aws:kms:us-east-1:${ACCOUNT}:key/1`
const request = {
  principal: { account: ACCOUNT, arn: USER },
  action: 'kms:Decrypt',
  resource: KEY,
  context: new Map([['aws:username', ['alice']]]),
}

const effect = fc.constantFrom('Allow', 'Deny')
const what = {
  Action: fc.constantFrom('*', 'kms:*', 'kms:De?rypt', 'kms:Encrypt'),
  Resource: fc.constantFrom('*', KEY, `${KEY}0`, 'arn:aws:kms:*:*:key/*'),
  Condition: fc.constantFrom({}, { StringEquals: { 'aws:username': 'alice' } }, { Null: { 'aws:username': true } }),
}
const statement = fc.record({ Effect: effect, ...what })
const principal = fc.constantFrom('*', { AWS: ACCOUNT }, { AWS: USER }, { AWS: `${USER}x` })
const resourceStatement = fc.record({ Effect: effect, Principal: principal, ...what })

const policyOf = (Statement: ReadonlyArray<object>): Policy => {
  const read = PolicyCodec.decode({ Version: '2012-10-17', Statement })
  return E.isRight(read) ? read.right : []
}
const resourcePolicyOf = (Statement: ReadonlyArray<object>): ResourcePolicy => {
  const read = ResourcePolicyCodec.decode({ Version: '2012-10-17', Statement })
  return E.isRight(read) ? read.right : []
}

testProp(
  'adding a Deny never allows a request, and adding an Allow never denies one',
  [fc.array(statement), fc.array(resourceStatement), statement, resourceStatement, fc.boolean()],
  (t, own, ofResource, more, moreOfResource, mustAllow) => {
    const isAllowed = (identity: ReadonlyArray<object>, resource: ReadonlyArray<object>): boolean => {
      const side = { account: ACCOUNT, policy: resourcePolicyOf(resource), mustAllow }
      return decide({ identity: [policyOf(identity)], resource: side }, request) === 'allowed'
    }
    const before = isAllowed(own, ofResource)
    for (const [after, { Effect }] of [
      [isAllowed([...own, more], ofResource), more],
      [isAllowed(own, [...ofResource, moreOfResource]), moreOfResource],
    ] as const) {
      t.false(Effect === 'Deny' ? after && !before : before && !after)
    }
  },
)
