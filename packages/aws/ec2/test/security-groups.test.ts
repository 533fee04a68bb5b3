import test, { type ExecutionContext } from 'ava'
import { withVpc } from './support/memory-networks.ts'

const RULE = { IpProtocol: 'tcp', FromPort: 2223, ToPort: 2225, IpRanges: [{ CidrIp: '10.0.0.0/8' }] }

const withGroup = async (t: ExecutionContext) => {
  const { ec2, VpcId } = await withVpc(t)
  const creation = { VpcId, GroupName: 'clients', Description: 'programs with keys' }
  const { GroupId = '' } = await ec2.call('CreateSecurityGroup', creation)
  return { ec2, VpcId, GroupId, creation }
}

for (const direction of ['Ingress', 'Egress'] as const) {
  test(`an ${direction.toLowerCase()} rule can be added once and revoked once`, async (t) => {
    const { ec2, GroupId } = await withGroup(t)
    const input = { GroupId, IpPermissions: [RULE] }
    t.like(await ec2.call(`AuthorizeSecurityGroup${direction}`, input), { Return: true })
    t.regex(await ec2.refusal(`AuthorizeSecurityGroup${direction}`, input), /^InvalidPermission\.Duplicate/)
    t.like(await ec2.call(`RevokeSecurityGroup${direction}`, input), { Return: true })
    t.regex(await ec2.refusal(`RevokeSecurityGroup${direction}`, input), /^InvalidPermission\.NotFound/)
  })
}

const INVALID = [
  ['an unknown protocol', { IpProtocol: 'carrier' }, /Unknown protocol/],
  ['a reversed port range', { FromPort: 2226 }, /Invalid port range/],
  ['a port above 65535', { ToPort: 65_536 }, /Invalid port range/],
  ['an ICMP type above 255', { IpProtocol: 'icmp', FromPort: 256, ToPort: 0 }, /Invalid ICMP type/],
  ['a malformed range', { IpRanges: [{ CidrIp: '10.0.0.0/33' }] }, /is malformed/],
  ['a rule without a source', { IpRanges: [] }, /needs an IP range or a security group/],
  ['a prefix list', { PrefixListIds: [{ PrefixListId: 'pl-1' }] }, /prefix lists/],
] as const

for (const [name, change, expected] of INVALID) {
  test(`AuthorizeSecurityGroupIngress refuses ${name}`, async (t) => {
    const { ec2, GroupId } = await withGroup(t)
    const input = { GroupId, IpPermissions: [{ ...RULE, ...change }] }
    t.regex(await ec2.refusal('AuthorizeSecurityGroupIngress', input), expected)
  })
}

test('ModifySecurityGroupRules changes a rule and keeps its id', async (t) => {
  const { ec2, GroupId } = await withGroup(t)
  const added = await ec2.call('AuthorizeSecurityGroupIngress', { GroupId, IpPermissions: [RULE] })
  const SecurityGroupRuleId = added.SecurityGroupRules?.[0]?.SecurityGroupRuleId ?? ''
  const SecurityGroupRule = { IpProtocol: 'udp', FromPort: 53, ToPort: 53, CidrIpv4: '10.1.0.0/16' }
  await ec2.call('ModifySecurityGroupRules', {
    GroupId,
    SecurityGroupRules: [{ SecurityGroupRuleId, SecurityGroupRule }],
  })
  t.like(await ec2.call('DescribeSecurityGroupRules', { SecurityGroupRuleIds: [SecurityGroupRuleId] }), {
    SecurityGroupRules: [SecurityGroupRule],
  })
})

test('the name of a security group is unique in its VPC until the group is deleted', async (t) => {
  const { ec2, GroupId, creation } = await withGroup(t)
  t.regex(await ec2.refusal('CreateSecurityGroup', creation), /^InvalidGroup\.Duplicate/)
  t.like(await ec2.call('DeleteSecurityGroup', { GroupId }), { GroupId })
  t.regex(await ec2.refusal('DeleteSecurityGroup', { GroupId }), /^InvalidGroup\.NotFound/)
  t.is(await ec2.refusal('CreateSecurityGroup', creation), 'accepted')
})

test('the default security group cannot be deleted', async (t) => {
  const { ec2 } = await withVpc(t)
  const { SecurityGroups } = await ec2.call('DescribeSecurityGroups', {
    Filters: [{ Name: 'group-name', Values: ['default'] }],
  })
  t.regex(await ec2.refusal('DeleteSecurityGroup', { GroupId: SecurityGroups?.[0]?.GroupId }), /^CannotDelete/)
})
