import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { decide, matches, type Policy, PolicyCodec } from '../src/index.ts'
import type { RequestContext } from '../src/request-context.ts'

const NOTHING: RequestContext = new Map()
const CLUSTER = 'arn:aws:cloudhsm:us-east-1:111122223333:cluster/cluster-aaaaaaaaaaa'

const policy = (...statements: ReadonlyArray<object>): Policy => {
  const read = PolicyCodec.decode({ Version: '2012-10-17', Statement: statements })
  if (E.isLeft(read)) throw new Error('the policy is malformed')
  return read.right
}
const principal = { account: '111122223333', arn: 'arn:aws:iam::111122223333:user/alice' }
const evaluate = (identity: ReadonlyArray<Policy>, action: string, resource: string, context: RequestContext) => {
  const decision = decide({ identity }, { principal, action, resource, context })
  return decision === 'allowed' ? decision : decision.isExplicit ? 'denied' : 'notAllowed'
}
const allow = { Effect: 'Allow', Action: 'cloudhsm:*', Resource: '*' }

for (const [pattern, text, expected] of [
  ['*', '', true],
  ['a*c', 'abbc', true],
  ['a*c', 'abb', false],
  ['a?c', 'abc', true],
  ['a?c', 'ac', false],
  ['*a*a*a*b', 'a'.repeat(2000), false],
  ['${aws:username}-*', 'alice-1', true],
  ['${aws:username}-*', 'bob-1', false],
  ['${aws:nobody}*', 'bob', false],
  ['${*}', '*', true],
  ['${*}', 'x', false],
] as const) {
  test(`${pattern} ${expected ? 'matches' : 'does not match'} ${JSON.stringify(text.slice(0, 20))}`, (t) => {
    t.is(matches(pattern, text, new Map([['aws:username', ['alice']]])), expected)
  })
}

test('requests are denied by default, and an explicit Deny overrides every Allow', (t) => {
  const ask = ['cloudhsm:DeleteCluster', CLUSTER, NOTHING] as const
  t.is(evaluate([], ...ask), 'notAllowed')
  t.is(evaluate([policy(allow)], ...ask), 'allowed')
  const deny = { Effect: 'Deny', Action: 'cloudhsm:Delete*', Resource: '*' }
  t.is(evaluate([policy(deny), policy(allow)], ...ask), 'denied')
  t.is(evaluate([policy(deny), policy(allow)], 'cloudhsm:DescribeClusters', '*', NOTHING), 'allowed')
})

test('action names are case-insensitive, and ARNs are case-sensitive', (t) => {
  const own = policy({ ...allow, Action: 'CloudHSM:describeclusters' })
  t.is(evaluate([own], 'cloudhsm:DescribeClusters', '*', NOTHING), 'allowed')
  const one = policy({ ...allow, Resource: CLUSTER })
  t.is(evaluate([one], 'cloudhsm:CreateHsm', CLUSTER, NOTHING), 'allowed')
  t.is(evaluate([one], 'cloudhsm:CreateHsm', CLUSTER.toUpperCase(), NOTHING), 'notAllowed')
  t.is(evaluate([one], 'cloudhsm:DescribeClusters', '*', NOTHING), 'notAllowed')
})

test('NotAction and NotResource match everything that they do not list', (t) => {
  const own = policy({ Effect: 'Allow', NotAction: 'cloudhsm:Delete*', NotResource: `${CLUSTER}x` })
  t.is(evaluate([own], 'cloudhsm:CreateHsm', CLUSTER, NOTHING), 'allowed')
  t.is(evaluate([own], 'cloudhsm:DeleteCluster', CLUSTER, NOTHING), 'notAllowed')
  t.is(evaluate([own], 'cloudhsm:CreateHsm', `${CLUSTER}x`, NOTHING), 'notAllowed')
})

const context: RequestContext = new Map([
  ['aws:requestedregion', ['us-east-1']],
  ['aws:resourcetag/team', ['red']],
  ['aws:tagkeys', ['team', 'cost']],
  ['aws:securetransport', ['false']],
  ['aws:currenttime', ['2026-12-24T07:00:00Z']],
  ['aws:epochtime', ['1798095600']],
  ['aws:sourceip', ['203.0.113.7']],
  ['aws:vpcsourceip', ['2001:db8::1']],
  ['aws:principalarn', ['arn:aws:iam::111122223333:role/team/deploy']],
  ['aws:sourcearn', ['arn:aws:logs:us-east-1:111122223333:log-group:a:b']],
  ['x:bytes', ['AAEC']],
])
for (const [condition, expected] of [
  [{ StringEquals: { 'aws:RequestedRegion': ['eu-west-1', 'us-east-1'] } }, true],
  [{ StringEquals: { 'aws:RequestedRegion': 'us-*' } }, false],
  [{ StringLike: { 'aws:RequestedRegion': 'us-*' } }, true],
  [{ StringNotLike: { 'aws:RequestedRegion': 'us-*' } }, false],
  [{ StringEquals: { 'aws:ResourceTag/team': 'red' } }, true],
  [{ StringEquals: { 'aws:ResourceTag/team': 'Red' } }, false],
  [{ StringEqualsIgnoreCase: { 'aws:ResourceTag/team': 'Red' } }, true],
  [{ StringEquals: { 'aws:ResourceTag/other': 'red' } }, false],
  [{ StringEqualsIfExists: { 'aws:ResourceTag/other': 'red' } }, true],
  [{ StringNotEquals: { 'aws:ResourceTag/other': 'red' } }, true],
  [{ Null: { 'aws:ResourceTag/other': 'true' } }, true],
  [{ Null: { 'aws:ResourceTag/team': true } }, false],
  [{ Null: { 'aws:ResourceTag/team': 'false' } }, true],
  [{ Bool: { 'aws:SecureTransport': false } }, true],
  [{ 'ForAllValues:StringEquals': { 'aws:TagKeys': ['team', 'cost', 'more'] } }, true],
  [{ 'ForAllValues:StringEquals': { 'aws:TagKeys': 'team' } }, false],
  [{ 'ForAnyValue:StringEquals': { 'aws:TagKeys': 'team' } }, true],
  [{ 'ForAnyValue:StringEquals': { 'aws:PrincipalOrgPaths': 'team' } }, false],
  [{ IpAddress: { 'aws:SourceIp': '203.0.113.0/24' } }, true],
  [{ IpAddress: { 'aws:SourceIp': ['10.0.0.0/8', '203.0.113.7'] } }, true],
  [{ IpAddress: { 'aws:SourceIp': '203.0.113.8' } }, false],
  [{ IpAddress: { 'aws:SourceIp': '::/0' } }, false],
  [{ IpAddress: { 'aws:VpcSourceIp': '2001:DB8::/32' } }, true],
  [{ IpAddress: { 'aws:VpcSourceIp': '2001:db9::/32' } }, false],
  [{ IpAddress: { 'aws:SourceVpcArn': '0.0.0.0/0' } }, false],
  [{ IpAddressIfExists: { 'aws:SourceVpcArn': '0.0.0.0/0' } }, true],
  [{ 'ForAnyValue:IpAddress': { 'aws:SourceIp': '203.0.113.0/24' } }, true],
  [{ NotIpAddress: { 'aws:SourceIp': ['10.0.0.0/8', '203.0.113.0/24'] } }, false],
  [{ NotIpAddress: { 'aws:SourceIp': '10.0.0.0/8' } }, true],
  [{ NotIpAddress: { 'aws:SourceVpcArn': '10.0.0.0/8' } }, true],
  [{ DateGreaterThan: { 'aws:CurrentTime': '2026-12-24T06:59:59Z' } }, true],
  [{ DateGreaterThan: { 'aws:CurrentTime': '2026-12-24T07:00:00Z' } }, false],
  [{ DateGreaterThanEquals: { 'aws:CurrentTime': '2026-12-24T08:00:00+01:00' } }, true],
  [{ DateLessThan: { 'aws:CurrentTime': '2027' } }, true],
  [{ DateLessThan: { 'aws:CurrentTime': '2026-12-24' } }, false],
  [{ DateLessThanEquals: { 'aws:CurrentTime': '1798095600' } }, true],
  [{ DateLessThanIfExists: { 'aws:TokenIssueTime': '2000-01-01' } }, true],
  [{ DateEquals: { 'aws:EpochTime': '2026-12-24T07:00Z' } }, true],
  [{ DateNotEquals: { 'aws:EpochTime': '2026-12-24T07:00Z' } }, false],
  [{ NumericGreaterThanEquals: { 'aws:EpochTime': 1798095600 } }, true],
  [{ NumericLessThan: { 'aws:EpochTime': 1798095600 } }, false],
  [{ NumericEquals: { 'aws:EpochTime': '1798095600.0' } }, true],
  [{ NumericNotEquals: { 'aws:MultiFactorAuthAge': 1 } }, true],
  [{ NumericLessThan: { 'aws:MultiFactorAuthAge': 3600 } }, false],
  [{ BinaryEquals: { 'x:bytes': 'AAEC' } }, true],
  [{ BinaryEquals: { 'x:bytes': 'AAED' } }, false],
  [{ ArnLike: { 'aws:PrincipalArn': 'arn:aws:iam::*:role/*' } }, true],
  [{ ArnEquals: { 'aws:SourceArn': 'arn:aws:logs:*:*:log-group:*' } }, true],
  [{ ArnEquals: { 'aws:SourceArn': 'arn:aws:*:*:*:b' } }, false],
  [{ ArnLike: { 'aws:PrincipalArn': 'arn:aws:iam::111122223333*role/team/deploy' } }, false],
  [{ ArnLike: { 'aws:PrincipalArn': 'arn:aws:*:role/team/deploy' } }, false],
  [{ ArnLike: { 'aws:PrincipalArn': 'arn:aws:iam::*' } }, true],
  [{ ArnLike: { 'aws:PrincipalArn': '*' } }, true],
  [{ ArnNotLike: { 'aws:PrincipalArn': 'arn:aws:iam::*:user/*' } }, true],
  [{ StringEquals: { 'aws:RequestedRegion': 'us-east-1' }, Bool: { 'aws:SecureTransport': true } }, false],
] as const) {
  test(`the condition ${JSON.stringify(condition)} ${expected ? 'holds' : 'does not hold'}`, (t) => {
    const verdict = evaluate([policy({ ...allow, Condition: condition })], 'cloudhsm:CreateHsm', CLUSTER, context)
    t.is(verdict, expected ? 'allowed' : 'notAllowed')
  })
}

test('variables are plain text without "Version": "2012-10-17"', (t) => {
  const own = 'arn:aws:cloudhsm:us-east-1:111122223333:cluster/${aws:username}'
  const user: RequestContext = new Map([['aws:username', ['alice']]])
  const statement = { ...allow, Resource: own }
  const verdictOn = (document: object, resource: string) => {
    const read = PolicyCodec.decode(document)
    return E.isRight(read) ? evaluate([read.right], 'cloudhsm:CreateHsm', resource, user) : 'malformed'
  }
  const filled = own.replace('${aws:username}', 'alice')
  t.is(verdictOn({ Version: '2012-10-17', Statement: statement }, filled), 'allowed')
  for (const document of [{ Statement: statement }, { Version: '2008-10-17', Statement: statement }]) {
    t.is(verdictOn(document, filled), 'notAllowed')
    t.is(verdictOn(document, own), 'allowed')
  }
  const condition = { StringEquals: { 'aws:username': '${aws:username}' } }
  t.is(verdictOn({ Statement: { ...allow, Condition: condition } }, own), 'notAllowed')
  t.is(verdictOn({ Version: '2012-10-17', Statement: { ...allow, Condition: condition } }, own), 'allowed')
})

test('an ARN with missing fields matches every ARN that starts with its fields', (t) => {
  const one = policy({ ...allow, Resource: 'arn:aws:cloudhsm' })
  t.is(evaluate([one], 'cloudhsm:CreateHsm', CLUSTER, NOTHING), 'allowed')
  t.is(evaluate([one], 'cloudhsm:CreateHsm', CLUSTER.replace('cloudhsm', 'cloudhsm2'), NOTHING), 'notAllowed')
})
