import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { creationAsks } from '@hsmlab/aws-kit'
import { settled } from '../fleet.ts'
import { invalidValue } from '../refusals.ts'
import { askAboutGroup, groupsIn, oneOrAll } from '../resources/find.ts'
import { recordsPage } from '../resources/page.ts'
import { createGroup, deleteGroup, modifyGroup, subnetViews } from '../resources/subnet-groups.ts'
import type { SubnetGroup } from '../state/state.ts'
import type { DBSubnetGroup } from './model.ts'
import type { Rds, Rows } from './rows.ts'

const NAME_MAX = 255

/** A subnet group as RDS describes it. */
export const describeGroup = (group: SubnetGroup): DBSubnetGroup => ({
  DBSubnetGroupName: group.identifier,
  DBSubnetGroupDescription: group.description,
  VpcId: group.vpcId,
  SubnetGroupStatus: 'Complete',
  Subnets: subnetViews(group),
  DBSubnetGroupArn: group.arn,
  SupportedNetworkTypes: ['IPV4'],
})

const answer = E.map((group: SubnetGroup) => ({ DBSubnetGroup: describeGroup(group) }))

export const groupRows = (
  rds: Rds,
): Rows<'CreateDBSubnetGroup' | 'DeleteDBSubnetGroup' | 'DescribeDBSubnetGroups' | 'ModifyDBSubnetGroup'> => {
  const asks =
    (operation: string) =>
    ({ DBSubnetGroupName: name }: Readonly<{ DBSubnetGroupName?: string | undefined }>, call: Call) => [
      askAboutGroup(rds, operation, call, name),
    ]
  return {
    CreateDBSubnetGroup: {
      asks: ({ DBSubnetGroupName: name, Tags }, call) =>
        creationAsks(askAboutGroup(rds, 'CreateDBSubnetGroup', call, name), 'rds:AddTagsToResource', Tags),
      run: async (
        { DBSubnetGroupName: name, DBSubnetGroupDescription: description, SubnetIds: subnetIds, Tags },
        call,
      ) => {
        if (!/^[a-z0-9 ._-]+$/i.test(name) || name.length > NAME_MAX || name.toLowerCase() === 'default') {
          return invalidValue(
            `The parameter DBSubnetGroupName is not valid: it has 1 to ${NAME_MAX} letters, digits, spaces, periods, underscores and hyphens, and is not default.`,
          )
        }
        return answer(await createGroup(rds, call, { name, description, subnetIds }, Tags))
      },
    },
    ModifyDBSubnetGroup: {
      asks: asks('ModifyDBSubnetGroup'),
      run: async ({ DBSubnetGroupName: name, DBSubnetGroupDescription: description, SubnetIds: subnetIds }, call) =>
        answer(await modifyGroup(rds, call, { name, description, subnetIds })),
    },
    DescribeDBSubnetGroups: {
      asks: asks('DescribeDBSubnetGroups'),
      run: (input, { caller }) => {
        const named = oneOrAll(
          groupsIn(rds, caller.accountRegion),
          input.DBSubnetGroupName,
          rds.rules.refusals.noSuchGroup,
        )
        const paged = E.flatMap(named, (found) => recordsPage(found, input))
        if (E.isLeft(paged)) return settled(rds, paged)
        return settled(
          rds,
          E.right({ DBSubnetGroups: paged.right.page.map(describeGroup), Marker: paged.right.Marker }),
        )
      },
    },
    DeleteDBSubnetGroup: {
      asks: asks('DeleteDBSubnetGroup'),
      run: ({ DBSubnetGroupName: name }, call) => deleteGroup(rds, call, name),
    },
  }
}
