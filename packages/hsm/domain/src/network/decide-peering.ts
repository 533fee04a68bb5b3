import * as E from 'fp-ts/lib/Either.js'
import { overlaps, parseCidr } from '../cidr.ts'
import type { AccountRegion } from '../cluster/messages.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  type NetworkDecision,
  notFound,
  overLimit,
  ownVpc,
  refused,
} from './decision.ts'
import type { PeeringSide } from './messages.ts'
import { isOf, type OwnedVpc, type Peering } from './networks.ts'

const sideOf = ({ account, region, vpcId, cidr }: OwnedVpc): PeeringSide => ({ account, region, vpcId, cidr })

const isOpen = ({ status }: Peering): boolean => status === 'active' || status === 'pending-acceptance'

const isPartOf =
  (accountRegion: AccountRegion) =>
  ({ requester, accepter }: Peering): boolean =>
    isOf(accountRegion)(requester) || isOf(accountRegion)(accepter)

export const decideRequestPeering = (
  command: CommandOf<'CreateVpcPeeringConnection'>,
  ground: NetworkContext,
): NetworkDecision => {
  const { peeringId, vpcId, peer, tags } = command
  const own = ownVpc(ground, command, vpcId)
  if (E.isLeft(own)) return own
  const other = ownVpc(ground, peer, peer.vpcId)
  if (E.isLeft(other)) return other
  const mine = Object.values(ground.networks.peerings).filter((one) => isOpen(one) && isPartOf(command)(one))
  const full = overLimit('peering', mine.length + 1)
  if (full !== undefined) return full
  const [one, another] = [parseCidr(own.right.cidr), parseCidr(other.right.cidr)]
  const isPossible = one !== undefined && another !== undefined && !overlaps(one, another)
  const [requester, accepter] = [sideOf(own.right), sideOf(other.right)]
  return events({ type: 'VpcPeeringRequested', peeringId, requester, accepter, isPossible, tags })
}

/** Only the accepter's account can accept it. */
export const decideAcceptPeering = (
  command: CommandOf<'AcceptVpcPeeringConnection'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { peeringId } = command
  const peering = networks.peerings[peeringId]
  if (peering === undefined || !isOf(command)(peering.accepter)) return notFound('peering', peeringId)
  const { status } = peering
  if (status !== 'pending-acceptance') return refused({ _tag: 'PeeringStateForbids', peeringId, status })
  return events({ type: 'VpcPeeringAccepted', peeringId })
}

export const decideDeletePeering = (
  command: CommandOf<'DeleteVpcPeeringConnection'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { peeringId } = command
  const peering = networks.peerings[peeringId]
  if (peering === undefined || !isPartOf(command)(peering)) return notFound('peering', peeringId)
  const { status } = peering
  if (!isOpen(peering)) return refused({ _tag: 'PeeringStateForbids', peeringId, status })
  return events({ type: 'VpcPeeringDeleted', peeringId })
}
