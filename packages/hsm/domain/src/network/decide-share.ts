import * as E from 'fp-ts/lib/Either.js'
import { backupArn } from '../cluster/backup-arn.ts'
import { backupsOf } from '../cluster/backups.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  type NetworkDecision,
  notFound,
  overLimit,
  ownOf,
} from './decision.ts'
import { isOf, subnetArn } from './networks.ts'

type ShareCommand = CommandOf<
  'CreateResourceShare' | 'AssociateResourceShare' | 'DisassociateResourceShare' | 'DeleteResourceShare'
>

/** Finds a resource that cannot be shared. Only the caller's subnets and restorable backups can. */
const strangerAmong = (
  {
    resourceArns,
    ...accountRegion
  }: Readonly<{ account: string; region: string; resourceArns: ReadonlyArray<string> }>,
  { networks, plane }: NetworkContext,
): string | undefined => {
  const subnets = Object.values(networks.subnets).filter(isOf(accountRegion)).map(subnetArn)
  const backups = backupsOf(plane, accountRegion).filter(({ state }) => state === 'READY')
  const own = new Set([...subnets, ...backups.map(backupArn)])
  return resourceArns.find((arn) => !own.has(arn))
}

export const decideShare = (command: ShareCommand, ground: NetworkContext): NetworkDecision => {
  const { account, region, shareArn } = command
  if ('resourceArns' in command && command.type !== 'DisassociateResourceShare') {
    const stranger = strangerAmong(command, ground)
    if (stranger !== undefined) return notFound('shareable', stranger)
  }
  if (command.type === 'CreateResourceShare') {
    const { name, resourceArns, principals, tags } = command
    const count = Object.values(ground.networks.shares).filter(isOf(command)).length
    const event = {
      type: 'ResourceShareCreated',
      account,
      region,
      shareArn,
      name,
      resourceArns,
      principals,
      tags,
    } as const
    return overLimit('share', count + 1) ?? events(event)
  }
  const share = ownOf(ground.networks.shares, command, 'share', shareArn)
  if (E.isLeft(share) || share.right.isDeleted) return notFound('share', shareArn)
  if (command.type === 'DeleteResourceShare') return events({ type: 'ResourceShareDeleted', shareArn })
  const { resourceArns, principals } = command
  const type = command.type === 'AssociateResourceShare' ? 'ResourceShareAssociated' : 'ResourceShareDisassociated'
  return events({ type, shareArn, resourceArns, principals })
}
