import { type Ask, type AwsError, type Call, isRefusal } from '@hsmlab/aws-front'
import { present } from '@hsmlab/aws-kit'
import type { AccountRegion, Tag } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type { Ebs, Network } from './ebs.ts'
import { taggedAs } from './state/state.ts'

const TYPES: Readonly<Record<string, string>> = { vol: 'volume', snap: 'snapshot', i: 'instance', key: 'key-pair' }

/** The resource type of an id, such as `volume`. Returns `undefined` for network resources. */
export const typeOfId = (id: string): string | undefined => TYPES[id.slice(0, id.indexOf('-'))]

/** ARNs of snapshots and images name no account ("Actions, resources, and condition keys for Amazon EC2"). */
export const arnOfType = (accountRegion: AccountRegion, type: string, id: string): string =>
  arnOf(
    'ec2',
    type === 'snapshot' || type === 'image' ? { ...accountRegion, account: '' } : accountRegion,
    `${type}/${id}`,
  )

type Further = Pick<Ask, 'requestTags' | 'tagKeys'> & Readonly<{ context?: Readonly<Record<string, string>> }>

/** The IAM permission for an action on an existing resource. */
export const askAbout = (
  { log }: Pick<Ebs, 'log'>,
  { caller: { accountRegion } }: Call,
  action: string,
  id: string,
  { context = {}, ...further }: Further = {},
): Ask => {
  const resourceTags = taggedAs(log.state(), id)?.tags ?? []
  const own = resourceTags.map(({ key, value }) => [`ec2:ResourceTag/${key}`, value] as const)
  return {
    ...further,
    action: `ec2:${action}`,
    resource: arnOfType(accountRegion, typeOfId(id) ?? '*', log.state().keyPairs.get(id)?.name ?? id),
    resourceTags,
    context: { 'ec2:Region': accountRegion.region, ...Object.fromEntries(own), ...context },
  }
}

/** Adds the permissions for an action on network resources to `asks`. Only the controller knows their owners and tags. */
export const withNetworkAsks = async (
  { rows }: Network,
  call: Call,
  action: string,
  ids: ReadonlyArray<string | undefined>,
  asks: ReadonlyArray<Ask>,
): Promise<ReadonlyArray<Ask> | AwsError> => {
  const Resources = ids.filter((id) => id !== undefined)
  if (Resources.length === 0) return asks
  // DeleteTags applies to every type of resource, and needs exactly one permission for each.
  const further = await present(rows['DeleteTags']?.asks)({ Resources }, call)
  return isRefusal(further) ? further : [...asks, ...further.map((ask) => ({ ...ask, action: `ec2:${action}` }))]
}

/** The IAM permissions for creating a resource. Tags need a separate permission ("Grant permission to tag resources during creation"). */
export const askToMake = (
  { caller: { accountRegion } }: Call,
  action: string,
  type: string,
  requestTags: ReadonlyArray<Tag>,
  more: Readonly<Record<string, string>> = {},
): ReadonlyArray<Ask> => {
  const context = { 'ec2:Region': accountRegion.region, ...more }
  const ask = { resource: arnOfType(accountRegion, type, '*'), requestTags }
  return [
    { ...ask, action: `ec2:${action}`, context },
    ...(requestTags.length === 0
      ? []
      : [{ ...ask, action: 'ec2:CreateTags', context: { ...context, 'ec2:CreateAction': action } }]),
  ]
}
