import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { isPublicPolicy, ResourcePolicyCodec } from '../src/index.ts'

const isPublic = (statement: Readonly<Record<string, unknown>>): boolean => {
  const usual = { Effect: 'Allow', Principal: '*', Action: 's3:GetObject', Resource: 'arn:aws:s3:::b/*' }
  const read = ResourcePolicyCodec.decode({ Version: '2012-10-17', Statement: { ...usual, ...statement } })
  if (E.isLeft(read)) throw new Error('the policy is wrong')
  return isPublicPolicy(read.right)
}

const ACCESS_POINT = 's3:DataAccessPointArn'
const only = (operator: string, key: string, value: string) => ({ Condition: { [operator]: { [key]: value } } })

for (const [what, statement, expected] of [
  ['everybody', {}, true],
  ['everybody by another spelling', { Principal: { AWS: '*' } }, true],
  ['everybody but one', { Principal: undefined, NotPrincipal: { AWS: '111122223333' } }, true],
  ['one account', { Principal: { AWS: '111122223333' } }, false],
  ['nobody', { Effect: 'Deny' }, false],
  ['everybody in one network', only('IpAddress', 'aws:SourceIp', '198.51.100.0/24'), false],
  ['everybody in half of the internet', only('IpAddress', 'aws:SourceIp', '0.0.0.0/1'), true],
  ['everybody outside one network', only('NotIpAddress', 'aws:SourceIp', '198.51.100.0/24'), true],
  ['everybody in an IPv4 range of /8', only('IpAddress', 'aws:SourceIp', '11.0.0.0/8'), false],
  ['everybody in an IPv4 range of /7', only('IpAddress', 'aws:SourceIp', '12.0.0.0/7'), true],
  ['everybody in an IPv6 range of /32', only('IpAddress', 'aws:SourceIp', '2001:db8::/32'), false],
  ['everybody in an IPv6 range of /31', only('IpAddress', 'aws:SourceIp', '2001:db8::/31'), true],
  ['a private range in any VPC', only('IpAddress', 'aws:VpcSourceIp', '10.0.0.0/16'), true],
  ['one source owner', only('StringEquals', 'aws:SourceOwner', '111122223333'), false],
  ['one service', only('StringEquals', 'aws:PrincipalServiceName', 'cloudtrail.amazonaws.com'), false],
  ['any VPC', only('StringLike', 'aws:SourceVpc', 'vpc-*'), true],
  ['one VPC, if there is one', only('StringEqualsIfExists', 'aws:SourceVpc', 'vpc-1'), true],
  ['an account in a variable', only('StringEquals', 'aws:SourceAccount', '${aws:PrincipalAccount}'), true],
  ['the sessions of one role', only('StringLike', 'aws:userid', 'AROAEXAMPLE:*'), false],
  ['the sessions of any role', only('StringLike', 'aws:userid', 'AROA*:*'), true],
  [
    "one account's access points",
    only('StringLike', ACCESS_POINT, 'arn:aws:s3:us-west-2:111122223333:accesspoint/*'),
    false,
  ],
  ["any account's access point", only('StringLike', ACCESS_POINT, 'arn:aws:s3:us-west-2:*:accesspoint/a'), true],
  ['uploads with one key', only('StringEquals', 's3:x-amz-server-side-encryption-aws-kms-key-id', 'key'), true],
  ['one organization', only('StringEquals', 'aws:PrincipalOrgID', 'o-abcdef'), false],
  ['any organization', only('StringLike', 'aws:PrincipalOrgID', 'o-*'), true],
  ['everybody with a certain program', only('StringEquals', 'aws:UserAgent', 'mine'), true],
] as const) {
  test(`a policy for ${what} is ${expected ? '' : 'not '}public`, (t) => t.is(isPublic(statement), expected))
}
