import * as E from 'fp-ts/lib/Either.js'
import {
  type CommandOf,
  events,
  type NetworkContext,
  inUse,
  type NetworkDecision,
  notFound,
  overLimit,
  ownOf,
  ownVpc,
  refused,
} from './decision.ts'
import type { NetworkResource } from './messages.ts'
import { type Gateway, isOf } from './networks.ts'
import { findResource, isNeeded, kindOf } from './resources.ts'

/** A VPC has one internet gateway, and an Elastic IP address serves one NAT gateway. */
const EXCLUSIVE: ReadonlyArray<NetworkResource> = ['vpc', 'address']

type GatewayKind = 'internetGateway' | 'natGateway' | 'address' | 'interface'

const isGatewayKind = (kind: NetworkResource): kind is GatewayKind =>
  ['internetGateway', 'natGateway', 'address', 'interface'].includes(kind)

export const decideCreateGateway = (
  command: CommandOf<'CreateGateway'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { account, region, gatewayId, needs, facts, tags } = command
  const stranger = needs.find((id) => findResource(networks, id)?.accountRegions.some(isOf(command)) !== true)
  if (stranger !== undefined) return notFound(kindOf(stranger), stranger)
  const taken = needs.find((id) => EXCLUSIVE.includes(kindOf(id)) && isNeeded(networks, id))
  if (taken !== undefined) return refused({ _tag: 'AlreadyAssociated', id: taken, with: gatewayId })
  const kind = kindOf(gatewayId)
  const own = Object.values(networks.gateways ?? {}).filter(isOf(command))
  const count = own.filter((other) => kindOf(other.gatewayId) === kind).length
  const full = isGatewayKind(kind) ? overLimit(kind, count + 1) : undefined
  return full ?? events({ type: 'GatewayCreated', account, region, gatewayId, needs, facts, tags })
}

const ownGateway = (
  command: CommandOf<'AttachGateway' | 'DetachGateway' | 'DeleteGateway'>,
  { networks }: NetworkContext,
): ReturnType<typeof ownOf<Gateway>> =>
  ownOf(networks.gateways ?? {}, command, kindOf(command.gatewayId), command.gatewayId)

export const decideAttachGateway = (command: CommandOf<'AttachGateway'>, ground: NetworkContext): NetworkDecision => {
  const { gatewayId, vpcId } = command
  const gateway = ownGateway(command, ground)
  if (E.isLeft(gateway)) return gateway
  const vpc = ownVpc(ground, command, vpcId)
  if (E.isLeft(vpc)) return vpc
  const [attachedTo] = gateway.right.needs
  if (attachedTo !== undefined) return refused({ _tag: 'AlreadyAssociated', id: gatewayId, with: attachedTo })
  if (isNeeded(ground.networks, vpcId)) return refused({ _tag: 'AlreadyAssociated', id: vpcId, with: gatewayId })
  return events({ type: 'GatewayAttached', gatewayId, vpcId })
}

/** Public addresses in the VPC must be removed first. */
export const decideDetachGateway = (command: CommandOf<'DetachGateway'>, ground: NetworkContext): NetworkDecision => {
  const { gatewayId, vpcId } = command
  const { networks } = ground
  const gateway = ownGateway(command, ground)
  if (E.isLeft(gateway)) return gateway
  if (!gateway.right.needs.includes(vpcId)) return refused({ _tag: 'NotAttached', gatewayId, vpcId })
  const hasPublicAddress = Object.values(networks.gateways ?? {}).some(
    ({ needs }) =>
      needs.some((id) => networks.subnets[id]?.vpcId === vpcId) && needs.some((id) => kindOf(id) === 'address'),
  )
  return hasPublicAddress ? inUse('vpc', vpcId) : events({ type: 'GatewayDetached', gatewayId, vpcId })
}

export const decideDeleteGateway = (command: CommandOf<'DeleteGateway'>, ground: NetworkContext): NetworkDecision => {
  const { gatewayId } = command
  const gateway = ownGateway(command, ground)
  if (E.isLeft(gateway)) return gateway
  const kind = kindOf(gatewayId)
  const isAttached = kind === 'internetGateway' && gateway.right.needs.length > 0
  return isAttached || isNeeded(ground.networks, gatewayId)
    ? inUse(kind, gatewayId)
    : events({ type: 'GatewayDeleted', gatewayId })
}
