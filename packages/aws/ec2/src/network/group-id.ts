import { isOf } from '@hsmlab/domain/cluster'
import type { Ec2Call } from './ec2-call.ts'

export type NamedGroup = Readonly<{ GroupId?: string | undefined; GroupName?: string | undefined }>

/** A group may be named by its id, or by its name in the default VPC. */
export const groupIdOf = (
  { controller, accountRegion }: Pick<Ec2Call, 'controller' | 'accountRegion'>,
  { GroupId: id, GroupName: name }: NamedGroup,
): string => {
  if (id !== undefined || name === undefined) return id ?? ''
  const { vpcId } = controller.vpc(accountRegion)
  const own = Object.values(controller.networks(accountRegion).groups).filter(isOf(accountRegion))
  return own.find((group) => group.vpcId === vpcId && group.name === name)?.groupId ?? name
}
