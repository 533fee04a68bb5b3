import type { AccountRegion } from '../cluster/messages.ts'
import { derivedId } from '../derived-id.ts'
import type { GroupRule } from './messages.ts'
import type { SecurityGroup } from './networks.ts'

const ANYWHERE = '0.0.0.0/0'
const ALL_PROTOCOLS = '-1'
/** "Review the security group for your cluster in AWS CloudHSM". */
const PORTS = { fromPort: 2223, toPort: 2225 }

type RuleText = Omit<GroupRule, 'ruleId'>

const rule = (groupId: string, text: RuleText): GroupRule => ({
  ruleId: derivedId('sgr', `${groupId} ${text.isEgress ? 'egress' : 'ingress'}`),
  ...text,
})

const allOut = (groupId: string): GroupRule =>
  rule(groupId, { isEgress: true, protocol: ALL_PROTOCOLS, peer: ANYWHERE })

type GroupIdentity = AccountRegion & Pick<SecurityGroup, 'groupId' | 'vpcId' | 'name' | 'description' | 'tags'>

/** A new group allows all outbound traffic and no inbound traffic. */
export const newGroup = ({
  account,
  region,
  groupId,
  vpcId,
  name,
  description,
  tags,
}: GroupIdentity): SecurityGroup => ({
  account,
  region,
  groupId,
  vpcId,
  name,
  description,
  tags,
  rules: [allOut(groupId)],
})

export const DEFAULT_GROUP = 'default'

/** Every VPC has a default group, which is deleted with it. The group's members can reach each other. */
export const defaultGroup = ({
  account,
  region,
  vpcId,
}: AccountRegion & Readonly<{ vpcId: string }>): SecurityGroup => {
  const groupId = derivedId('sg', vpcId)
  return {
    account,
    region,
    groupId,
    vpcId,
    name: DEFAULT_GROUP,
    description: 'default VPC security group',
    tags: [],
    rules: [rule(groupId, { isEgress: false, protocol: ALL_PROTOCOLS, peer: groupId }), allOut(groupId)],
  }
}

type OfCluster = AccountRegion & Readonly<{ clusterId: string; vpcId: string; securityGroup: string }>

/** The group that CreateCluster creates. It allows TCP 2223 to 2225 among its members, the HSMs and their clients. */
export const clusterGroup = ({ account, region, clusterId, vpcId, securityGroup }: OfCluster): SecurityGroup => {
  const inside = { protocol: 'tcp', ...PORTS, peer: securityGroup }
  return {
    account,
    region,
    groupId: securityGroup,
    vpcId,
    name: `cloudhsm-cluster-${clusterId}-sg`,
    description: 'CloudHSM cluster security group',
    tags: [],
    rules: [false, true].map((isEgress) => rule(securityGroup, { isEgress, ...inside })),
  }
}
