import * as E from 'fp-ts/lib/Either.js'
import { type Refusal, refuse } from '@hsmlab/aws-front'
import { isOf, type NetworkSettings, type OwnedVpc } from '@hsmlab/domain/cluster'
import { changeNetwork, RETURN, returnTrue } from './changed.ts'
import { type Ec2Call, networksOf, type OperationHandler } from './ec2-call.ts'
import type { AttributeBooleanValue } from '../model.ts'

/** DNS host names are disabled by default, except in the default VPC ("DNS attributes for your VPC"). */
const vpcDefaults = ({ isDefault }: OwnedVpc) => ({
  enableDnsSupport: true,
  enableDnsHostnames: isDefault,
  enableNetworkAddressUsageMetrics: false,
})

const invalid = (message: string): Refusal => refuse('InvalidParameterValue', message)

export const describeVpcAttribute: OperationHandler<'DescribeVpcAttribute'> = async (call, input) => {
  const { VpcId: vpcId, Attribute: attribute } = input
  const vpc = networksOf(call).vpcs[vpcId]
  if (vpc === undefined || !isOf(call.accountRegion)(vpc)) {
    return refuse('InvalidVpcID.NotFound', `The vpc ID '${vpcId}' does not exist`)
  }
  const value = { Value: (vpc.settings?.[attribute] ?? vpcDefaults(vpc)[attribute]) === true }
  switch (attribute) {
    case 'enableDnsSupport':
      return E.right({ VpcId: vpcId, EnableDnsSupport: value })
    case 'enableDnsHostnames':
      return E.right({ VpcId: vpcId, EnableDnsHostnames: value })
    case 'enableNetworkAddressUsageMetrics':
      return E.right({ VpcId: vpcId, EnableNetworkAddressUsageMetrics: value })
  }
}

type Flags = Readonly<Record<string, AttributeBooleanValue | undefined>>

/** The flags that a request sets. */
const given = (flags: Flags): NetworkSettings =>
  Object.fromEntries(
    Object.entries(flags).flatMap(([name, flag]) => (flag?.Value === undefined ? [] : [[name, flag.Value]])),
  )

/** Both operations change only one attribute in each request, as the API Reference specifies. */
const modify = async (call: Ec2Call, resourceId: string, settings: NetworkSettings) => {
  const count = Object.keys(settings).length
  if (count === 0) return refuse('MissingParameter', 'The request must name an attribute to modify')
  if (count > 1) {
    return refuse('InvalidParameterCombination', 'Fields for multiple attribute types specified')
  }
  return changeNetwork(call, { type: 'ChangeNetworkSettings', resourceId, settings }, returnTrue)
}

export const modifyVpcAttribute: OperationHandler<'ModifyVpcAttribute'> = (call, input) =>
  modify(
    call,
    input.VpcId,
    given({
      enableDnsSupport: input.EnableDnsSupport,
      enableDnsHostnames: input.EnableDnsHostnames,
      enableNetworkAddressUsageMetrics: input.EnableNetworkAddressUsageMetrics,
    }),
  )

/** Subnets have no IPv6 addresses here, so settings that need them can only be off. */
const NEEDS_IPV6 = ['assignIpv6AddressOnCreation', 'enableDns64', 'enableResourceNameDnsAAAARecord']

export const modifySubnetAttribute: OperationHandler<'ModifySubnetAttribute'> = async (call, input) => {
  const flags = given({
    mapPublicIpOnLaunch: input.MapPublicIpOnLaunch,
    assignIpv6AddressOnCreation: input.AssignIpv6AddressOnCreation,
    enableDns64: input.EnableDns64,
    enableResourceNameDnsARecord: input.EnableResourceNameDnsARecordOnLaunch,
    enableResourceNameDnsAAAARecord: input.EnableResourceNameDnsAAAARecordOnLaunch,
  })
  const wanted = NEEDS_IPV6.find((name) => flags[name] === true)
  if (wanted !== undefined)
    return invalid(`${wanted} needs a subnet with an IPv6 range. Subnets have IPv4 alone here: leave it off.`)
  const { PrivateDnsHostnameTypeOnLaunch: hostnameType } = input
  return modify(call, input.SubnetId, hostnameType === undefined ? flags : { ...flags, hostnameType })
}

/** `dedicated` can only change to `default`, as on AWS. */
export const modifyVpcTenancy: OperationHandler<'ModifyVpcTenancy'> = (call, { VpcId: resourceId, InstanceTenancy }) =>
  changeNetwork(
    call,
    { type: 'ChangeNetworkSettings', resourceId, settings: { instanceTenancy: InstanceTenancy } },
    () => ({
      ReturnValue: RETURN.Return,
    }),
  )
