import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { creationAsks, toAwsTags } from '@hsmlab/aws-kit'
import { settled } from '../fleet.ts'
import { invalidValue } from '../refusals.ts'
import { askAboutGroup, groupsIn, oneOrAll } from '../resources/find.ts'
import { recordsPage } from '../resources/page.ts'
import { createGroup, deleteGroup, modifyGroup, subnetViews } from '../resources/subnet-groups.ts'
import type { SubnetGroup } from '../state/state.ts'
import type { ClusterSubnetGroup } from './model.ts'
import type { Redshift, Rows } from './rows.ts'
import { hasWantedTag } from './tag-rows.ts'

const NAME_MAX = 255

const describeGroup = (group: SubnetGroup): ClusterSubnetGroup => ({
  ClusterSubnetGroupName: group.identifier,
  Description: group.description,
  VpcId: group.vpcId,
  SubnetGroupStatus: 'Complete',
  Subnets: subnetViews(group),
  Tags: toAwsTags(group.tags),
  SupportedClusterIpAddressTypes: ['ipv4'],
})

const answer = E.map((group: SubnetGroup) => ({ ClusterSubnetGroup: describeGroup(group) }))

export const groupRows = (
  redshift: Redshift,
): Rows<
  'CreateClusterSubnetGroup' | 'DeleteClusterSubnetGroup' | 'DescribeClusterSubnetGroups' | 'ModifyClusterSubnetGroup'
> => {
  const asks =
    (operation: string) =>
    ({ ClusterSubnetGroupName: name }: Readonly<{ ClusterSubnetGroupName?: string | undefined }>, call: Call) => [
      askAboutGroup(redshift, operation, call, name),
    ]
  return {
    CreateClusterSubnetGroup: {
      asks: ({ ClusterSubnetGroupName: name, Tags }, call) =>
        creationAsks(askAboutGroup(redshift, 'CreateClusterSubnetGroup', call, name), 'redshift:CreateTags', Tags),
      run: async ({ ClusterSubnetGroupName: name, Description: description, SubnetIds: subnetIds, Tags }, call) => {
        if (!/^[a-z0-9-]+$/i.test(name) || name.length > NAME_MAX || name.toLowerCase() === 'default') {
          return invalidValue(
            `The parameter ClusterSubnetGroupName is not valid: it has 1 to ${NAME_MAX} letters, digits and hyphens, and is not default.`,
          )
        }
        return answer(await createGroup(redshift, call, { name, description, subnetIds }, Tags))
      },
    },
    ModifyClusterSubnetGroup: {
      asks: asks('ModifyClusterSubnetGroup'),
      run: async ({ ClusterSubnetGroupName: name, Description: description, SubnetIds: subnetIds }, call) =>
        answer(await modifyGroup(redshift, call, { name, description, subnetIds })),
    },
    DescribeClusterSubnetGroups: {
      run: (input, { caller }) => {
        const all = groupsIn(redshift, caller.accountRegion)
        const named = oneOrAll(all, input.ClusterSubnetGroupName, redshift.rules.refusals.noSuchGroup)
        const paged = E.flatMap(named, (found) => recordsPage(found.filter(hasWantedTag(input)), input))
        if (E.isLeft(paged)) return settled(redshift, paged)
        return settled(
          redshift,
          E.right({ ClusterSubnetGroups: paged.right.page.map(describeGroup), Marker: paged.right.Marker }),
        )
      },
    },
    DeleteClusterSubnetGroup: {
      asks: asks('DeleteClusterSubnetGroup'),
      run: ({ ClusterSubnetGroupName: name }, call) => deleteGroup(redshift, call, name),
    },
  }
}
