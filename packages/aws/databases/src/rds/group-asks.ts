import type { Ask, Call } from '@hsmlab/aws-front'
import { arnOf } from '@hsmlab/policy'
import { askAboutGroup } from '../resources/find.ts'
import type { Rds } from './rows.ts'

type GroupRequest = Readonly<{
  [Member in 'DBSubnetGroupName' | 'DBParameterGroupName' | 'OptionGroupName']?: string | undefined
}>

/** An action on an instance is also needed on each group that its request names ("Actions, resources, and condition keys for Amazon RDS"). */
export const asksAboutGroups = (rds: Rds, operation: string, call: Call, input: GroupRequest): ReadonlyArray<Ask> => {
  const { DBSubnetGroupName: subnetGroup, DBParameterGroupName: pg, OptionGroupName: og } = input
  return [
    ...(subnetGroup === undefined ? [] : [askAboutGroup(rds, operation, call, subnetGroup)]),
    ...Object.entries({ pg, og }).flatMap(([type, name]) =>
      name === undefined
        ? []
        : [{ action: `rds:${operation}`, resource: arnOf('rds', call.caller.accountRegion, `${type}:${name}`) }],
    ),
  ]
}
